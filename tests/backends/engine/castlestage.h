// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/backends/engine/stage.h"

namespace castello::test {

/// A stage whose machines live on the lab's Proxmox VE.
class CastleStage : public Stage
{
public:
    explicit CastleStage(Castle castle);

    [[nodiscard]] QStringList state() override;

private:
    void connect(const std::shared_ptr<Site> &site, GuestWire &wire) override;
};

} // namespace castello::test
