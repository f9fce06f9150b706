// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

namespace castello {

/// Brings a provider into the castle. Use open().
class ConnectDialog : public QDialog
{
    Q_OBJECT
public:
    using QDialog::QDialog;

    bool makesIdentity = true; ///< an age identity, if the person has none yet

Q_SIGNALS:
    /// Path of what was imported (model/edit/itempath.h).
    void imported(const QString &path);
    /// An age identity was made for the person, who must keep a copy.
    void identityMade();
    /// There is no usable keychain, and the person wants a passphrase file instead.
    void keyFileWanted();
};

} // namespace castello
