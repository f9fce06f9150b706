// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/commands/jobcommands.h"

namespace castello {

/// Writes the files of a Hugo site into its folder, and retries failed certificates.
class WebsiteCommands : public JobCommands
{
    Q_OBJECT
public:
    explicit WebsiteCommands(const Context &context);

private:
    /// The selected application if it follows a branch, else the first that does; may be empty.
    [[nodiscard]] QString siteName() const;
    void askForFolder();
    void review(const QString &app, const QString &folder);
};

} // namespace castello
