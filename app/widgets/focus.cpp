// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/focus.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPointer>
#include <QStackedLayout>

#include <algorithm>

namespace castello {

namespace {

bool takesKeys(const QWidget *widget)
{
    return (widget->focusPolicy() & Qt::TabFocus) != 0 && widget->isEnabled()
        && widget->focusProxy() == nullptr && widget->isVisible();
}

constexpr auto kTabRank = "castelloTabRank";

int tabRankOf(const QWidget *widget)
{
    while (widget->parentWidget() != nullptr && !widget->property(kTabRank).isValid()) {
        widget = widget->parentWidget();
    }
    return widget->property(kTabRank).toInt();
}

bool isContent(const QWidget *widget)
{
    return qobject_cast<const QAbstractItemView *>(widget) != nullptr
        || qobject_cast<const QPlainTextEdit *>(widget) != nullptr;
}

} // namespace

void setTabRank(QWidget *area, int rank)
{
    area->setProperty(kTabRank, rank);
}

QWidget *tabNeighbour(QWidget *from, bool next)
{
    QWidget *window = from->window();
    QList<QWidget *> order;
    QWidget *at = window;
    do {
        if (at == from || (at->window() == window && takesKeys(at))) {
            order.append(at);
        }
        at = at->nextInFocusChain();
    } while (at != window);
    std::ranges::stable_sort(order, {}, tabRankOf);
    const qsizetype count = order.size();
    return count < 2 ? nullptr : order.at((order.indexOf(from) + count + (next ? 1 : -1)) % count);
}

bool focusInto(QWidget *area)
{
    QList<QWidget *> takers;
    if (takesKeys(area)) {
        takers.append(area);
    }
    for (QWidget *next = area->nextInFocusChain(); next != area; next = next->nextInFocusChain()) {
        if (area->isAncestorOf(next) && takesKeys(next)) {
            takers.append(next);
        }
    }
    if (takers.isEmpty()) {
        return false;
    }
    const auto content = std::ranges::find_if(takers, isContent);
    QWidget *taker = content != takers.cend()  ? *content
        : takers.contains(area->focusWidget()) ? area->focusWidget()
                                               : takers.first();
    // Entered by Tab, the canvas would focus its first button, which removes a machine.
    taker->setFocus(taker->inherits("QQuickWidget") ? Qt::OtherFocusReason : Qt::TabFocusReason);
    return true;
}

void turnPage(QStackedLayout *pages, int index)
{
    if (pages->currentIndex() == index) {
        return;
    }
    QWidget *before = pages->currentWidget();
    const QWidget *focus = before->window()->focusWidget();
    const bool isThere = focus != nullptr && (focus == before || before->isAncestorOf(focus));
    pages->setCurrentIndex(index);
    if (isThere) {
        focusInto(pages->currentWidget());
    }
}

void setShown(QWidget *part, bool isShown, QWidget *heir)
{
    const QWidget *focus = part->window()->focusWidget(); // also while a dialog is open
    if (!isShown && (part == focus || part->isAncestorOf(focus))) {
        heir->setFocus();
    }
    part->setVisible(isShown);
}

void chainTab(QWidget *anchor, const QList<QWidget *> &parts)
{
    QWidget *first = anchor;
    const Qt::FocusPolicy policy = first->focusPolicy();
    first->setFocusPolicy(Qt::TabFocus); // else Qt does not take it for a place in the order
    for (QWidget *part : parts) {
        for (QWidget *widget : QList<QWidget *> {part} + part->findChildren<QWidget *>()) {
            const bool isHere = widget->window() == first->window(); // not the list of a choice
            const bool takesTab = (widget->focusPolicy() & Qt::TabFocus) != 0;
            if (isHere && takesTab && widget->focusProxy() == nullptr) {
                QWidget::setTabOrder(anchor, widget);
                anchor = widget;
            }
        }
    }
    first->setFocusPolicy(policy);
}

void finishTyping()
{
    const QPointer<QWidget> field = QApplication::focusWidget();
    const bool isField = qobject_cast<QLineEdit *>(field.data()) != nullptr
        || qobject_cast<QAbstractSpinBox *>(field.data()) != nullptr;
    if (isField) {
        field->clearFocus();
    }
    if (isField && field) { // it may be gone: what was typed made another form
        field->setFocus(Qt::OtherFocusReason);
    }
}

} // namespace castello
