// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/site.h"
#include "backends/engine/workflow/deployworkflow.h"
#include "backends/secrets/age/agekeys.h"
#include "tests/support/factorytransport.h"
#include "tests/support/memorykeystore.h"
#include "tests/support/nobodyanswers.h"

namespace castello::test {

/// Gives a site an operator, a silent network and an Image Factory, which the preflight asks for.
inline void prepareForPreflight(Site &site)
{
    static const AgeIdentity identity = AgeIdentity::create().value();
    const auto keys = std::make_shared<MemoryKeyStore>();
    keys->entries.insert(kOperatorIdentityName, identity.toText());
    site.keys = keys;
    site.operators = {identity.recipient().toString()};
    site.addresses = std::make_shared<NobodyAnswers>();
    site.factory.emplace(ImageFactory::defaultUrl(),
        std::make_shared<const FactoryTransport>(std::make_shared<lab::ImageFactory>()),
        site.addresses);
}

/// The deploy workflow for VMs in which no Talos runs: `filter` reduces each plan to the steps that
/// the provider can do.
class VmWorkflow : public DeployWorkflow
{
public:
    VmWorkflow(const SitePointer &site, Plan::Purpose purpose, Plan (*filter)(Plan))
        : DeployWorkflow(site, {purpose})
        , m_filter(filter)
    { }

    bool hasPreflight = true;

protected:
    Async<PlannedWorld> plan() override
    {
        auto planning = hasPreflight ? DeployWorkflow::plan()
                                     : observeAndPlan(m_sites.first(), m_options.purpose, m_stop);
        CASTELLO_CO_TRY(made, std::move(planning));
        made.plan = m_filter(made.plan);
        co_return made;
    }

private:
    Plan (*m_filter)(Plan);
};

} // namespace castello::test
