// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/commands/jobcommands.h"
#include "backends/opening/setup/setupchecks.h"

namespace castello {

class SecretCommands;

/// Does what the buttons of the set-up checklist offer.
class SetupFixes : public JobCommands
{
    Q_OBJECT
public:
    explicit SetupFixes(const Context &context);

    void apply(SetupFix fix, const QString &argument);
    /// Saves the first edit of a saved castle, or every step would reopen the checklist's first.
    void saveNewEdit();

Q_SIGNALS:
    void connectWanted(const QString &provider);
    void keyStoreChosen(const QString &name);
    void settingWanted(const QString &path); ///< of the selected item

private:
    void applyAtSite(SetupFix fix, const QString &argument, const SiteRequest &site);
    void askForPassphraseFile();
    void askForOwnValues();
    /// Edits the castle, unless that leaves an error at `path` or adds one elsewhere. Returns the
    /// reason for a refusal.
    [[nodiscard]] QString tryChange(const DocumentChange &edit, const QString &path);
    void addOperator(const QString &recipient);
    void addKey(const SiteRequest &site, const QString &file);
    void editRepository(const QString &key);
    void verifyServer(const QString &url);
    void checkAgain();

    SecretCommands *m_secrets;
};

} // namespace castello
