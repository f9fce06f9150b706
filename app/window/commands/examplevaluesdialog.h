// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/widgets/formdialog.h"
#include "qml/workspace/documentsession.h"

namespace castello {

/// Has a field for each kind of example value that the castle still has.
class ExampleValuesDialog : public FormDialog
{
    Q_OBJECT
public:
    ExampleValuesDialog(const DocumentSession &session, QWidget *parent);

    /// The edit for the fields that are filled in. Errors: InvalidInput.
    [[nodiscard]] Result<DocumentChange> change() const;

private:
    void addValue(const QString &path, const QString &label, const QString &example);

    Castle m_castle;
    QLineEdit *m_domain = nullptr;
    QMap<QString, QLineEdit *> m_values; ///< by their path in the castle file
};

} // namespace castello
