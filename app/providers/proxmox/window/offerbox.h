// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/survey.h"
#include "model/castle/castle.h"

#include <QGroupBox>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QListWidget;

namespace castello {

/// What a castle uses of a server: hosts, pool, storages, bridges; chosen from what the server has,
/// or written, because a token without rights is shown nothing.
class OfferBox : public QGroupBox
{
    Q_OBJECT
public:
    explicit OfferBox(QWidget *parent = nullptr);

    /// What is chosen at first: what the castle says already. `hosts` are those that it uses.
    void setWish(
        const ProxmoxSettings &provider, const QStringList &hosts, const QStringList &networks);
    void showSurvey(const ProviderSurvey &survey);
    void forget(); ///< nothing is known of a server

    [[nodiscard]] QStringList hosts() const; ///< that are chosen
    /// Writes what is chosen into a provider; the address and whom to trust are not touched, except
    /// for the authority when that was chosen.
    void writeTo(ProxmoxSettings *provider) const;

Q_SIGNALS:
    void changed();

private:
    void addHosts();
    void addChoices();
    void showHosts(const QList<ProxmoxHost> &hosts);
    void offerStorages();
    void offerBridges();
    void followHosts();
    void tellStorages();
    QComboBox *addChoice(const QString &name, const QString &label, const QString &purpose);
    void connectProviders(const QStringList &networks);

    ProxmoxSettings m_wish;
    QStringList m_wantedHosts;
    std::optional<ProviderSurvey> m_survey;
    QListWidget *m_hosts;
    QFormLayout *m_form;
    QComboBox *m_pool = nullptr;
    QComboBox *m_disks = nullptr;
    QComboBox *m_images = nullptr;
    QLabel *m_storageNote;
    QCheckBox *m_authority;
    QMap<QString, QComboBox *> m_bridges; ///< by network
};

} // namespace castello
