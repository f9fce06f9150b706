// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointF>
#include <QRectF>
#include <QSizeF>
#include <QtQml/qqmlregistration.h>

#include <algorithm>

namespace castello {

/// Which part of the scene is seen, and how large. `view` means pixels of the canvas, from its top
/// left corner.
class CanvasViewport : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("The view model has it")
    Q_PROPERTY(QSizeF size READ size WRITE setSize NOTIFY changed)
    Q_PROPERTY(QPointF pan READ pan NOTIFY changed)
    Q_PROPERTY(double zoom READ zoom NOTIFY zoomChanged)
    Q_PROPERTY(QRectF visibleArea READ visibleArea NOTIFY changed)
    /// Whether the last fit() used the bottom of the canvas, where the zoom bar usually is.
    Q_PROPERTY(bool fillsHeight MEMBER m_fillsHeight NOTIFY changed)
public:
    static constexpr double kSmallestZoom = 0.1;
    static constexpr double kLargestZoom = 10;
    using QObject::QObject;

    [[nodiscard]] QSizeF size() const { return m_size; }
    void setSize(const QSizeF &size);
    /// Where the scene's origin is in the view.
    [[nodiscard]] QPointF pan() const { return m_pan; }
    [[nodiscard]] double zoom() const { return m_zoom; }
    /// In scene units.
    [[nodiscard]] QRectF visibleArea() const;
    /// Whether nothing was panned or zoomed since fit().
    [[nodiscard]] bool isFitted() const { return m_isFitted; }
    [[nodiscard]] bool wheelZooms() const { return m_wheelZooms; }
    void setWheelZooms(bool zooms) { m_wheelZooms = zooms; }

    Q_INVOKABLE [[nodiscard]] QPointF toScene(const QPointF &view) const;
    Q_INVOKABLE [[nodiscard]] QPointF toView(const QPointF &scene) const;

public Q_SLOTS:
    void panBy(const QPointF &distance);
    /// The point of the view stays where it is.
    void zoomAbout(const QPointF &view, double factor);
    void zoomTo(double zoom); ///< about the middle
    /// As large as it goes, but not above 100 %, and clear of the controls that float above it.
    void fit(const QRectF &scene);
    /// A notch is 120 of `angle`; `pixels` are those of a touchpad, which always pans without Ctrl.
    void turnWheel(const QPointF &view, const QPointF &angle, const QPointF &pixels, int modifiers);
    /// Pans as little as brings all of it into view.
    void reveal(const QRectF &scene);
    void centerOn(const QPointF &scene);

Q_SIGNALS:
    void changed();
    void sizeChanged();
    void zoomChanged(); ///< before `changed`

private:
    void set(const QPointF &pan, double zoom);

    QSizeF m_size;
    QPointF m_pan;
    double m_zoom = 1;
    bool m_isFitted = true;
    bool m_fillsHeight = false;
    bool m_wheelZooms = false;
};

} // namespace castello
