// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/canvaslook.h"

#include <QBoxLayout>
#include <QFrame>
#include <QIcon>
#include <QLabel>
#include <QMargins>
#include <QPushButton>
#include <QWidget>

class QScrollArea;
class QShortcut;

namespace castello {

/// The small widgets that pages, cards and sheets are built from. Roles are those of
/// resources/style/castello.qss.

using CanvasLook::Tone;

void setTone(QWidget *widget, Tone tone);
/// A tick, a triangle, a cross or a ring, so that a state is never shown by colour alone.
[[nodiscard]] QIcon toneIcon(Tone tone);

/// One line of plain text.
[[nodiscard]] QLabel *newLabel(const QString &text, const QString &role = {});
/// Plain text that wraps, and takes the width that it is given.
[[nodiscard]] QLabel *newParagraph(const QString &text, const QString &role = {});
[[nodiscard]] QLabel *newPill(const QString &text, Tone tone = Tone::Neutral);
[[nodiscard]] QPushButton *newButton(
    const QString &name, const QString &text, const QString &role = {});
/// A button that triggers the action, and follows its state and tooltip.
[[nodiscard]] QPushButton *newButton(
    const QString &name, QAction *action, const QString &role = {});
[[nodiscard]] QFrame *newFrame(const QString &role, QLayout *layout);
/// Scrolls vertically only.
[[nodiscard]] QScrollArea *newScrollArea(QWidget *content);
/// Page Up and Page Down scroll the area while the focus is anywhere in `scope`.
QList<QShortcut *> addPageKeys(QScrollArea *area, QWidget *scope);

/// A member of a row or column: a widget, a layout, or `nullptr` for a stretch.
struct LayoutPart
{
    LayoutPart(QWidget *part, int share = 0)
        : widget(part)
        , stretch(share)
    { }
    LayoutPart(QLayout *part, int share = 0)
        : layout(part)
        , stretch(share)
    { }
    LayoutPart(std::nullptr_t) { }

    QWidget *widget = nullptr;
    QLayout *layout = nullptr;
    int stretch = 1;
};
[[nodiscard]] QBoxLayout *newRow(
    const QList<LayoutPart> &parts, int spacing = 8, QMargins margins = {});
[[nodiscard]] QBoxLayout *newColumn(
    const QList<LayoutPart> &parts, int spacing = 8, QMargins margins = {});
/// Removes the layout's widgets. They are deleted later, because one may be handling a click.
void clearLayout(QLayout *layout);

/// For a button or a menu, where `&` would mark a mnemonic.
[[nodiscard]] QString withoutMnemonic(QString text);

/// Shows an icon in the colours of the current theme.
class IconView : public QWidget
{
public:
    explicit IconView(int side, QIcon icon = {});
    void setIcon(const QIcon &icon);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QIcon m_icon;
};

} // namespace castello
