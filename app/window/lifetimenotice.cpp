// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/lifetimenotice.h"

#include "model/plan/lifespan.h"

#include <QLocale>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace {

constexpr auto kLifetimeMessage = "lifetime"_L1;
constexpr auto kWarning = minutes(30); ///< before the end
constexpr auto kLongestTimer = hours(24); ///< timers cannot wait for weeks

} // namespace

LifetimeNotice::LifetimeNotice(Workspace *workspace, MessageArea *messages, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_messages(messages)
{
    m_next.setSingleShot(true);
    m_next.setTimerType(Qt::VeryCoarseTimer);
    connect(&m_next, &QTimer::timeout, this, &LifetimeNotice::follow);
    connect(&workspace->live, &LiveState::worldChanged, this, &LifetimeNotice::follow);
    connect(&workspace->session, &DocumentSession::documentChanged, this, &LifetimeNotice::follow);
}

void LifetimeNotice::follow()
{
    const auto &world = m_workspace->live.world();
    const auto end = world && world->bornAt
        ? endOfLife(m_workspace->access.castle(), *world->bornAt, world->speed)
        : std::nullopt;
    m_next.stop();
    if (!end) {
        m_told = {};
        m_messages->dismiss(kLifetimeMessage);
        return;
    }
    const milliseconds left = *end - QDateTime::currentDateTimeUtc();
    const auto warning = duration_cast<milliseconds>(duration<double>(kWarning) / world->speed);
    if (left <= warning) {
        tell(*end);
    } else {
        m_told = {};
        m_messages->dismiss(kLifetimeMessage);
    }
    if (left > milliseconds(0)) {
        const milliseconds next = left > warning ? left - warning : left;
        m_next.start(std::min<milliseconds>(next + seconds(1), kLongestTimer));
    }
}

void LifetimeNotice::tell(const QDateTime &end)
{
    const bool isOver = end <= QDateTime::currentDateTimeUtc();
    const bool isKnown = m_told.isValid() && abs(end - m_told) < minutes(1) && isOver == m_wasOver;
    if (isKnown) {
        return;
    }
    m_told = end;
    m_wasOver = isOver;
    const QString name = m_workspace->access.castle().name;
    const QString time = QLocale().toString(end.toLocalTime(), QLocale::ShortFormat);
    QString text = isOver ? tr("%1 expired on %2.").arg(name, time)
                          : tr("%1 expires on %2.").arg(name, time);
    if (const double speed = m_workspace->live.world()->speed; speed > 1) {
        text += u' ' + tr("Time runs %1 times faster in the simulated lab.").arg(speed);
    }
    m_messages->post({kLifetimeMessage,
        Message::Kind::Warning,
        text,
        {{u"destroyExpired"_s,
             tr("De&stroy…"),
             [this] { m_workspace->run.destroy(); },
             MessageAction::Then::Stay},
            {u"prolongLife"_s, tr("Extend cluster &lifetime"), [this] { prolong(); }}}});
}

void LifetimeNotice::prolong()
{
    const auto &world = m_workspace->live.world();
    const Castle castle = m_workspace->access.castle();
    if (!world || !world->bornAt || !castle.lifetime) {
        return;
    }
    // As often as it takes until the end is ahead again.
    Lifetime longer = *castle.lifetime;
    const duration<double> age = (QDateTime::currentDateTimeUtc() - *world->bornAt) * world->speed;
    do {
        longer.length += castle.lifetime->length;
    } while (longer.length <= age + kWarning); // else it would be told again at once
    const auto changed = m_workspace->session.change(
        {tr("Extend the cluster's lifetime"), {{u"metadata.lifetime"_s, longer.toString()}}});
    if (changed && !m_workspace->session.path().isEmpty()) {
        m_messages->post({u"lifetimeToSave"_s,
            Message::Kind::Information,
            tr("The lifetime of cluster %1 is now %2. Save the castle to write this change to the "
               "file.")
                .arg(castle.name, longer.toString()),
            {{u"saveLifetime"_s, tr("&Save"), [this] { Q_EMIT commandWanted(u"file.save"_s); }}}});
    }
}

} // namespace castello
