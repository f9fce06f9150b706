// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "backends/providers/aws/api/permissions.h"

namespace castello::cli {

Async<int> awsPolicy(Arguments, const Console *console, std::stop_token)
{
    console->print(aws::policyText());
    co_return 0;
}

} // namespace castello::cli
