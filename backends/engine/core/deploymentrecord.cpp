// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/deploymentrecord.h"

#include "backends/engine/core/filewriter.h"
#include "backends/engine/core/site.h"
#include "model/base/printable.h"
#include "model/base/text.h"
#include "model/document/realpath.h"
#include "model/providers/porting.h"

#include <QDir>
#include <QFile>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kLongestDeploymentFile = 1 << 16;

QString deploymentPath(const Site &site)
{
    return QDir(site.filesFolder).filePath(ownFile(site.castle, kDeploymentFile));
}

Result<std::optional<CloudDeployment>> loadDeployment(const Site &site, const QString &path)
{
    QFile file(path);
    if (!file.exists()) {
        return std::nullopt;
    }
    return requireInside(site.filesFolder, path)
        .and_then([&file]() -> Result<std::optional<CloudDeployment>> {
            if (!file.open(QIODevice::ReadOnly)) {
                return failure(ErrorCode::PermissionDenied, file.errorString());
            }
            return readDeployment(file.read(kLongestDeploymentFile));
        })
        .transform_error([&path](const Error &error) {
            return failure(ErrorCode::InvalidInput,
                Text::tr("%1 cannot be read: %2. Restore it from Git, or delete it and check that "
                         "the castle's region and credentials are those of the running cluster")
                    .arg(QDir::toNativeSeparators(path), error.message))
                .error();
        });
}

std::unexpected<Error> wrongLocation(
    const Site &site, const CloudDeployment &recorded, const CloudLocation &seen)
{
    QStringList remedies;
    if (recorded.location.region != seen.region) {
        remedies << Text::tr("Set providers.%1.region back to %2.")
                        .arg(site.castle.replica->provider, recorded.location.region);
    }
    if (recorded.location.account != seen.account) {
        remedies << Text::tr("Use credentials of account %1.").arg(recorded.location.account);
    }
    return failure(ErrorCode::Conflict,
        Text::tr("%1 is deployed in %2, where it costs %3, but the castle file and its credentials "
                 "now point to %4. %5 If that cluster no longer exists, delete %6")
            .arg(site.castle.name,
                toText(recorded.location),
                monthlyCostText(recorded.dollarsPerMonth, recorded.hasUnknownPrices),
                toText(seen),
                remedies.join(u' '),
                QDir::toNativeSeparators(deploymentPath(site))));
}

} // namespace

Result<void> checkLocation(const Site &site, const ProviderWorld &seen, bool isQuick)
{
    if (!seen.location) {
        return {};
    }
    const auto recorded = loadDeployment(site, deploymentPath(site));
    if (!recorded) {
        return std::unexpected(recorded.error());
    }
    if (*recorded && (*recorded)->location != *seen.location) {
        return wrongLocation(site, **recorded, *seen.location);
    }
    const auto isOwn = [&site](const ObservedVm &vm) {
        return vm.claim && vm.claim->castleName == site.castle.name;
    };
    // A quick look repeats the resources of an earlier one, which may be destroyed by now.
    if (!*recorded
        && (std::ranges::any_of(seen.vms, isOwn) || (!isQuick && !seen.resources.isEmpty()))) {
        std::ignore
            = recordDeployment(site, seen.location); // a read-only folder stops only a deploy
    }
    return {};
}

Result<void> recordDeployment(const Site &site, const std::optional<CloudLocation> &location)
{
    const QString path = deploymentPath(site);
    const auto deployment = location.transform(
        [&site](const CloudLocation &it) { return deploymentOf(site.castle, it); });
    if (const auto recorded = loadDeployment(site, path); recorded && *recorded == deployment) {
        return {};
    }
    return requireInside(site.filesFolder, path).and_then([&] {
        return writeWhole(path, writeDeployment(deployment));
    });
}

QList<OtherDeployment> otherDeployments(const Site &site)
{
    const QDir folder(site.filesFolder);
    QList<OtherDeployment> others;
    for (const QString &name :
        folder.entryList({kReplicaFolderPrefix + u'*'}, QDir::Dirs, QDir::Name)) {
        const QString path = folder.filePath(name + u'/' + kDeploymentFile);
        const auto recorded = loadDeployment(site, path);
        if (path != deploymentPath(site) && (!recorded || *recorded)) {
            others.append({printable(name.sliced(kReplicaFolderPrefix.size())),
                recorded.value_or(std::nullopt)});
        }
    }
    return others;
}

} // namespace castello
