// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QColor>
#include <QObject>
#include <QtQml/qqmlregistration.h>

namespace castello {

/// The button that shows or hides one kind of line.
struct FlowSwitch
{
    Q_GADGET
    QML_VALUE_TYPE(flowSwitch)
    Q_PROPERTY(int flow MEMBER flow CONSTANT)
    Q_PROPERTY(QString title MEMBER title CONSTANT)
    Q_PROPERTY(bool isShown MEMBER isShown CONSTANT)
    Q_PROPERTY(QColor color MEMBER color CONSTANT)
    Q_PROPERTY(QColor tint MEMBER tint CONSTANT)
public:
    int flow = 0; ///< a CanvasLook::Flow
    QString title;
    bool isShown = false;
    QColor color;
    QColor tint;
};

} // namespace castello
