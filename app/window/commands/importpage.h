// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/importcastle.h"

#include <QDialog>

namespace castello {

/// What an import read, assumed and left out, before its castle opens; accepted = open it.
class ImportPage : public QDialog
{
    Q_OBJECT
public:
    /// `mayAsk`: offers to ask the machines themselves.
    ImportPage(const QList<ImportNote> &notes, bool mayAsk, QWidget *parent);

Q_SIGNALS:
    void machinesWanted();
};

} // namespace castello
