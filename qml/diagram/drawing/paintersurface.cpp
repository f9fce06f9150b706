// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/paintersurface.h"

#include "qml/theme/glyphimage.h"

#include <QCache>
#include <QGuiApplication>
#include <QPaintEngine>
#include <QPainter>
#include <QPointer>
#include <QStaticText>

namespace castello {

namespace {

/// Results that every frame needs again. They are used in the main thread only, and go with the
/// application, as their fonts must.
class PaintCache : public QObject
{
public:
    struct Label
    {
        QFont font;
        QStaticText text;
    };

    static PaintCache &instance()
    {
        static QPointer<PaintCache> cache;
        if (cache.isNull()) {
            cache = new PaintCache(qGuiApp);
        }
        return *cache;
    }

    const Label &label(const QString &text, int size, bool isBold)
    {
        const std::pair key(text, isBold ? -size : size);
        if (const Label *known = m_labels.object(key)) {
            return *known;
        }
        auto *made = new Label {font(key.second), QStaticText(text)};
        made->text.setTextFormat(Qt::PlainText);
        made->text.prepare({}, made->font);
        m_labels.insert(key, made);
        return *made;
    }

    template <class Make>
    const QImage &image(const QString &name, size_t form, Make make)
    {
        const std::pair key(name, form);
        if (!m_images.contains(key)) {
            m_images.insert(key, new QImage(make()));
        }
        return *m_images.object(key);
    }

private:
    using QObject::QObject;

    /// A negative size is bold.
    const QFont &font(int size)
    {
        if (!m_fonts.contains(size)) {
            QFont font = QGuiApplication::font();
            font.setPixelSize(std::abs(size));
            font.setWeight(size < 0 ? QFont::DemiBold : QFont::Normal);
            font.setStyleStrategy(QFont::NoSubpixelAntialias);
            m_fonts.insert(size, font);
        }
        return m_fonts[size];
    }

