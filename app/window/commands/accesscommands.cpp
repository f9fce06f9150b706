// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/accesscommands.h"

#include "app/providers/providerpage.h"
#include "app/widgets/browser.h"
#include "app/widgets/confirmation.h"
#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"
#include "app/window/commands/ownterminal.h"
#include "app/workspace.h"
#include "backends/engine/health/podaccess.h"
#include "model/edit/itempath.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

// Source: the charts of Longhorn (deployment-ui.yaml) and Traefik (values.yaml, ports.traefik).
const AccessCommands::InnerPage AccessCommands::kLonghorn {
    u"deployment/longhorn-system/longhorn-ui"_s, 8000};
const AccessCommands::InnerPage AccessCommands::kTraefik {
    u"deployment/traefik/traefik"_s, 8080, u"/dashboard/"_s};

AccessCommands::AccessCommands(
    Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QWidget *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_actions(actions)
    , m_messages(messages)
    , m_parent(parent)
{
    const auto add
        = [this](const QString &id, const QString &text, const QString &purpose, auto slot) {
              QAction *action = m_actions->add(id, text);
              describe(action, purpose);
              connect(action, &QAction::triggered, this, slot);
          };
    add(u"cluster.log"_s,
        tr("Show the &log"),
        tr("Follows the most relevant log of the selection"),
        &AccessCommands::logWanted);
    add(u"cluster.console"_s,
        tr("Co&nsole"),
        tr("Shows the screen of the machine or host in the provider's web interface"),
        [this] {
            if (const auto page = console()) {
                openInBrowser(*page, tr("Console"), m_parent);
            }
        });
    add(u"cluster.shell"_s,
        tr("&Shell in a pod"),
        tr("Runs sh in a pod of the workload, in your terminal"),
        &AccessCommands::openShell);
    add(u"cluster.open"_s,
        tr("&Open in the browser"),
        tr("Opens the application's address, or forwards a port to the workload"),
        &AccessCommands::openWorkload);
    add(u"cluster.longhorn"_s,
        tr("Lon&ghorn UI…"),
        tr("Forwards a port to Longhorn's web interface, and opens it"),
        [this] { openPage(kLonghorn); });
    add(u"cluster.traefik"_s,
        tr("&Traefik's dashboard…"),
        tr("Forwards a port to Traefik's dashboard, and opens it"),
        [this] { openPage(kTraefik); });
    add(u"cluster.stopForwarding"_s,
        tr("Stop &forwarding"),
        tr("Closes every port that is forwarded"),
        &AccessCommands::stopForwarding);
    connect(&workspace->monitor, &CastleMonitor::changed, this, &AccessCommands::followSubject);
    connect(
        &workspace->monitor, &CastleMonitor::subjectChanged, this, &AccessCommands::followSubject);
    connect(&workspace->session,
        &DocumentSession::documentChanged,
        this,
        &AccessCommands::followSubject);
    connect(&workspace->monitor, &CastleMonitor::changed, this, [this] {
        if (m_workspace->monitor.phase() == CastleMonitor::Phase::NotDeployed) {
            stopForwarding();
        }
    });
    connect(&workspace->access, &SiteAccess::castleChanged, this, &AccessCommands::stopForwarding);
    followSubject();
}

void AccessCommands::followSubject()
{
    const auto subject = m_workspace->monitor.subject();
    const bool isKnown = m_workspace->monitor.health()->rowCount() > 0;
    const auto set = [this, isKnown](const QString &id, const QString &why) {
        setObstacle(m_actions->action(id), isKnown ? why : m_workspace->monitor.summary());
    };
    const QString needsWorkload = subject && subject->kind == HealthKind::Workload
        ? QString()
        : tr("Select an application, or a workload in the Health panel");
    const auto screen = console();
    const auto &traefik = m_workspace->session.castle().components.traefik;
    set(u"cluster.log"_s,
        subject && !subject->logs.isEmpty()
            ? QString()
            : tr("Select a machine or an application, or a service or workload in Health"));
    set(u"cluster.console"_s, screen ? QString() : screen.error().message);
    set(u"cluster.shell"_s,
        needsWorkload.isEmpty() && m_workspace->session.path().isEmpty()
            ? tr("Save the castle first: the terminal needs the castle file")
            : needsWorkload);
    set(u"cluster.open"_s, needsWorkload);
    set(u"cluster.longhorn"_s, obstacleTo(kLonghorn));
    set(u"cluster.traefik"_s,
        traefik && !traefik->hasDashboard
            ? tr("Switch on “Dashboard” in the inspector of the ingress, and deploy")
            : obstacleTo(kTraefik));
    setObstacle(m_actions->action(u"cluster.stopForwarding"_s),
        m_forwards.empty() ? tr("No port is forwarded") : QString());
}

QString AccessCommands::obstacleTo(const InnerPage &page) const
{
    return m_workspace->monitor.health()->rowOf(page.workload) >= 0 ? QString()
        : m_workspace->access.place() == Place::Lab
        ? tr("The simulated lab does not run the pods of Helm charts")
        : tr("The cluster has no workload %1").arg(page.workload);
}

Result<QUrl> AccessCommands::console() const
{
    const auto subject = m_workspace->monitor.subject();
    const QString path = subject ? subject->items.value(0) : QString();
    // A VM that the castle no longer names has only its host's path.
    const bool hasScreen = subject
        && (subject->kind == HealthKind::Host
            || (subject->kind == HealthKind::Machine && itemKindAt(path) == ItemKind::Machine));
    return providerPage(*m_workspace, hasScreen ? path : QString(), ProviderPage::Console);
}

void AccessCommands::openShell()
{
    const CommandScope scope = m_workspace->access.livingSite()
                                   .value_or(SiteRequest {.target = m_workspace->access.target()})
                                   .scope();
    QStringList command {QCoreApplication::applicationDirPath() + u"/castello"_s,
        u"shell"_s,
        QFileInfo(m_workspace->session.path()).absoluteFilePath(),
        m_workspace->monitor.subject().value_or(HealthItem()).id()};
    if (!scope.provider.isEmpty()) {
        command << u"--provider"_s << scope.provider;
    }
    if (!scope.keys.isEmpty()) {
        command << u"--keys"_s << scope.keys;
    }
    if (!runInOwnTerminal(command)) {
        showToCopy(tr("Shell in a pod"),
            tr("No terminal was found. Set the environment variable TERMINAL, or run this command "
               "in your own terminal:"),
            commandLineOf(command),
            m_parent);
    }
}

void AccessCommands::openWorkload()
{
    const HealthItem subject = m_workspace->monitor.subject().value_or(HealthItem());
    const Castle &castle = m_workspace->session.castle();
    const QString path = subject.items.value(0);
    const QString host
        = itemKindAt(path) == ItemKind::App ? castle.apps.value(keyOf(path)).host : QString();
    if (host.isEmpty() || m_workspace->access.place() == Place::Lab) { // whose names lead nowhere
        openPage(subject.id() == kTraefik.workload ? kTraefik : InnerPage {subject.id()});
        return;
    }
    QUrl address;
    address.setScheme(castle.components.certManager ? u"https"_s : u"http"_s);
    address.setHost(host);
    openInBrowser(address, host, m_parent);
}

void AccessCommands::openPage(const InnerPage &page)
{
    const QString name = page.workload.section(u'/', 1);
    if (const auto known = m_forwards.find(page.workload); known == m_forwards.end()) {
        confirm(m_parent,
            {u"forwardPort"_s,
                tr("Forward a port to %1?").arg(name),
                tr("Until you stop forwarding or close the castle, every user and program on this "
                   "computer can reach this service, even if it has no login. The port cannot be "
                   "reached from the network."),
                tr("&Forward the port"),
                true},
            [this, page] { forward(page); });
    } else if (!known->second.address.isEmpty()) {
        openInBrowser(known->second.address, name, m_parent);
    }
}

void AccessCommands::forward(const InnerPage &page)
{
    const auto site = m_workspace->access.livingSite();
    if (!site) {
        fail(site.error());
        return;
    }
    Forward &added = m_forwards.try_emplace(page.workload, &m_workspace->run).first->second;
    added.job.abandon();
    ForwardListener listener;
    listener.onListening
        = added.job.relay<ForwardOrder>([this, page, &added](const ForwardOrder &order) {
              added.address = QUrl(u"http://127.0.0.1:%1%2"_s.arg(order.localPort).arg(page.path));
              showForwards();
              openPage(page);
          });
    listener.onTrouble = added.job.relay<Error>([this](const Error &error) { fail(error); });
    const ForwardOrder order {page.workload, page.port};
    added.job.startAt<void>(
        *site,
        [=](const SitePointer &at, const std::stop_token &stop) {
            return forwardPort(at, order, listener, stop);
        },
        [this, page](const Result<void> &end) {
            m_forwards.erase(page.workload);
            showForwards();
            if (!end) {
                fail(end.error());
            }
        });
    showForwards();
}

void AccessCommands::stopForwarding()
{
    if (!m_forwards.empty()) {
        m_forwards.clear();
        showForwards();
    }
}

void AccessCommands::showForwards()
{
    QStringList lines;
    for (const auto &[workload, forward] : m_forwards) {
        const QString name = workload.section(u'/', 1);
        lines << (forward.address.isEmpty()
                ? tr("Forwarding a port to %1…").arg(name)
                : tr("%1 forwards to %2.").arg(forward.address.toString(), name));
    }
    const QString id = u"forwardMessage"_s;
    const MessageAction stop {
        u"stopForwarding"_s, tr("Sto&p forwarding"), [this] { stopForwarding(); }};
    lines.isEmpty() ? m_messages->dismiss(id)
                    : m_messages->post({id, Message::Kind::Information, lines.join(u'\n'), {stop}});
    followSubject();
}

void AccessCommands::fail(const Error &error)
{
    m_messages->post({u"forwardTrouble"_s, Message::Kind::Error, error.toString(), {}});
}

} // namespace castello
