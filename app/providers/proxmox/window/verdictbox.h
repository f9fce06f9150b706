// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/survey.h"
#include "model/castle/castle.h"

#include <QGroupBox>

class QPushButton;

namespace castello {

class CommandBox;
class NoticeBar;

/// Whether a deploy could work with what was chosen: the same rules as before every deploy, and the
/// commands that give what is missing.
class VerdictBox : public QGroupBox
{
    Q_OBJECT
public:
    explicit VerdictBox(QWidget *parent = nullptr);

    void judge(const QString &key, const ProxmoxSettings &provider, const ProviderSurvey &survey);
    void forget();

Q_SIGNALS:
    void againWanted();

private:
    NoticeBar *m_notice;
    CommandBox *m_commands;
    QPushButton *m_again;
};

} // namespace castello
