// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/svgsurface.h"

#include "qml/theme/glyphimage.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString svgNumber(double value)
{
    return QString::number(std::round(value * 100) / 100 + 0.0, 'g', 10); // + 0.0: never −0
}

QString svgPoint(const QPointF &point)
{
    return svgNumber(point.x()) + u',' + svgNumber(point.y());
}

QString attribute(const char *name, const QString &value)
{
    return u' ' + QLatin1StringView(name) + u"=\""_s + value + u'"';
}

QString attribute(const char *name, double value)
{
    return attribute(name, svgNumber(value));
}

QString paintAttributes(const QColor &fill, const Stroke &stroke)
{
    QString all = attribute("fill", fill.isValid() ? fill.name() : u"none"_s);
    if (fill.isValid() && fill.alpha() < 255) {
        all += attribute("fill-opacity", double(fill.alphaF()));
    }
    if (stroke.color.isValid()) {
        all += attribute("stroke", stroke.color.name()) + attribute("stroke-width", stroke.width);
        all += stroke.isDashed
            ? attribute("stroke-dasharray", svgPoint(QPointF(3, 2.5) * stroke.width))
            : attribute("stroke-linecap", u"round"_s);
    }
    return all;
}

/// XML cannot hold control characters, not even as references.
QString xmlText(QString text)
{
    for (QChar &character : text) {
        if (character.unicode() < 0x20 || character.unicode() >= 0xFFFE) {
            character = QChar::ReplacementCharacter;
        }
    }
    return text.toHtmlEscaped();
}

} // namespace

void SvgSurface::box(const QRectF &area, double radius, const QColor &fill, const Stroke &border)
{
    const double inset = border.color.isValid() ? border.width / 2 : 0;
    const QRectF middle = area.adjusted(inset, inset, -inset, -inset);
    m_elements += u"<rect"_s + attribute("x", middle.x()) + attribute("y", middle.y())
        + attribute("width", middle.width()) + attribute("height", middle.height())
        + attribute("rx", std::max(0.0, radius - inset)) + paintAttributes(fill, border)
        + u"/>\n"_s;
}

void SvgSurface::line(const QList<QPointF> &points, const Stroke &stroke)
{
    QStringList texts;
    std::ranges::transform(points, std::back_inserter(texts), svgPoint);
    m_elements += u"<polyline"_s + attribute("points", texts.join(u' '))
        + paintAttributes({}, stroke) + u"/>\n"_s;
}

void SvgSurface::shape(const QPainterPath &path, const QColor &fill, const Stroke &stroke)
{
    QString data;
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element element = path.elementAt(i);
        data += element.isMoveTo() ? u'M'
            : element.isLineTo()   ? u'L'
            : element.isCurveTo()  ? u'C'
                                   : u' ';
        data += svgPoint(element);
    }
    m_elements += u"<path"_s + attribute("d", data) + paintAttributes(fill, stroke) + u"/>\n"_s;
}

void SvgSurface::text(const QRectF &room,
    const QString &text,
    Lettering lettering,
    const QColor &color,
    Qt::AlignmentFlag alignment)
{
    constexpr double kBaseline = 0.36; // below the middle; not every viewer knows dominant-baseline
    const double x = alignment == Qt::AlignLeft ? room.left()
        : alignment == Qt::AlignRight           ? room.right()
                                                : room.center().x();
    m_elements += u"<text"_s + attribute("x", x)
        + attribute("y", room.center().y() + kBaseline * lettering.size)
        + attribute("font-size", lettering.size) + attribute("fill", color.name());
    if (lettering.isBold) {
        m_elements += attribute("font-weight", 600);
    }
    if (alignment != Qt::AlignLeft) {
        m_elements
            += attribute("text-anchor", alignment == Qt::AlignRight ? u"end"_s : u"middle"_s);
    }
    m_elements += u'>' + xmlText(text) + u"</text>\n"_s;
}

void SvgSurface::icon(const QRectF &area, const QString &name, const QColor &color)
{
    static const QRegularExpression glyph(uR"re(viewBox="0 0 (\d+) \d+"(.*)</svg>)re"_s);
    const QRegularExpressionMatch parts
        = glyph.match(QString::fromUtf8(glyphSource(name, color)).simplified());
    m_elements += u"<g transform=\"translate("_s + svgPoint(area.topLeft()) + u") scale("_s
        + svgNumber(area.width() / parts.captured(1).toDouble()) + u")\""_s + parts.captured(2)
        + u"</g>\n"_s;
}

QByteArray SvgSurface::document(const QRectF &area, const QString &title) const
{
    const QString start = u"<svg xmlns=\"http://www.w3.org/2000/svg\""_s
        + attribute("width", area.width()) + attribute("height", area.height())
        + attribute("viewBox",
            svgPoint(area.topLeft()).replace(u',', u' ') + u' ' + svgNumber(area.width()) + u' '
                + svgNumber(area.height()))
        + attribute("font-family", u"Inter, 'Segoe UI', 'Helvetica Neue', Arial, sans-serif"_s)
        + u" role=\"img\">\n"_s;
    return QString(
        start + u"<title>"_s + xmlText(title) + u"</title>\n"_s + m_elements + u"</svg>\n"_s)
        .toUtf8();
}

} // namespace castello
