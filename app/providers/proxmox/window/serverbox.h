// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/providers/proxmox/window/providerjobs.h"
#include "model/castle/castle.h"

#include <QGroupBox>

class QLabel;
class QLineEdit;
class QPushButton;

namespace castello {

class NoticeBar;

/// Where the server is, and whether it is the one that it should be: its certificate is looked at
/// before anything secret is said, and trusted by a person who has compared it.
class ServerBox : public QGroupBox
{
    Q_OBJECT
public:
    explicit ServerBox(QWidget *parent = nullptr);

    /// What the castle says of the provider; empty for a new one.
    void setProvider(const ProxmoxSettings &provider);
    [[nodiscard]] QLineEdit *addressField() const { return m_address; }
    /// Completed: `192.168.1.10` is https://192.168.1.10:8006.
    [[nodiscard]] QUrl url() const;
    /// Whom the castle trusts at this address; nothing when it says nothing of it.
    [[nodiscard]] std::optional<TlsTrust> known() const;

    void showFinding(const ServerFinding &finding);
    void forget(); ///< what was looked at is no longer there
    [[nodiscard]] bool isTrusted() const { return m_isTrusted; }
    /// Of a trusted server: writes address and trust into a provider.
    void writeTo(ProxmoxSettings *provider) const;

Q_SIGNALS:
    void lookWanted();
    void trustChanged();

private:
    void addAddress();
    void addCertificate();
    void setTrusted(bool isTrusted);
    void tellStanding();
    [[nodiscard]] QString nameNote() const;

    ProxmoxSettings m_provider;
    std::optional<ServerFinding> m_finding;
    bool m_isTrusted = false;
    QLineEdit *m_address;
    QPushButton *m_look;
    NoticeBar *m_notice;
    QLabel *m_fingerprint;
    QLabel *m_where;
    QPushButton *m_trust;
};

/// An address as people write it, made whole; invalid when it cannot be one.
[[nodiscard]] QUrl providerUrl(const QString &typed);

} // namespace castello
