// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/commands/jobcommands.h"

namespace castello {

/// Moves the cluster from the present target to another provider of the castle, after a review.
class MoveCommand : public JobCommands
{
    Q_OBJECT
public:
    explicit MoveCommand(const Context &context);

private:
    void askWhere();
    void review(const SiteRequest &source, const QString &cloud, bool isWithoutData);
};

} // namespace castello
