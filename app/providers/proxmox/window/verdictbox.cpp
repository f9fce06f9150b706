// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/providers/proxmox/window/verdictbox.h"

#include "app/providers/proxmox/window/commandbox.h"
#include "app/widgets/noticebar.h"
#include "backends/providers/proxmox/preflight/grants.h"
#include "qml/theme/theme.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// In words; those that commands mend are one line.
QString lineOf(const Diagnostic &finding, bool hasCommands)
{
    const bool isMendedByCommands = hasCommands && finding.rule == "preflight-rights"_L1;
    return u"• "_s + finding.summary
        + (isMendedByCommands || finding.detail.isEmpty() ? QString() : u": "_s + finding.detail);
}

QStringList mendingCommands(const ProxmoxSettings &provider, const ProviderSurvey &survey)
{
    const QList<RequiredRight> required = requiredRights(
        provider, provider.hosts, survey.view.capabilities(), vnetZones(survey.view));
    QList<RequiredRight> whole;
    for (const RequiredRight &missing : missingRights(required, survey.view.permissions)) {
        whole.append(*std::ranges::find(required, missing.path, &RequiredRight::path));
    }
    const QStringList commands = grantCommands(whole, survey.view.token, survey.view.permissions);
    return commands.isEmpty() ? commands : commands + userGrantCommands(whole, survey.view.token);
}

} // namespace

VerdictBox::VerdictBox(QWidget *parent)
    : QGroupBox(tr("4  Check the requirements for a deploy"), parent)
    , m_notice(new NoticeBar(this))
    , m_commands(new CommandBox(tr("Commands that &grant the missing privileges"), this))
    , m_again(new QPushButton(tr("Chec&k again"), this))
{
    m_notice->setObjectName(u"providerVerdict"_s);
    m_commands->setObjectName(u"providerGrants"_s);
    m_again->setObjectName(u"providerAgain"_s);
    m_again->setAutoDefault(false);
    auto *column = new QVBoxLayout(this);
    column->setSpacing(Theme::instance()->gap());
    column->addWidget(m_notice);
    column->addWidget(m_commands);
    column->addWidget(m_again, 0, Qt::AlignRight);
    connect(m_again, &QPushButton::clicked, this, &VerdictBox::againWanted);
    forget();
}

void VerdictBox::forget()
{
    hide();
}

void VerdictBox::judge(
    const QString &key, const ProxmoxSettings &provider, const ProviderSurvey &survey)
{
    ProviderView view = survey.view;
    view.hasPool = survey.pools.contains(provider.pool);
    const QList<Diagnostic> findings = judgeProvider(key, provider, provider.hosts, view);
    const QStringList commands = mendingCommands(provider, survey);
    QStringList lines;
    for (const Diagnostic &finding : findings) {
        lines.append(lineOf(finding, !commands.isEmpty()));
    }
    const auto errors = int(std::ranges::count(findings, Severity::Error, &Diagnostic::severity));
    const auto doubts = int(findings.size() - errors
        - std::ranges::count(findings, Severity::Hint, &Diagnostic::severity));
    if (errors + doubts == 0) {
        lines.prepend(tr("Proxmox VE %1 has everything that a deploy needs, and the token has the "
                         "required privileges.")
                .arg(view.release.version));
        m_notice->tell(u"success"_s, IconTint::Ok, lines);
    } else {
        lines.prepend(errors > 0
                ? tr("A deploy would fail on %n check(s); you can still edit the castle.",
                      nullptr,
                      errors)
                : tr("A deploy would work, with %n warning(s).", nullptr, doubts));
        m_notice->tell(u"warning"_s, IconTint::Warning, lines);
    }
    QStringList words {tr("Run these commands as root on a host, then check again. It is safe to "
                          "run them more than once.")};
    if (const QString note = grantNote(view.token, true); !note.isEmpty()) {
        words.append(note + u'.');
    }
    m_commands->setVisible(!commands.isEmpty());
    m_commands->setCommands(commands, words.join(u' '));
    show();
}

} // namespace castello
