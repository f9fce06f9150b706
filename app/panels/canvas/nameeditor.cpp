// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/nameeditor.h"

#include "qml/canvas/models/canvasviewmodel.h"
#include "qml/diagram/layout/metrics.h"
#include "qml/workspace/itemedits.h"

#include <QKeyEvent>

namespace castello {

NameEditor::NameEditor(CanvasViewModel *canvas, QWidget *view)
    : QLineEdit(view)
    , m_canvas(canvas)
{
    setObjectName(QStringLiteral("nameEditor"));
    setAccessibleName(tr("New name"));
    setMaxLength(500);
    hide();
    connect(
        canvas->viewport(), &CanvasViewport::changed, this, [this] { commit(OnRefusal::Close); });
    connect(canvas->session(), &DocumentSession::documentChanged, this, &NameEditor::dismiss);
}

void NameEditor::open(const QString &path)
{
    m_canvas->reveal(path);
    const CanvasItem *item = m_canvas->items()->find(path);
    const auto name = editableName(*m_canvas->session(), path);
    if (item == nullptr || !name) {
        return;
    }
    using enum CanvasLook::Shape;
    const bool hasIcon = item->shape == Machine || item->shape == Service || item->shape == Host;
    const QPoint corner
        = m_canvas->viewport()
              ->toView(item->area.topLeft() + QPointF(hasIcon ? kTextInset - 8 : 4, 2))
              .toPoint();
    const QSize size(item->shape == Note ? 320 : 180, sizeHint().height());
    setGeometry({QPoint(std::max(0, std::min(corner.x(), parentWidget()->width() - size.width())),
                     corner.y()),
        size});
    m_path = path;
    setText(*name);
    selectAll();
    show();
    raise();
    setFocus(Qt::ShortcutFocusReason);
}

void NameEditor::commit(OnRefusal onRefusal)
{
    const QString path = std::exchange(m_path, {});
    if (path.isEmpty()) {
        return;
    }
    const auto renamed = text().trimmed().isEmpty()
        ? false
        : renameAndSelect(m_canvas->session(), m_canvas->selection(), path, text().trimmed());
    if (!renamed) {
        Q_EMIT m_canvas->session()->refused(renamed.error().message);
    }
    if (!renamed && onRefusal == OnRefusal::KeepEditing) {
        m_path = path;
    } else {
        dismiss();
    }
}

void NameEditor::dismiss()
{
    m_path.clear();
    if (hasFocus()) {
        parentWidget()->setFocus(Qt::OtherFocusReason);
    }
    hide();
}

void NameEditor::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape) {
        dismiss();
    } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        commit(OnRefusal::KeepEditing);
    } else {
        QLineEdit::keyPressEvent(event);
    }
}

void NameEditor::focusOutEvent(QFocusEvent *event)
{
    QLineEdit::focusOutEvent(event);
    if (event->reason() != Qt::PopupFocusReason) {
        commit(OnRefusal::Close);
    }
}

} // namespace castello
