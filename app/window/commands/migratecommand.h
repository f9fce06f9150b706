// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/commands/jobcommands.h"

namespace castello {

/// Asks for a machine and a host, makes the migration a pending edit, and opens the review.
class MigrateCommand : public JobCommands
{
    Q_OBJECT

public:
    explicit MigrateCommand(const Context &context);

private:
    void ask(const Castle &castle);
    void request(const Machine &machine, const HostRef &host);
};

} // namespace castello
