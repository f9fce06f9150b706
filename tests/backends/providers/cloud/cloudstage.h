// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/backends/engine/stage.h"
#include "tests/backends/providers/cloud/cloud.h"

namespace castello::test {

/// The sample castle as it is drawn for the home, with its machines in two zones of a cloud.
class CloudStage : public Stage
{
public:
    CloudStage();

    Cloud cloud {universe.scheduler, universe.guests};

    /// The first that lives with this machine's tags.
    [[nodiscard]] Cloud::Instance instanceOf(const QString &machine) const;
    [[nodiscard]] QStringList state() override;

private:
    void connect(const std::shared_ptr<Site> &site, GuestWire &wire) override;
};

} // namespace castello::test
