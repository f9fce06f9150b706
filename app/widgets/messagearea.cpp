// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/messagearea.h"

#include "app/widgets/style/icons.h"
#include "qml/theme/theme.h"

#include <QAccessible>
#include <QEvent>
#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct KindLook
{
    QString icon;
    IconTint tint;
    QString role; ///< in the style sheet
};

KindLook lookOf(Message::Kind kind)
{
    switch (kind) {
    case Message::Kind::Information:
        return {u"information"_s, IconTint::Accent, u"information"_s};
    case Message::Kind::Success:
        return {u"success"_s, IconTint::Ok, u"success"_s};
    case Message::Kind::Warning:
        return {u"warning"_s, IconTint::Warning, u"warning"_s};
    case Message::Kind::Error:
        return {u"error"_s, IconTint::Error, u"error"_s};
    }
    Q_UNREACHABLE_RETURN({});
}

class MessageBar : public QFrame
{
    Q_OBJECT
public:
    MessageBar(const Message &message, QWidget *parent)
        : QFrame(parent)
    {
        const KindLook look = lookOf(message.kind);
        setObjectName(message.id);
        setProperty("role", u"message"_s);
        setProperty("kind", look.role);
        setAccessibleName(message.text);
        auto *row = new QHBoxLayout(this);
        row->setContentsMargins(12, 4, 8, 4);
        row->setSpacing(8);
        auto *sign = new QLabel(this); // the text says it too
        sign->setPixmap(icon(look.icon, look.tint).pixmap(QSize(20, 20), devicePixelRatioF()));
        row->addWidget(sign);
        auto *text = new QLabel(message.text, this);
        text->setTextFormat(Qt::PlainText);
        text->setWordWrap(true);
        text->setTextInteractionFlags(Qt::TextSelectableByMouse);
        row->addWidget(text, 1);
        for (const MessageAction &action : message.actions) {
            row->addWidget(makeButton(action));
        }
        row->addWidget(makeCloseButton());
        if (message.isPassing) {
            auto *timer = new QTimer(this);
            timer->callOnTimeout(this, [this] {
                if (!underMouse() && !isAncestorOf(window()->focusWidget())
                    && window()->isActiveWindow()) {
                    Q_EMIT done();
                }
            });
            // Buttons must not vanish while the user reads them and decides.
            timer->start(std::chrono::seconds(message.actions.isEmpty() ? 10 : 60));
        }
    }

Q_SIGNALS:
    void done();

private:
    QPushButton *makeButton(const MessageAction &action)
    {
        auto *button = new QPushButton(action.text, this);
        button->setObjectName(action.id);
        connect(button, &QPushButton::clicked, this, [this, action] {
            if (action.messageShall == MessageAction::Then::Leave) {
                Q_EMIT done();
            }
            action.trigger();
        });
        return button;
    }

    QToolButton *makeCloseButton()
    {
        auto *button = new QToolButton(this);
        button->setObjectName(u"closeMessage"_s);
        button->setIcon(icon(u"close"_s, IconTint::Muted));
        button->setToolTip(tr("Dismiss this message"));
        button->setAccessibleName(tr("Dismiss this message"));
        connect(button, &QToolButton::clicked, this, &MessageBar::done);
        return button;
    }
};

} // namespace

MessageArea::MessageArea(QWidget *parent)
    : QWidget(parent)
    , m_bars(new QVBoxLayout(this))
{
    m_bars->setContentsMargins(0, 0, 0, 0);
    m_bars->setSpacing(Theme::instance()->smallGap());
}

void MessageArea::post(Message message)
{
    for (const auto &[words, remedy] : m_remedies.asKeyValueRange()) {
        if (message.text.contains(words)) {
            message.actions.append(remedy);
        }
    }
    dismiss(message.id);
    for (const MessageBar *older : findChildren<MessageBar *>()) { // or they pile up over the work
        if (older->property("kind") == lookOf(Message::Kind::Success).role
            && older->findChild<QPushButton *>() == nullptr) {
            dismiss(older->objectName());
        }
    }
    auto *bar = new MessageBar(message, this);
    m_bars->addWidget(bar);
    connect(bar, &MessageBar::done, this, [this, id = message.id] { dismiss(id); });
    QAccessibleEvent alert(bar, QAccessible::Alert);
    QAccessible::updateAccessibility(&alert);
}

void MessageArea::floatOver(QWidget *area, const QMargins &besides, QWidget *dock)
{
    m_area = area;
    m_besides = besides;
    if (QWidget *former = std::exchange(m_dock, dock); former != nullptr && former != dock) {
        former->setContentsMargins({});
    }
    for (QWidget *watched : {area, area->parentWidget(), dock}) { // the area moves with its parent
        if (watched != nullptr) {
            watched->installEventFilter(this);
        }
    }
    place();
    show();
}

QRect MessageArea::placeIn(const QWidget *area, const QMargins &besides) const
{
    const int margin = Theme::instance()->gap();
    const QRect room = area->rect() - besides - QMargins(margin, margin, margin, margin);
    const int width = std::max(room.width(), minimumSizeHint().width());
    const int height = hasHeightForWidth() ? heightForWidth(width) : sizeHint().height();
    return {area->mapTo(parentWidget(), QPoint(room.left(), room.bottom() + 1 - height)),
        QSize(width, height)};
}

void MessageArea::place()
{
    if (m_area == nullptr) {
        return;
    }
    QRect geometry = placeIn(m_area, m_besides);
    if (m_dock != nullptr) {
        const QRect docked = placeIn(m_dock, {});
        const int needed = docked.height() + 2 * Theme::instance()->gap();
        const bool isDocked = !docked.isEmpty() && needed <= m_dock->height() / 3;
        m_dock->setContentsMargins(0, 0, 0, isDocked ? needed : 0);
        geometry = isDocked ? docked : geometry;
    }
    setGeometry(geometry);
    raise();
}

/// Its messages have changed.
bool MessageArea::event(QEvent *event)
{
    const bool isDone = QWidget::event(event);
    if (event->type() == QEvent::LayoutRequest) {
        place();
    }
    return isDone;
}

bool MessageArea::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Move) {
        place();
    }
    return QWidget::eventFilter(watched, event);
}

void MessageArea::dismiss(const QString &id)
{
    if (auto *bar = findChild<MessageBar *>(id)) {
        bar->setObjectName(QString());
        bar->hide();
        bar->deleteLater(); // one of its buttons may be what was clicked
    }
}

} // namespace castello

#include "messagearea.moc"
