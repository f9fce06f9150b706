// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/panellayout.h"

#include <QDockWidget>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMainWindow>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Only QMainWindow can read its own format. Releases wrote versions 1 and 2.
PanelLayout fromDockLayout(const QByteArray &saved)
{
    QMainWindow reader;
    const auto addDock = [&reader](const char *name) {
        auto *dock = new QDockWidget(&reader);
        dock->setObjectName(name);
        reader.addDockWidget(Qt::LeftDockWidgetArea, dock);
        return dock;
    };
    const QDockWidget *palette = addDock("palette");
    const QDockWidget *outline = addDock("outline");
    const QDockWidget *inspector = addDock("inspector");
    if (!reader.restoreState(saved, 2) && !reader.restoreState(saved, 1)) {
        return {};
    }
    return {
        !palette->isHidden() || !outline->isHidden(), palette->isHidden(), !inspector->isHidden()};
}

} // namespace

QByteArray PanelLayout::save() const
{
    QJsonObject pixels;
    for (const auto &[name, size] : sizes.asKeyValueRange()) {
        pixels[name] = size;
    }
    return QJsonDocument({{u"sidebar"_s, hasSidebar ? QJsonValue(*hasSidebar) : QJsonValue()},
                             {u"outline"_s, showsOutline},
                             {u"inspector"_s, hasInspector},
                             {u"sizes"_s, pixels}})
        .toJson(QJsonDocument::Compact);
}

PanelLayout PanelLayout::restore(const QByteArray &saved)
{
    const QJsonDocument json = QJsonDocument::fromJson(saved);
    if (!json.isObject()) {
        return saved.isEmpty() ? PanelLayout() : fromDockLayout(saved);
    }
    PanelLayout layout {{}, json[u"outline"].toBool(), json[u"inspector"].toBool(true)};
    if (json[u"sidebar"].isBool()) {
        layout.hasSidebar = json[u"sidebar"].toBool();
    }
    for (const QString &name : json[u"sizes"].toObject().keys()) {
        layout.sizes[name] = std::clamp(json[u"sizes"][name].toInt(), 0, 4096);
    }
    return layout;
}

} // namespace castello
