// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/commands/jobcommands.h"

namespace castello {

/// Back up now, upkeep, recover etcd, and adopt a VM.
class MaintenanceCommands : public JobCommands
{
    Q_OBJECT
public:
    explicit MaintenanceCommands(const Context &context);

private:
    void askToRecover(const SiteRequest &site, const QString &snapshot);
    void askForVm(const SiteRequest &site);
    void askToAdopt(const SiteRequest &site, const QString &machine, const QString &vm);
};

} // namespace castello
