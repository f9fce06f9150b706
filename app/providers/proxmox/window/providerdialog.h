// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/providers/connectdialog.h"
#include "app/providers/proxmox/window/providerconnector.h"
#include "app/workspace.h"

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QScrollArea;

namespace castello {

class LoginBox;
class NoticeBar;
class OfferBox;
class ServerBox;
class VerdictBox;

/// Connects to a Proxmox VE on one page: server and certificate, sign-in, what the castle shall
/// use, and whether a deploy could work. Importing writes provider and hosts into the castle as one
/// step of undo and the credentials into the key store, with an age identity when there is none;
/// closing does neither. Use open().
class ProviderDialog : public ConnectDialog
{
    Q_OBJECT
public:
    /// `workspace` must outlive it. `key`: the provider to begin with; empty = the first one, or a
    /// new one.
    ProviderDialog(Workspace *workspace, const QString &key, QWidget *parent = nullptr);

private:
    void addHead(const QString &key);
    void addFoot();
    void connectParts();
    /// The provider of the written name, or a usual one.
    void followName();
    void followTrust();
    void followActivity();
    void followChoice();
    void look();
    void ask();
    void showSurvey(const ProviderSurvey &survey);
    void followFailure(const Error &error);
    /// The key store's credentials are for other servers: may they go to this one?
    void askWhetherAllowed(const Error &error);
    void showError(const Error &error);
    void import();
    void finish(const KeptAccess &access);
    [[nodiscard]] QString key() const;
    [[nodiscard]] QString entry() const;
    /// As it is to be written into the castle.
    [[nodiscard]] ProxmoxSettings draft() const;
    [[nodiscard]] TlsTrust trust() const;

    Workspace *m_workspace;
    ProviderConnector *m_connector;
    std::optional<ProviderSurvey> m_survey;
    Secret m_tried; ///< the credentials of the last question
    QString m_triedEntry; ///< of the key store, when the server was last asked
    Secret m_checked; ///< those that the server let in; empty = the key store's
    QScrollArea *m_scroll;
    QLineEdit *m_name;
    ServerBox *m_server;
    LoginBox *m_login;
    OfferBox *m_offer;
    VerdictBox *m_verdict;
    NoticeBar *m_error;
    QLabel *m_doing;
    QProgressBar *m_progress;
    QPushButton *m_stop;
    QPushButton *m_useKeyFile;
    QPushButton *m_import;
};

} // namespace castello
