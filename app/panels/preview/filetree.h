// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/preview/previewstate.h"

#include <QWidget>

class QLineEdit;
class QTreeView;

namespace castello {

class FileTreeModel;
class Segments;

/// The files of the preview, with a field to filter them by name and content.
class FileTree : public QWidget
{
    Q_OBJECT
public:
    explicit FileTree(QWidget *parent = nullptr);
    ~FileTree() override;

    void setState(const PreviewState &state, Baseline baseline, const Castle &castle);
    /// Shows which file is open, without saying fileChosen().
    void setCurrentFile(const QString &path);

Q_SIGNALS:
    /// A person picked a file.
    void fileChosen(const QString &path);
    void searched(const QString &words);
    void saveAllWanted();

private:
    class Filter;

    void filter();
    /// Opens the first file of the new scope, unless the open one is in it.
    void changeScope();

    FileTreeModel *m_model;
    Filter *m_filter;
    Segments *m_scope;
    QLineEdit *m_search;
    QTreeView *m_view;
    QString m_open; ///< the path of the open file
    bool m_isFollowing = false; ///< the current file is being shown, not chosen
};

} // namespace castello
