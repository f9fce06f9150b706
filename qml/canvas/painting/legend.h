// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"

#include <QtQml/qqmlregistration.h>

namespace castello {

/// One state that machines are in now, and how many of them.
class LegendEntry
{
    Q_GADGET
    QML_VALUE_TYPE(legendEntry)
    Q_PROPERTY(int mark READ mark CONSTANT)
    Q_PROPERTY(QColor color READ color CONSTANT)
    Q_PROPERTY(QString text READ text CONSTANT)
public:
    LegendEntry() = default;
    LegendEntry(const StateLook &look, QColor color, QString text)
        : m_look(look)
        , m_color(color)
        , m_text(std::move(text))
    { }

    [[nodiscard]] int mark() const { return int(m_look.mark); }
    [[nodiscard]] QColor color() const { return m_color; }
    [[nodiscard]] const QString &text() const { return m_text; } ///< “3 running”
    friend bool operator==(const LegendEntry &, const LegendEntry &) = default;

private:
    StateLook m_look;
    QColor m_color;
    QString m_text;
};

/// The states of the machines that are drawn, in a fixed order; empty while all are only drawn.
[[nodiscard]] QList<LegendEntry> legendOf(const QList<CanvasItem> &items);

} // namespace castello
