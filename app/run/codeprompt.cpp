// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/codeprompt.h"

#include <QCoroTimer>
#include <QTimer>

namespace castello {

using namespace std::chrono_literals;

namespace {

constexpr auto kPatience = 10min;

/// Lives in the frame of whoever asks.
struct Question
{
    QString user;
    QString server;
    QTimer over;
    std::optional<Secret> code;
};

} // namespace

struct CodePrompt::Queue
{
    CodePrompt *prompt;
    QList<Question *> questions; ///< the first one is before the person

    void show() const
    {
        if (!questions.isEmpty()) {
            const Question *first = questions.first();
            EngineThread::tell(
                prompt, [prompt = prompt, user = first->user, server = first->server] {
                    Q_EMIT prompt->asked(user, server);
                });
        }
    }
    void leave(Question *question)
    {
        const bool wasShown = questions.first() == question;
        questions.removeOne(question);
        if (wasShown) {
            EngineThread::tell(prompt, [prompt = prompt] { Q_EMIT prompt->withdrawn(); });
            show();
        }
    }

    static Async<Secret> ask(
        std::shared_ptr<Queue> queue, QString user, QString server, std::stop_token stop)
    {
        Question question;
        question.user = user;
        question.server = server;
        question.over.setSingleShot(true);
        question.over.start(kPatience);
        queue->questions.append(&question);
        if (queue->questions.size() == 1) {
            queue->show();
        }
        {
            const std::stop_callback wake(stop, [&question] { question.over.start(0); });
            co_await question.over;
        }
        queue->leave(&question);
        if (!question.code || question.code->isEmpty()) {
            co_return failure(ErrorCode::Cancelled, tr("no two-factor code was entered"));
        }
        co_return *question.code;
    }
};

CodePrompt::CodePrompt(EngineThread *engine, QObject *parent)
    : QObject(parent)
    , m_engine(engine)
    , m_queue(std::make_shared<Queue>(this))
{ }

AskCode CodePrompt::asker()
{
    return
        [queue = m_queue](const QString &user, const QString &server, const std::stop_token &stop) {
            return Queue::ask(queue, user, server, stop);
        };
}

void CodePrompt::answer(const std::optional<Secret> &code)
{
    m_engine->post([queue = m_queue, code] {
        if (!queue->questions.isEmpty()) {
            Question *first = queue->questions.first();
            first->code = code;
            first->over.start(0);
        }
    });
}

} // namespace castello
