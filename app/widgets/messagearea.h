// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMap>
#include <QPointer>
#include <QWidget>

#include <functional>

class QVBoxLayout;

namespace castello {

/// Something a person can do about a message, as a button.
struct MessageAction
{
    QString id; ///< the button's object name
    QString text; ///< translated, with a mnemonic
    std::function<void()> trigger;
    enum class Then { Leave, Stay }; ///< Stay: what the button opens may be declined
    Then messageShall = Then::Leave; ///< before the trigger
};

/// What the window has to say without taking the word: a bar that floats over the canvas.
struct Message
{
    enum class Kind { Information, Success, Warning, Error };
    QString id; ///< one message of an id at a time; also the bar's object name
    Kind kind = Kind::Information;
    QString text; ///< translated; says what happened and what to do
    QList<MessageAction> actions;
    bool isPassing = false; ///< goes by itself, unless the pointer or the keyboard is on it
};

/// The messages that are there now, one below the other. Each can be put away. They come and go
/// without moving what a person is about to click.
class MessageArea : public QWidget
{
    Q_OBJECT
public:
    explicit MessageArea(QWidget *parent = nullptr);

    /// Takes the place of an older one with the same id, and of reports of success without buttons.
    void post(Message message);
    void dismiss(const QString &id);
    /// Every message with these words, which are the same in every language, gets this button too.
    void offerRemedy(const QString &words, const MessageAction &action)
    {
        m_remedies.insert(words, action);
    }
    /// From now on they lie along the lower edge of `area`, which is below the same parent, and
    /// leave the margins `besides` free. While they need at most a third of `dock`, they lie at its
    /// lower edge instead, and its content shrinks so that nothing is covered.
    void floatOver(QWidget *area, const QMargins &besides = {}, QWidget *dock = nullptr);

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void place();
    /// In the coordinates of the parent.
    [[nodiscard]] QRect placeIn(const QWidget *area, const QMargins &besides) const;

    QVBoxLayout *m_bars;
    QMap<QString, MessageAction> m_remedies;
    QPointer<QWidget> m_area;
    QMargins m_besides;
    QPointer<QWidget> m_dock;
};

} // namespace castello
