// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/inspector/inspectorform.h"
#include "app/run/sidejob.h"
#include "app/widgets/formdialog.h"

#include <QMap>

class QLabel;
class QLineEdit;
class QTreeWidget;
class QWidget;

namespace castello {

struct Workspace;

/// Edits a field of extensions by a list with check boxes. It starts with the extensions that
/// Castello knows, and shows the Image Factory's once that has answered.
class ExtensionsDialog : public FormDialog
{
    Q_OBJECT

public:
    ExtensionsDialog(Workspace *workspace, const FormField &field, QWidget *parent);

private:
    using Offers = QMap<QString, QString>; ///< name → description

    void askFactory(Workspace *workspace);
    void showOffers(Offers offers);
    void filter();

    QStringList m_chosen;
    QLineEdit *m_search;
    QTreeWidget *m_list;
    QLabel *m_source;
    SideJob m_job;
};

} // namespace castello