    QHash<int, QFont> m_fonts;
    QCache<std::pair<QString, int>, Label> m_labels {2000};
    QCache<std::pair<QString, size_t>, QImage> m_images {200};
};

QPen penOf(const Stroke &stroke, double width)
{
    if (!stroke.color.isValid()) {
        return Qt::NoPen;
    }
    QPen pen(stroke.color,
        width,
        Qt::SolidLine,
        stroke.isDashed ? Qt::FlatCap : Qt::RoundCap,
        Qt::RoundJoin);
    if (stroke.isDashed) {
        pen.setDashPattern({3, 2.5});
    }
    return pen;
}

QBrush brushOf(const QColor &fill)
{
    return fill.isValid() ? QBrush(fill) : QBrush();
}

void paintRoundedBox(
    QPainter *painter, const QRect &area, int radius, const QColor &fill, const Stroke &border)
{
    const double inset = border.color.isValid() ? border.width / 2 : 0;
    painter->setPen(penOf(border, border.width));
    painter->setBrush(brushOf(fill));
    painter->drawRoundedRect(
        QRectF(area).adjusted(inset, inset, -inset, -inset), radius - inset, radius - inset);
}

} // namespace

PainterSurface::PainterSurface(QPainter *painter, double zoom, const QPointF &origin)
    : m_painter(painter)
    , m_scale(zoom * painter->deviceTransform().m11())
    , m_origin(painter->deviceTransform().map(origin))
    , m_isRaster(painter->paintEngine()->type() == QPaintEngine::Raster)
{
    painter->setWorldTransform(painter->deviceTransform().inverted(), true);
    painter->setRenderHint(QPainter::Antialiasing);
}

QPoint PainterSurface::toPixels(const QPointF &point) const
{
    return (point * m_scale).toPoint() + m_origin.toPoint();
}

QRect PainterSurface::toPixels(const QRectF &area) const
{
    return {toPixels(area.topLeft()), (area.size() * m_scale).toSize()};
}

int PainterSurface::pixelWidth(const Stroke &stroke) const
{
    return stroke.color.isValid() ? std::max(1, qRound(stroke.width * m_scale)) : 0;
}

void PainterSurface::box(
    const QRectF &area, double radius, const QColor &fill, const Stroke &border)
{
    const QRect pixels = toPixels(area);
    const Stroke edge {border.color, double(pixelWidth(border)), border.isDashed};
    const int corner = std::min(std::max(qRound(radius * m_scale), int(edge.width)),
        std::min(pixels.width(), pixels.height()) / 2);
    if (corner == 0) {
        m_painter->fillRect(pixels, brushOf(fill));
    } else if (m_isRaster && !border.isDashed) {
        cornerBox(pixels, corner, fill, edge);
    } else {
        paintRoundedBox(m_painter, pixels, corner, fill, edge);
    }
}

/// Four corners from a cached image and plain rectangles cost a fraction of an antialiased path.
void PainterSurface::cornerBox(
    const QRect &area, int radius, const QColor &fill, const Stroke &border)
{
    const QRect disc(0, 0, 2 * radius, 2 * radius);
    const int edge = std::min(int(border.width), radius);
    const QImage &corners = PaintCache::instance().image({},
        qHashMulti(0, radius, edge, fill.isValid() ? fill.rgba() : 0, border.color.rgba()),
        [&] {
            QImage image(disc.size(), QImage::Format_ARGB32_Premultiplied);
            image.fill(Qt::transparent);
            QPainter painter(&image);
            painter.setRenderHint(QPainter::Antialiasing);
            paintRoundedBox(&painter, disc, radius, fill, border);
            return image;
        });
    const QRect inner = area.adjusted(radius, radius, -radius, -radius); // between the corners
    for (const bool isRight : {false, true}) {
        for (const bool isLow : {false, true}) {
            m_painter->drawImage(QPoint(isRight ? inner.right() + 1 : area.left(),
                                     isLow ? inner.bottom() + 1 : area.top()),
                corners,
                QRect(isRight ? radius : 0, isLow ? radius : 0, radius, radius));
        }
    }
    const auto fillRect = [this](const QRect &part, const QColor &color) {
        if (color.isValid() && !part.isEmpty()) {
            m_painter->fillRect(part, color);
        }
    };
    fillRect({area.left() + edge, inner.top(), area.width() - 2 * edge, inner.height()}, fill);
    fillRect({inner.left(), area.top() + edge, inner.width(), radius - edge}, fill);
    fillRect({inner.left(), inner.bottom() + 1, inner.width(), radius - edge}, fill);
    fillRect({inner.left(), area.top(), inner.width(), edge}, border.color);
    fillRect({inner.left(), area.bottom() + 1 - edge, inner.width(), edge}, border.color);
    fillRect({area.left(), inner.top(), edge, inner.height()}, border.color);
    fillRect({area.right() + 1 - edge, inner.top(), edge, inner.height()}, border.color);
}

void PainterSurface::line(const QList<QPointF> &points, const Stroke &stroke)
{
    const int width = pixelWidth(stroke);
    const QPoint back(width / 2, width / 2);
    QPolygonF middle;
    for (qsizetype i = 0; i < points.size(); ++i) {
        const QPoint corner = toPixels(points.at(i)) - back;
        if (stroke.isDashed) {
            middle.append(corner + QPointF(width, width) / 2);
        } else if (i > 0) {
            m_painter->fillRect(QRect::span(toPixels(points.at(i - 1)) - back, corner)
                                    .adjusted(0, 0, width - 1, width - 1),
                stroke.color);
        }
    }
    if (stroke.isDashed) {
        m_painter->setPen(penOf(stroke, width));
        m_painter->drawPolyline(middle);
    }
}

void PainterSurface::shape(const QPainterPath &path, const QColor &fill, const Stroke &stroke)
{
    const QPoint origin = m_origin.toPoint();
    m_painter->setPen(penOf(stroke, stroke.width * m_scale));
    m_painter->setBrush(brushOf(fill));
    m_painter->drawPath(QTransform(m_scale, 0, 0, m_scale, origin.x(), origin.y()).map(path));
}

void PainterSurface::text(const QRectF &room,
    const QString &text,
    Lettering lettering,
    const QColor &color,
    Qt::AlignmentFlag alignment)
{
    const QRect pixels = toPixels(room);
    int size = std::max(1, qRound(lettering.size * m_scale));
    const PaintCache::Label *label = &PaintCache::instance().label(text, size, lettering.isBold);
    // The font can be wider than the layout assumes. Nothing is cut.
    while (size > 1 && label->text.size().width() > pixels.width() + 3 * std::max(m_scale, 1.0)) {
        label = &PaintCache::instance().label(text, --size, lettering.isBold);
    }
    const QSize spare = pixels.size() - label->text.size().toSize();
    const int x = alignment == Qt::AlignLeft ? 0
        : alignment == Qt::AlignRight        ? spare.width()
                                             : spare.width() / 2;
    m_painter->setPen(color);
    m_painter->setFont(label->font);
    m_painter->drawStaticText(pixels.topLeft() + QPoint(x, spare.height() / 2), label->text);
}

void PainterSurface::icon(const QRectF &area, const QString &name, const QColor &color)
{
    const QRect pixels = toPixels(area);
    m_painter->drawImage(pixels.topLeft(),
        PaintCache::instance().image(name, qHashMulti(0, pixels.width(), color.rgba()), [&] {
            return glyphImage(name, color, pixels.size());
        }));
}

} // namespace castello
