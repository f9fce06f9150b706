// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxitems.h"

#include "model/edit/itempath.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

QString itemOfKustomization(const QString &name)
{
    if (name == u"flux-system") {
        return u"versions.flux"_s;
    }
    if (name.startsWith("app-"_L1)) {
        return appPath(name.sliced(4));
    }
    if (name.startsWith("chart-"_L1)) {
        return chartPath(name.sliced(6));
    }
    if (name == u"gateway-api") { // applies its definitions
        return u"components.gatewayApi"_s;
    }
    for (const FluxItem &known : kFluxItems) {
        const QString controller = "infra-"_L1 + known.component;
        if (name == controller || name == controller + "-config"_L1) {
            return known.item;
        }
    }
    return u"gitops.workloads"_s;
}

QString partOfItem(const QString &item)
{
    const auto kind = itemKindAt(item);
    if (kind == ItemKind::App || kind == ItemKind::Chart) {
        return keyOf(item);
    }
    const bool isComponent = item.startsWith("components."_L1);
    const auto known = std::ranges::find(kFluxItems, item, &FluxItem::item);
    return isComponent && known != kFluxItems.cend() ? QString(known->component) : QString();
}

} // namespace castello
