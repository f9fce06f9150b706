// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/versionscommand.h"

#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"
#include "app/window/workbench.h"
#include "app/workspace.h"
#include "backends/engine/upkeep/publishedversions.h"
#include "model/base/text.h"

#include <QAction>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kVersionsMessage = u"versionsMessage"_s;

Async<QStringList> askForOffers(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(published, renewPublishedVersions(site, stop));
    co_return offerLines(*site, published);
}

} // namespace

VersionsCommand::VersionsCommand(
    Workspace *workspace, ActionRegistry *actions, MessageArea *messages, Workbench *workbench)
    : QObject(workbench)
    , m_workspace(workspace)
    , m_messages(messages)
    , m_workbench(workbench)
    , m_job(&workspace->run)
{
    QAction *action = actions->add(u"castle.versions"_s, tr("Check for ne&wer versions"));
    describe(action,
        tr("Queries the Image Factory for new Talos releases, and shows the available upgrades"));
    connect(action, &QAction::triggered, this, &VersionsCommand::begin);
    connect(&workspace->access, &SiteAccess::castleChanged, this, [this] {
        m_job.abandon();
        m_messages->dismiss(kVersionsMessage);
    });
}

void VersionsCommand::begin()
{
    const auto site = m_workspace->access.livingSite();
    if (!site) {
        end(std::unexpected(site.error()));
        return;
    }
    m_job.abandon();
    m_messages->post(
        {kVersionsMessage, Message::Kind::Information, tr("Querying the Image Factory…"), {}});
    m_job.startAt<QStringList>(
        *site, askForOffers, [this, isLab = site->target.isLab()](Result<QStringList> lines) {
            if (lines && isLab) {
                lines->append(Text::tr(
                    "The lab's Image Factory is simulated, and its versions are fictitious."));
            }
            end(lines);
        });
}

void VersionsCommand::end(const Result<QStringList> &lines)
{
    m_messages->post({kVersionsMessage,
        lines ? Message::Kind::Success : Message::Kind::Error,
        lines ? lines->join(u' ') : lines.error().toString(),
        {{u"editVersions"_s, tr("Edit the versions"), [this] {
              m_workspace->selection.clear();
              m_workbench->editSetting(u"versions.talos"_s);
          }}}});
    Q_EMIT m_workspace->run.offersChanged();
}

} // namespace castello
