// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/examination.h"

#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/generate/flux/changereasons.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/flux/generateflux.h"

namespace castello {

using namespace Qt::StringLiterals;

void examineUpdate(const Site &site,
    const QMap<QString, QByteArray> &before,
    const QString &commit,
    ObservedGitOps &seen)
{
    const auto files = readCommitFiles(*site.workloads, commit);
    if (!files) {
        return;
    }
    seen.reasons = reasonsOfChanges(site.castle, before, *files);
    seen.removedApis = findInFiles(apisRemovedBetween({}, site.castle.versions.kubernetes), *files);
    const FluxExamination found = examineFlux(*files, clusterFolder(site.castle));
    seen.forecasts = found.forecasts;
    seen.hostNames = found.hostNames;
    for (const FluxFinding &finding : found.findings) {
        Diagnostic shown = finding.diagnostic;
        shown.severity = std::max(shown.severity, Severity::Warning);
        shown.subject = itemOfKustomization(shown.subject);
        if (!finding.file.isEmpty()) {
            shown.detail.prepend(
                u"%1:%2: "_s.arg(finding.file, QString::number(shown.position.line)));
        }
        shown.position = {};
        seen.findings.append(shown);
    }
    if (const QString file = fileThatPrunesClaims(site.castle, *files); !file.isEmpty()) {
        seen.findings.append({Severity::Warning,
            u"flux-prune"_s,
            u"gitops.workloads"_s,
            {},
            Text::tr("Flux deletes the PVCs of your own applications, with their data, when their "
                     "manifests are removed from Git"),
            Text::tr("Run the generate command, and add the patches that it writes to the "
                     "Kustomization “apps” in %1.")
                .arg(file),
            {}});
    }
}

} // namespace castello
