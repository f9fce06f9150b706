// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/backends/engine/stage.h"

namespace castello::test {

/// A stage whose machines live on the lab's Proxmox VE, or at its AWS.
class CastleStage : public Stage
{
public:
    explicit CastleStage(Castle castle);

    [[nodiscard]] QStringList state() override;

    /// Told of every request to AWS that is sent, as its form says it.
    std::function<void(const QString &action, const QByteArray &form)> toAws;

private:
    void connectToAws(Site &site, GuestWire &wire);

    void connect(const std::shared_ptr<Site> &site, GuestWire &wire) override;
};

} // namespace castello::test
