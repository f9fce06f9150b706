// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/providers/providerui.h"
#include "app/window/actionregistry.h"
#include "app/window/settings/settings.h"
#include "app/window/settings/settingsdialog.h"
#include "app/workspace.h"

#include <QMainWindow>

class QStackedWidget;

namespace castello {

class FileCommands;
class FileGuard;
class IdentityCommands;
class MessageArea;
class OperationCommands;
class RunCommands;
class ThemeCommands;
class TopBar;
class WelcomePage;
class Workbench;

/// The window: the top bar, the workbench and the status bar, or the welcome page while no castle
/// is open.
class MainWindow : public QMainWindow
{
    Q_OBJECT
public:
    explicit MainWindow(QWidget *parent = nullptr);
    ~MainWindow() override;

    [[nodiscard]] Workspace *workspace() { return &m_workspace; }
    [[nodiscard]] ActionRegistry *actionRegistry() { return &m_actions; }

    /// Shows what a start begins with: the file, else the castle of last time at its place, else
    /// the welcome page; at the very first start the sample, ready to rehearse. Offers to recover
    /// and to resume.
    void begin(const QString &file);
    /// Errors: as DocumentSession::open; then what was open stays open.
    [[nodiscard]] Result<void> openFile(const QString &path);
    void openSample();

public Q_SLOTS:
    void showWelcome();
    void showSettings(castello::SettingsDialog::Page page);
    void showCommandPalette();
    /// Connects to the provider of that name; empty = the first one, or a new one.
    void showProviders(const QString &key = {}, const ProviderUi &ui = providerUis().first());
    void showAbout();

protected:
    void closeEvent(QCloseEvent *event) override;
    void changeEvent(QEvent *event) override;
    /// Follows setTabRank.
    bool focusNextPrevChild(bool next) override;

private:
    void makeCommands();
    void addWindowCommands();
    void makeShell();
    void addWorkbenchCommands();
    void addSetupCommands();
    void connectParts();
    void showWorkbench();
    [[nodiscard]] bool isCastleOpen() const; ///< maybe behind the welcome page
    void followPage();
    void placeMessages();
    void followPath();
    void showLayoutProblem();
    void followPreferences();
    /// False when there is none, or it cannot be opened any more.
    [[nodiscard]] bool openLast();
    void rememberCastle();
    void restoreTarget();
    void offerToRehearse();
    void offerToResume();
    /// Updates that offer when the other process ends.
    void followRunElsewhere(Place place);
    /// Does what a message offers, or says why that cannot be done now.
    void followMessage(const QString &command);
    void showTitle();

    Settings m_settings;
    Workspace m_workspace;
    ActionRegistry m_actions;
    MessageArea *m_messages = nullptr;
    FileCommands *m_files = nullptr;
    FileGuard *m_guard = nullptr;
    RunCommands *m_runs = nullptr;
    OperationCommands *m_operations = nullptr;
    IdentityCommands *m_identity = nullptr;
    ThemeCommands *m_themes = nullptr;
    QStackedWidget *m_pages = nullptr;
    WelcomePage *m_welcome = nullptr;
    Workbench *m_workbench = nullptr;
    TopBar *m_topBar = nullptr;
    bool m_mayClose = false; ///< everything that had to be asked was asked
};

} // namespace castello
