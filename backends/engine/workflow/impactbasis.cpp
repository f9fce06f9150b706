// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/impactbasis.h"

#include "backends/engine/core/site.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "backends/engine/workflow/engine.h"
#include "model/document/castledocument.h"
#include "model/providers/porting.h"

namespace castello {

std::optional<Castle> readDeployedCastle(const QString &stateFolder, const QString &castleFile)
{
    for (const GeneratedFile &file :
        readDeployedSnapshot(stateFolder).value_or(QList<GeneratedFile>())) {
        if (file.path.endsWith(u".castle.yaml")) {
            return CastleDocument::fromText(file.content, castleFile).castle();
        }
    }
    return {};
}

ImpactBasis impactBasisOf(const PlannedWorld &planned)
{
    const Site &site = *planned.cluster->site;
    const ObservedWorld &world = planned.cluster->world;
    ImpactBasis basis {site.castle, readDeployedCastle(site.stateFolder, site.scope.file)};
    if (basis.deployed) {
        basis.deployed
            = castleAt(*basis.deployed, site.castle.replica.value_or(Replica()).provider);
    }
    const bool hasLonghorn = site.castle.components.longhorn
        || (basis.deployed && basis.deployed->components.longhorn);
    basis.areVolumesKnown = planned.plan.purpose == Plan::Purpose::Deploy
        ? !world.replicas.isUnknown
        : !hasLonghorn || !world.volumes.cluster.isEmpty();
    basis.hostNames = world.gitOps ? world.gitOps->hostNames : QStringList();
    return basis;
}

} // namespace castello
