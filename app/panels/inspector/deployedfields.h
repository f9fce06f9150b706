// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/inspector/inspectorform.h"

#include <QFutureWatcher>
#include <QObject>

namespace castello {

struct Workspace;

/// How a field differs from the last deploy.
struct FieldEdit
{
    QString before; ///< translated: “was 2”
    DocumentChange revert;
};

/// Compares the inspector's fields with the last deploy from this computer.
class DeployedFields : public QObject
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    DeployedFields(Workspace *workspace, QObject *parent);

    /// One entry for each field. It is empty if the field is unchanged, belongs to a new item, or
    /// cannot be reverted by itself without an error.
    [[nodiscard]] QList<std::optional<FieldEdit>> editsOf(const QList<FormField> &fields);

Q_SIGNALS:
    void changed(); ///< the last deploy may be another one

private:
    /// In another thread, because the record holds every generated file.
    void read();

    Workspace *m_workspace;
    std::optional<Castle> m_deployed;
    QFutureWatcher<std::optional<Castle>> m_reading;
    bool m_isRead = false;
};

} // namespace castello
