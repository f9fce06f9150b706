// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/workspace/canvaslayout.h"

#include "model/base/text.h"
#include "model/system/files.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kLayoutVersion = 1;

std::optional<QPointF> pairFromJson(const QJsonValue &value)
{
    const QJsonArray pair = value.toArray();
    if (pair.size() != 2 || !pair.at(0).isDouble() || !pair.at(1).isDouble()) {
        return {};
    }
    const auto bounded = [](const QJsonValue &it) {
        return std::clamp(
            it.toDouble(), -CanvasLayout::kLargestCoordinate, CanvasLayout::kLargestCoordinate);
    };
    return QPointF(bounded(pair.at(0)), bounded(pair.at(1)));
}

bool readPositions(const QJsonObject &items, QHash<QString, QPointF> &positions)
{
    for (auto it = items.constBegin(); it != items.constEnd(); ++it) {
        const auto place = pairFromJson(*it);
        if (!place) {
            return false;
        }
        positions.insert(it.key(), *place);
    }
    return true;
}

std::optional<CanvasLayout> layoutFromJson(const QByteArray &json)
{
    const QJsonObject root = QJsonDocument::fromJson(json).object();
    CanvasLayout layout;
    if (root[u"castelloLayout"].toInt() != kLayoutVersion
        || !readPositions(root[u"items"].toObject(), layout.formerPositions)
        || !readPositions(root[u"positions"].toObject(), layout.positions)) {
        return {};
    }
    const QJsonObject notes = root[u"notes"].toObject();
    for (const QString &path : notes.keys()) {
        const QJsonValue note = notes.value(path);
        const QPointF size = pairFromJson(note[u"frame"]).value_or(QPointF(-1, -1));
        if (!isNotePath(path) || !note[u"text"].isString()) {
            return {};
        }
        layout.notes.insert(path, {note[u"text"].toString(), {size.x(), size.y()}});
    }
    return layout;
}

QByteArray jsonString(const QString &text)
{
    return QJsonDocument(QJsonArray {text}).toJson(QJsonDocument::Compact).sliced(1).chopped(1);
}

QByteArray jsonPair(double first, double second)
{
    return '[' + QByteArray::number(first, 'g', 9) + ", " + QByteArray::number(second, 'g', 9)
        + ']';
}

/// Empty if it has no entries.
template <class Entries, class ToJson>
QByteArray jsonSection(const QByteArray &name, const Entries &entries, ToJson toJson)
{
    QStringList keys = entries.keys();
    std::ranges::sort(keys);
    QByteArrayList lines;
    for (const QString &key : std::as_const(keys)) {
        lines.append("    " + jsonString(key) + ": " + toJson(entries.value(key)));
    }
    return lines.isEmpty() ? QByteArray()
                           : QByteArray(",\n  \"" + name + "\": {\n" + lines.join(",\n") + "\n  }");
}

QByteArray layoutToJson(const CanvasLayout &layout)
{
    const auto place = [](const QPointF &it) { return jsonPair(it.x(), it.y()); };
    const auto note = [](const CanvasNote &it) -> QByteArray {
        const QByteArray frame
            = ", \"frame\": " + jsonPair(it.frameSize.width(), it.frameSize.height());
        return "{\"text\": " + jsonString(it.text) + (it.isFrame() ? frame : QByteArray()) + '}';
    };
    return "{\n  \"castelloLayout\": " + QByteArray::number(kLayoutVersion)
        + jsonSection("items", layout.formerPositions, place)
        + jsonSection("positions", layout.positions, place)
        + jsonSection("notes", layout.notes, note) + "\n}\n";
}

} // namespace

bool isNotePath(const QString &path)
{
    return path.startsWith(u"notes.");
}

QString layoutFileFor(const QString &castleFile)
{
    static const QStringList endings {u".castle.yaml"_s, u".castle.yml"_s, u".yaml"_s, u".yml"_s};
    for (const QString &ending : endings) {
        if (castleFile.endsWith(ending)) {
            return castleFile.chopped(ending.size()) + ".castle.layout.json"_L1;
        }
    }
    return castleFile + ".castle.layout.json"_L1;
}

Result<CanvasLayout> readLayout(const QString &path)
{
    QFile file(path);
    if (!file.exists()) {
        return CanvasLayout();
    }
    if (!file.open(QIODevice::ReadOnly)) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("the layout file %1 cannot be read; items are arranged automatically")
                .arg(path),
            file.errorString());
    }
    const auto layout = layoutFromJson(file.readAll());
    if (!layout) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the layout file %1 is damaged or from another version; items are arranged "
                     "automatically, and saving replaces the file")
                .arg(path));
    }
    return *layout;
}

Result<void> writeLayout(const QString &path, const CanvasLayout &layout)
{
    if (layout == CanvasLayout()) {
        QFile::remove(path);
        return {};
    }
    if (const auto written = replaceFile(path, layoutToJson(layout)); !written) {
        return writeFailure(written.error(),
            ErrorCode::PermissionDenied,
            Text::tr("the layout file %1 cannot be written; the castle file was saved").arg(path));
    }
    return {};
}

} // namespace castello
