// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/setup/gitchecks.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/git/gitaccess.h"
#include "backends/git/knownhosts.h"
#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/generate/flux/imageupdates.h"

#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// `trouble` is why there is no token for an HTTPS remote. A new token is sent only on request.
Async<SetupRow> checkRepository(SetupRow row,
    GitRemote remote,
    std::optional<Error> trouble,
    bool isRequested,
    std::stop_token stop)
{
    row.fixes = {SetupFix::EditRepository, SetupFix::CheckAgain};
    row.state = SetupState::ToDo;
    if (remote.url.contains(kExampleGitHost) || remote.url.contains(u"github.com/you/")) {
        row.text
            = Text::tr("%1 is an example. Enter the URL of your own repository.").arg(remote.url);
        row.fixes = {SetupFix::EditRepository};
    } else if (trouble && trouble->code == ErrorCode::NotFound && trouble->detail.isEmpty()) {
        row.text = Text::tr("%1: enter its access token under “Other secrets”.").arg(remote.url);
    } else if (trouble && trouble->code == ErrorCode::PermissionDenied && !isRequested) {
        row.text
            = Text::tr("%1: test the connection to send the token to this server.").arg(remote.url);
        row.fixes = {SetupFix::CheckAgain, SetupFix::EditRepository};
    } else if (trouble) {
        row.state = SetupState::Failed;
        row.text = trouble->toString();
    } else if (remote.url.startsWith(u"ssh://") && knownHostLines(remote.url).isEmpty()) {
        if (const auto key = co_await readHostKey(remote.url, stop); !key) {
            row.state = SetupState::Failed;
            row.text = key.error().toString();
            co_return row;
        }
        row.text
            = Text::tr("%1: this computer does not know the server's SSH key yet.").arg(remote.url);
        row.fixes = {SetupFix::TrustServer, SetupFix::EditRepository};
    } else {
        const auto access = co_await testGitAccess(remote, GitAccess::Write, stop);
        row.state = access ? SetupState::Ready : SetupState::Failed;
        row.text = access ? Text::tr("%1: read and write access.").arg(remote.url)
                          : access.error().toString();
    }
    co_return row;
}

Async<SetupRow> deployKeyRow(SitePointer site, std::stop_token stop)
{
    SetupRow row {u"Flux"_s};
    GitRemote remote = site->workloads->remote;
    const auto encryption = co_await encryptionOf(site, stop);
    if (!encryption || site->workloadsTrouble || knownHostLines(remote.url).isEmpty()) {
        row.text = encryption ? Text::tr("Set up the workloads repository first.")
                              : Text::tr("Set up the age key first.");
        co_return row;
    }
    row.state = SetupState::ToDo;
    if (!QDir(site->filesFolder).exists(fluxKeyFiles(site->castle).last())) {
        row.text = Text::tr("The deploy key has not been created yet.");
        row.fixes = {SetupFix::CreateDeployKey};
        co_return row;
    }
    CASTELLO_CO_TRY(keys, ensureFluxKeys(site, {}, stop));
    if (keys.privateDeployKey.isEmpty()) { // or the user's own keys would be tested
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 holds no private key. Delete the file, and create the key again.")
                .arg(fluxKeyFiles(site->castle).last()));
    }
    remote.sshKey = keys.privateDeployKey;
    const bool writes = followsImages(site->castle);
    const auto access
        = co_await testGitAccess(remote, writes ? GitAccess::Write : GitAccess::Read, stop);
    row.fixes = {SetupFix::CopyPublicKey, SetupFix::CheckAgain};
    row.argument = QString::fromUtf8(keys.deployKey).trimmed();
    if (access) {
        row.state = SetupState::Ready;
        row.text
            = (writes ? Text::tr("The key %1 has read and write access.")
                      : Text::tr("The key %1 has read access."))
                  .arg(sshFingerprint(QByteArray::fromBase64(keys.deployKey.split(' ').value(1))));
    } else {
        row.text = (writes ? Text::tr("Add the public key to %1 as a deploy key with write access.")
                           : Text::tr("Add the public key to %1 as a read-only deploy key."))
                       .arg(remote.url);
        row.text += u' '
            + Text::tr("On a plain SSH server, add it to the authorized_keys file of an account "
                       "that is limited to this repository.")
            + u'\n'
            + (access.error().code == ErrorCode::PermissionDenied
                    ? Text::tr("In the last test, the server denied access with this key.")
                    : Text::tr("The test of the deploy key failed: %1")
                          .arg(access.error().toString()));
    }
    co_return row;
}

} // namespace

Async<SetupCheck> checkRepositories(SitePointer site, bool isRequested, std::stop_token stop)
{
    SetupCheck check {SetupTopic::Git};
    if (site->workloads) {
        const SetupRow blank {.label = Text::tr("Workloads"), .argument = u"workloads"_s};
        CASTELLO_CO_TRY(row,
            checkRepository(
                blank, site->workloads->remote, site->workloadsTrouble, isRequested, stop));
        check.rows.append(row);
    }
    if (site->infrastructure) {
        const SetupRow blank {.label = Text::tr("Infrastructure"), .argument = u"infrastructure"_s};
        CASTELLO_CO_TRY(row,
            checkRepository(blank,
                site->infrastructure->remote,
                site->infrastructureTrouble,
                isRequested,
                stop));
        check.rows.append(row);
    }
    co_return check;
}

Async<SetupCheck> checkDeployKey(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(row, deployKeyRow(site, stop));
    co_return SetupCheck {SetupTopic::DeployKey, {row}};
}

} // namespace castello
