// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/placedpatches.h"

namespace castello {

using namespace Qt::StringLiterals;

QList<PlacedPatch> placed(const QList<TalosPatch> &patches, const QStringList &owner)
{
    QList<PlacedPatch> all;
    for (const TalosPatch &patch : patches) {
        all.append({patch, owner + QStringList {u"patches"_s}, all.size()});
    }
    return all;
}

QList<PlacedPatch> patchesReaching(const Castle &castle, const Group &group)
{
    QList<PlacedPatch> all = placed(castle.cluster.patches, {u"cluster"_s})
        + placed(group.patches, {u"groups"_s, group.key});
    for (const auto &[ordinal, machine] : group.overrides.asKeyValueRange()) {
        all += placed(machine.patches,
            {u"groups"_s, group.key, u"machines"_s, machineKey(group.key, ordinal)});
    }
    return all;
}

} // namespace castello
