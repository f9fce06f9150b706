// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/commands/jobcommands.h"

namespace castello {

/// Commands that write files or report on them: generate, talosconfig, the bug report and the Flux
/// doctor.
class ExportCommands : public JobCommands
{
    Q_OBJECT
public:
    explicit ExportCommands(const Context &context);

private:
    void saveAllFiles();
    void saveTalosconfig(const SiteRequest &site);
    void createReport();
    void examineRepository(const SiteRequest &site);
};

} // namespace castello
