// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/talenv.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

Talenv::Talenv(const QString &folder, ForeignFiles &files, FoundCluster &found)
{
    for (const QString &base :
        {u"talenv.yaml"_s, u"talenv.sops.yaml"_s, u"talenv.yml"_s, u"talenv.sops.yml"_s}) {
        const QString name = pathFrom(folder, base);
        const auto text = files.text(name);
        if (!text) {
            continue;
        }
        files.settle(name);
        const auto documents = ForeignFiles::parse(name, *text);
        if (!documents) {
            found.report.leaveOut({name}, {}, documents.error().message);
            continue;
        }
        const qsizetype before = m_values.size();
        for (const ForeignValue &document : files.opened(name, *documents)) {
            for (const YamlValue::Entry &entry : document.value.entries()) {
                if (!entry.value.text().startsWith("ENC["_L1)) {
                    m_values.insert(entry.key, entry.value.text());
                }
            }
        }
        if (m_values.size() > before) {
            found.report.add({ImportNote::Kind::Read,
                {name},
                ImportText::tr("%n variable(s)", nullptr, int(m_values.size() - before))});
        }
    }
}

QString Talenv::substituted(const QString &text, bool isLastPass) const
{
    static const QRegularExpression reference(
        uR"(\$(?:\$|([A-Za-z_]\w*+)|\{([A-Za-z_]\w*+)(?::?[-=]([^{}\n]*+))?\}))"_s);
    QString made;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : reference.globalMatch(text)) {
        const QString name = match.captured(1) + match.captured(2);
        const QString value = m_values.value(name, match.captured(3));
        const bool isKnown = m_values.contains(name) || match.hasCaptured(3);
        m_room -= value.size();
        if (m_room < 0) {
            break;
        }
        made += QStringView(text).sliced(end, match.capturedStart() - end);
        made += name.isEmpty() && isLastPass                            ? u"$"_s
            : isKnown && (isLastPass || !value.contains(kWasEncrypted)) ? value
            : match.hasCaptured(1) && isLastPass                        ? u"${%1}"_s.arg(name)
                                                                        : match.captured();
        end = match.capturedEnd();
    }
    return made + text.sliced(end);
}

QByteArray Talenv::withClearValues(const QByteArray &text) const
{
    return text.contains('$') && text.isValidUtf8()
        ? substituted(QString::fromUtf8(text), false).toUtf8()
        : text;
}

YamlValue Talenv::completed(const YamlValue &value) const
{
    YamlValue made = value;
    if (value.isSequence()) {
        made = YamlValue::sequence();
        for (const YamlValue &item : value.items()) {
            made.append(completed(item));
        }
    } else if (value.isMapping()) {
        made = YamlValue::mapping();
        QSet<QString> keys;
        for (const YamlValue::Entry &entry : value.entries()) {
            const QString key = entry.key.contains(u'$') ? substituted(entry.key, true) : entry.key;
            if (!keys.contains(key)) {
                keys.insert(key);
                made.appendEntry({key, completed(entry.value), entry.keyPosition});
            }
        }
    } else if (value.text().contains(u'$')) {
        made = substituted(value.text(), true);
    }
    made.setPosition(value.position());
    return made;
}

} // namespace castello
