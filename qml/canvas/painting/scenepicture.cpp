// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/painting/scenepicture.h"

#include "qml/diagram/drawing/drawscene.h"
#include "qml/diagram/drawing/paintersurface.h"
#include "qml/theme/theme.h"

#include <QPainter>
#include <QQuickWindow>
#include <QSGRenderNode>

namespace castello {

namespace {

/// Paints straight into the software renderer's frame. QQuickPaintedItem would hold a second image
/// of the canvas's size, and copy it for every frame. That renderer runs in the main thread.
class DirectPaintNode : public QSGRenderNode
{
public:
    explicit DirectPaintNode(ScenePicture *picture)
        : m_picture(picture)
    { }

    void render(const RenderState *state) override
    {
        QQuickWindow *window = m_picture->window();
        auto *painter = static_cast<QPainter *>(window->rendererInterface()->getResource(
            window, QSGRendererInterface::PainterResource));
        painter->resetTransform();
        painter->setClipRegion(*state->clipRegion()); // in the window's coordinates
        painter->setTransform(matrix()->toTransform());
        painter->fillRect(rect(), m_picture->fillColor());
        m_picture->paint(painter);
    }

    [[nodiscard]] RenderingFlags flags() const override
    {
        return BoundedRectRendering | OpaqueRendering;
    }
    [[nodiscard]] QRectF rect() const override { return m_picture->boundingRect(); }

private:
    ScenePicture *m_picture;
};

} // namespace

ScenePicture::ScenePicture(QQuickItem *parent)
    : QQuickPaintedItem(parent)
{
    setOpaquePainting(true);
    const auto followTheme = [this] {
        setFillColor(Theme::instance()->canvas());
        update();
    };
    connect(Theme::instance(), &Theme::changed, this, followTheme);
    followTheme();
    m_turn.setInterval(std::chrono::milliseconds(200));
    connect(&m_turn, &QTimer::timeout, this, &ScenePicture::turnSpinners);
}

void ScenePicture::setCanvas(CanvasViewModel *canvas)
{
    if (canvas == m_canvas) {
        return;
    }
    Q_ASSERT(m_canvas == nullptr); // set once, by QML
    m_canvas = canvas;
    const auto repaint = [this] { update(); };
    connect(canvas, &CanvasViewModel::geometryChanged, this, repaint);
    connect(canvas, &CanvasViewModel::flowsChanged, this, repaint);
    connect(canvas->viewport(), &CanvasViewport::changed, this, repaint);
    connect(canvas->selection(), &Selection::changed, this, repaint);
    connect(canvas, &CanvasViewModel::statesChanged, this, [this] {
        update();
        if (!std::ranges::contains(
                m_canvas->items()->items(), ItemState::Working, &CanvasItem::state)) {
            m_turn.stop();
        } else if (!m_turn.isActive()) {
            m_turn.start();
        }
    });
    Q_EMIT canvasChanged();
}

QSGNode *ScenePicture::updatePaintNode(QSGNode *old, UpdatePaintNodeData *data)
{
    if (window()->rendererInterface()->graphicsApi() != QSGRendererInterface::Software) {
        return QQuickPaintedItem::updatePaintNode(old, data);
    }
    QSGNode *painted = old != nullptr ? old : new DirectPaintNode(this);
    painted->markDirty(QSGNode::DirtyMaterial);
    return painted;
}

/// In steps, so that few frames are drawn for it.
void ScenePicture::turnSpinners()
{
    m_spinnerAngle = (m_spinnerAngle + 45) % 360;
    update();
}

void ScenePicture::paintDots(QPainter *painter) const
{
    const CanvasViewport *viewport = m_canvas->viewport();
    double spacing = kGrid * viewport->zoom();
    while (spacing < kGrid) {
        spacing *= 2;
    }
    const QColor color = Theme::instance()->palette().canvasDots;
    const QPointF first(
        std::fmod(viewport->pan().x(), spacing), std::fmod(viewport->pan().y(), spacing));
    for (int row = 0; first.y() + row * spacing < height(); ++row) {
        for (int column = 0; first.x() + column * spacing < width(); ++column) {
            painter->fillRect(
                QRect((first + QPointF(column, row) * spacing).toPoint(), QSize(2, 2)), color);
        }
    }
}

void ScenePicture::paint(QPainter *painter)
{
    if (m_canvas == nullptr) {
        return;
    }
    paintDots(painter);
    const CanvasViewport *viewport = m_canvas->viewport();
    PainterSurface surface(painter, viewport->zoom(), viewport->pan());
    drawScene(surface,
        m_canvas->scene(),
        {.isDark = Theme::instance()->isDark(),
            .flows = m_canvas->flows(),
            .zoom = viewport->zoom(),
            .visible = viewport->visibleArea(),
            .isEditable = true,
            .selected = m_canvas->items()->selectedPaths(),
            .current = m_canvas->selection()->current(),
            .spinnerAngle = double(m_spinnerAngle)});
}

} // namespace castello
