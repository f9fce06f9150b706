// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/diagramexport.h"

#include "model/base/text.h"
#include "model/system/files.h"
#include "qml/diagram/drawing/diagramcolors.h"
#include "qml/diagram/drawing/drawscene.h"
#include "qml/diagram/drawing/paintersurface.h"
#include "qml/diagram/drawing/svgsurface.h"
#include "qml/diagram/scenebuilder.h"

#include <QBuffer>
#include <QFileInfo>
#include <QPainter>
#include <QPdfWriter>

namespace castello {

namespace {

class Picture
{
public:
    explicit Picture(const Diagram &diagram)
        : m_options {.isDark = diagram.isDark, .flows = diagram.flows}
    {
        LiveState live;
        live.setCloud(diagram.cloud);
        m_scene = buildScene({diagram.castle, diagram.layout, live, {}, diagram.hidesAddresses});
    }

    [[nodiscard]] QRectF area() const
    {
        constexpr double kMargin = 24;
        return m_scene.bounds().adjusted(-kMargin, -kMargin, kMargin, kMargin).toAlignedRect();
    }

    void draw(Surface &surface) const
    {
        surface.box(area(), 0, DiagramColors(m_options.isDark).palette.canvas);
        drawScene(surface, m_scene, m_options);
    }

    void paint(QPaintDevice *device, double scale) const
    {
        QPainter painter(device);
        PainterSurface surface(&painter, scale, -area().topLeft() * scale);
        draw(surface);
    }

private:
    Scene m_scene;
    DrawOptions m_options;
};

QByteArray diagramPdf(const Diagram &diagram)
{
    constexpr int kDotsPerUnit = 4;
    const Picture picture(diagram);
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    QPdfWriter writer(&buffer);
    writer.setTitle(diagram.castle.name);
    writer.setCreator(QStringLiteral("Castello"));
    writer.setResolution(72 * kDotsPerUnit);
    writer.setPageSize(
        QPageSize(picture.area().size(), QPageSize::Point, {}, QPageSize::ExactMatch));
    writer.setPageMargins({});
    picture.paint(&writer, kDotsPerUnit);
    return buffer.data();
}

QByteArray encodedDiagram(const Diagram &diagram, PictureFormat format)
{
    if (format != PictureFormat::Png) {
        return format == PictureFormat::Svg ? diagramSvg(diagram) : diagramPdf(diagram);
    }
    QBuffer buffer;
    diagramImage(diagram).save(&buffer, "PNG");
    return buffer.data();
}

} // namespace

Result<PictureFormat> pictureFormatOf(const QString &file)
{
    const QStringList suffixes {
        QStringLiteral("svg"), QStringLiteral("png"), QStringLiteral("pdf")};
    const qsizetype index = suffixes.indexOf(QFileInfo(file).suffix().toLower());
    if (index < 0) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” has no known format; use a name that ends in .svg, .png or .pdf")
                .arg(file));
    }
    return PictureFormat(index);
}

QByteArray diagramSvg(const Diagram &diagram)
{
    const Picture picture(diagram);
    SvgSurface surface;
    picture.draw(surface);
    return surface.document(picture.area(), diagram.castle.name);
}

QImage diagramImage(const Diagram &diagram, double scale)
{
    constexpr double kLongestSide = 8000; // pixels
    const Picture picture(diagram);
    const QSizeF size = picture.area().size();
    scale = std::min(scale, kLongestSide / std::max(size.width(), size.height()));
    QImage image((size * scale).toSize().expandedTo({1, 1}), QImage::Format_RGB32);
    picture.paint(&image, scale);
    return image;
}

Result<void> writeDiagram(const Diagram &diagram, const QString &file)
{
    const auto format = pictureFormatOf(file);
    if (!format) {
        return std::unexpected(format.error());
    }
    const QByteArray content = encodedDiagram(diagram, *format);
    const auto written
        = content.isEmpty() ? failure(ErrorCode::Unexpected, {}) : replaceFile(file, content);
    if (!written) {
        return writeFailure(written.error(),
            ErrorCode::PermissionDenied,
            Text::tr(
                "the diagram cannot be written to %1; check that its folder exists and is writable")
                .arg(file));
    }
    return {};
}

} // namespace castello
