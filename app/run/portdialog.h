// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/porting.h"

#include <QDialog>

class QDialogButtonBox;

namespace castello {

/// What becomes of a castle in a cloud, and what it costs there.
class PortDialog : public QDialog
{
    Q_OBJECT

public:
    /// Precondition: `cloud` is among cloudsOf.
    PortDialog(const Castle &castle, const QString &cloud, QWidget *parent = nullptr);

    /// Before a first deploy: Continue and Cancel in place of Close.
    void askToContinue();

private:
    QDialogButtonBox *m_buttons;
};

} // namespace castello
