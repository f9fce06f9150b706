// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/canvaslook.h"

#include <QImage>
#include <QQuickPaintedItem>
#include <QtQml/qqmlregistration.h>

/// Small pictures in the controls that float above the diagram.
namespace castello {

/// The sign of a state.
class MarkInk : public QQuickPaintedItem
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QColor color MEMBER m_color NOTIFY changed)
    Q_PROPERTY(int mark MEMBER m_mark NOTIFY changed)

public:
    enum Sign { Plus = int(CanvasLook::Mark::Plus), Minus = int(CanvasLook::Mark::Minus) };
    Q_ENUM(Sign)

    explicit MarkInk(QQuickItem *parent = nullptr);
    void paint(QPainter *painter) override;

Q_SIGNALS:
    void changed();

private:
    QColor m_color;
    int m_mark = 0; ///< a CanvasLook::Mark
};

/// A glyph of resources/icons.
class IconInk : public QQuickPaintedItem
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QColor color MEMBER m_color NOTIFY changed)
    Q_PROPERTY(QString icon MEMBER m_icon NOTIFY changed)

public:
    explicit IconInk(QQuickItem *parent = nullptr);
    void paint(QPainter *painter) override;

Q_SIGNALS:
    void changed();

private:
    QColor m_color;
    QString m_icon;
};

/// The diagram of an example, scaled down.
class ExampleInk : public QQuickPaintedItem
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString name MEMBER m_name NOTIFY changed)
    Q_PROPERTY(bool isDark MEMBER m_isDark NOTIFY changed)

public:
    explicit ExampleInk(QQuickItem *parent = nullptr);
    void paint(QPainter *painter) override;

Q_SIGNALS:
    void changed();

private:
    QString m_name;
    bool m_isDark = false;
    QImage m_image; ///< made when it is first painted
};

} // namespace castello
