// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/secrets/secret.h"

#include <QGroupBox>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace castello {

class CommandBox;

/// Who we are to the server: an API token, with the commands that make one, or a person with a
/// password. The secret leaves this box for the key store and nothing else.
class LoginBox : public QGroupBox
{
    Q_OBJECT
public:
    explicit LoginBox(QWidget *parent = nullptr);

    /// Where the credentials are kept: in which store, under which name.
    void setPlace(const QString &store, bool isKeychain, const QString &entry);
    /// `USER@REALM!ID`, or `USER@REALM` of a person.
    [[nodiscard]] QString name() const;
    void setName(const QString &name);
    /// As the key store keeps them; empty when nothing was entered.
    [[nodiscard]] Secret credentials() const;
    /// What an administrator runs to make such a token.
    void setCommands(const QStringList &commands);
    void forgetSecret();
    [[nodiscard]] QLineEdit *secretField() const { return m_secret; }
    [[nodiscard]] QPushButton *connectButton() const { return m_connect; }
    /// The commands that make a token can be read in any case.
    void setUsable(bool isUsable);

Q_SIGNALS:
    void connectWanted();
    void changed();

private:
    [[nodiscard]] bool isPerson() const;
    void followKind();
    void addFields();
    void addCommands();
    /// A whole token that was pasted into one of the fields is taken apart.
    void takeApart(const QString &pasted);

    QComboBox *m_kind;
    QLabel *m_nameLabel;
    QLabel *m_secretLabel;
    QLineEdit *m_name;
    QLineEdit *m_secret;
    QLabel *m_place;
    QString m_store;
    bool m_isKeychain = false;
    QString m_entry;
    QPushButton *m_connect;
    CommandBox *m_commands;
};

} // namespace castello
