// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/preflight/imagecheck.h"

#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/castle/nearestkey.h"
#include "model/versions/extensions.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Diagnostic imageFinding(const QString &summary, const QString &remedy)
{
    return {Severity::Error, u"preflight-image"_s, u"versions.talos"_s, {}, summary, remedy, {}};
}

} // namespace

QString imageFactoryFailure(const Castle &castle, const Error &error)
{
    // The error's own advice, to check the server, is of no use for a public service.
    return error.code == ErrorCode::Unreachable && castle.sources.imageFactory.isEmpty()
        ? Text::tr("this computer cannot reach factory.talos.dev")
        : error.message;
}

Async<QList<Diagnostic>> checkImage(SitePointer site, Plan plan, std::stop_token stop)
{
    QList<Diagnostic> findings;
    if (!std::ranges::contains(plan.steps, StepKind::EnsureImage, &Step::kind)) {
        co_return findings;
    }
    const QString version = site->castle.versions.talos;
    const auto versions = co_await site->factory->versions(stop);
    if (!versions && versions.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(versions.error());
    }
    if (!versions) {
        findings.append(imageFinding(
            Text::tr("the Image Factory could not be queried for Talos %1: %2")
                .arg(version, imageFactoryFailure(site->castle, versions.error())),
            Remedy(Text::tr("check this computer's internet connection; without one, set "
                            "sources.imageFactory to your own, or upload the image from a file"),
                site->suggest(Suggestion::AddImage))
                .toString()));
    } else if (!versions->contains(version)) {
        const bool hasOthers = !versions->isEmpty();
        findings.append(imageFinding(
            Text::tr("the Image Factory does not build Talos %1").arg(version),
            hasOthers
                ? Text::tr("choose an available version; the newest is %1").arg(versions->last())
                : Text::tr("try again later")));
    }
    co_return findings;
}

Async<QList<Diagnostic>> checkExtensionNames(SitePointer site, Plan plan, std::stop_token stop)
{
    QMap<QString, QString> wanted; // name → where the castle has it
    for (const QString &name : site->castle.cluster.extensions) {
        wanted.insert(name, u"cluster.extensions"_s);
    }
    for (const Group &group : site->castle.groups) {
        for (const QString &name : group.extensions) {
            wanted.insert(name, u"groups.%1.extensions"_s.arg(group.key));
        }
    }
    QStringList versions;
    for (const Step &step : std::as_const(plan.steps)) {
        if (!wanted.isEmpty()
            && (step.kind == StepKind::CreateVm || step.kind == StepKind::UpgradeTalos)) {
            versions.append(step.version.isEmpty() ? site->castle.versions.talos : step.version);
        }
    }
    versions.removeDuplicates();
    QList<Diagnostic> findings;
    for (const QString &version : std::as_const(versions)) {
        const auto offered = co_await site->factory->extensions(version, stop);
        if (!offered && offered.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(offered.error());
        }
        for (const auto &[name, path] : wanted.asKeyValueRange()) {
            if (offered && !offered->contains(name)) {
                const QString meant = nearestKey(officialExtensionName(name), offered->keys());
                findings.append(imageFinding(
                    Text::tr("the Image Factory has no extension %1 for Talos %2")
                        .arg(name, version),
                    meant.isEmpty()
                        ? Text::tr("remove the extension, or choose a version of Talos that has it")
                        : Text::tr("did you mean %1?").arg(meant)));
                findings.last().subject = path;
            }
        }
    }
    co_return findings;
}

} // namespace castello
