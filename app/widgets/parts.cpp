// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/parts.h"

#include "app/widgets/style/icons.h"

#include <QAction>
#include <QLayout>
#include <QLayoutItem>
#include <QPainter>
#include <QPaintEvent>
#include <QScrollArea>
#include <QScrollBar>
#include <QShortcut>
#include <QSizePolicy>
#include <QStyle>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QBoxLayout *filled(QBoxLayout *box, const QList<LayoutPart> &parts, int spacing, QMargins margins)
{
    box->setSpacing(spacing);
    box->setContentsMargins(margins);
    for (const LayoutPart &part : parts) {
        if (part.widget != nullptr) {
            box->addWidget(part.widget, part.stretch);
        } else if (part.layout != nullptr) {
            box->addLayout(part.layout, part.stretch);
        } else {
            box->addStretch(part.stretch);
        }
    }
    return box;
}

} // namespace

void setTone(QWidget *widget, Tone tone)
{
    static const QStringList names = u"neutral accent ok warning error pending"_s.split(u' ');
    if (const QString name = names.at(int(tone)); widget->property("tone") != name) {
        widget->setProperty("tone", name);
        widget->style()->unpolish(widget);
        widget->style()->polish(widget);
    }
}

QIcon toneIcon(Tone tone)
{
    switch (tone) {
    case Tone::Ok:
        return icon(u"success"_s, IconTint::Ok);
    case Tone::Warning:
        return icon(u"warning"_s, IconTint::Warning);
    case Tone::Error:
        return icon(u"error"_s, IconTint::Error);
    default:
        return icon(u"ring"_s, IconTint::Muted);
    }
}

QLabel *newLabel(const QString &text, const QString &role)
{
    auto *label = new QLabel;
    label->setTextFormat(Qt::PlainText);
    label->setText(role == u"overline" ? text.toUpper() : text);
    label->setProperty("role", role);
    return label;
}

QLabel *newParagraph(const QString &text, const QString &role)
{
    QLabel *label = newLabel(text, role);
    label->setWordWrap(true);
    label->setMinimumWidth(1);
    return label;
}

QLabel *newPill(const QString &text, Tone tone)
{
    QLabel *pill = newLabel(text, u"pill"_s);
    pill->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    pill->setMinimumHeight(22);
    pill->setIndent(0);
    setTone(pill, tone);
    return pill;
}

QPushButton *newButton(const QString &name, const QString &text, const QString &role)
{
    auto *button = new QPushButton(text);
    button->setObjectName(name);
    button->setProperty("role", role);
    return button;
}

QPushButton *newButton(const QString &name, QAction *action, const QString &role)
{
    QPushButton *button = newButton(name, action->text().remove(u'&'), role);
    const auto follow = [button, action] {
        button->setEnabled(action->isEnabled());
        button->setToolTip(action->toolTip());
    };
    follow();
    QObject::connect(action, &QAction::changed, button, follow);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

QFrame *newFrame(const QString &role, QLayout *layout)
{
    auto *frame = new QFrame;
    frame->setProperty("role", role);
    frame->setLayout(layout);
    return frame;
}

QScrollArea *newScrollArea(QWidget *content)
{
    auto *scroll = new QScrollArea;
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    content->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    scroll->setWidget(content);
    return scroll;
}

QList<QShortcut *> addPageKeys(QScrollArea *area, QWidget *scope)
{
    const auto add = [&](Qt::Key key, QAbstractSlider::SliderAction step) {
        const auto scroll = [area, step] { area->verticalScrollBar()->triggerAction(step); };
        return new QShortcut(key, scope, scroll, Qt::WidgetWithChildrenShortcut);
    };
    return {add(Qt::Key_PageDown, QAbstractSlider::SliderPageStepAdd),
        add(Qt::Key_PageUp, QAbstractSlider::SliderPageStepSub)};
}

QBoxLayout *newRow(const QList<LayoutPart> &parts, int spacing, QMargins margins)
{
    return filled(new QBoxLayout(QBoxLayout::LeftToRight), parts, spacing, margins);
}

QBoxLayout *newColumn(const QList<LayoutPart> &parts, int spacing, QMargins margins)
{
    return filled(new QBoxLayout(QBoxLayout::TopToBottom), parts, spacing, margins);
}

void clearLayout(QLayout *layout)
{
    while (const std::unique_ptr<QLayoutItem> item {layout->takeAt(0)}) {
        if (QWidget *widget = item->widget()) {
            widget->hide();
            widget->deleteLater();
        } else if (item->layout() != nullptr) {
            clearLayout(item->layout());
        }
    }
}

QString withoutMnemonic(QString text)
{
    return text.replace(u'&', u"&&"_s);
}

IconView::IconView(int side, QIcon icon)
    : m_icon(std::move(icon))
{
    setFixedSize(side, side);
}

void IconView::setIcon(const QIcon &icon)
{
    m_icon = icon;
    update();
}

void IconView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    m_icon.paint(&painter, rect());
}

} // namespace castello
