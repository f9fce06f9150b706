// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/preview/previewstate.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace castello {

class DiagramExcerpt;
class IconView;
struct Workspace;

/// The right column of Code mode: the item that the open file belongs to, and its other files.
class FileOwner : public QWidget
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit FileOwner(Workspace *workspace);

    void showFile(const PreviewInput &input, const PreviewState &state, const QString &path);

Q_SIGNALS:
    void designWanted(const QString &item);
    void fileChosen(const QString &path);

private:
    void addCastleEdits(const PreviewState &state);
    void addOtherFiles(const Castle &castle, const Preview &preview, const QString &path);

    Workspace *m_workspace;
    DiagramExcerpt *m_excerpt;
    QString m_item;
    IconView *m_icon;
    QLabel *m_title;
    QLabel *m_kind;
    QPushButton *m_edit;
    QBoxLayout *m_details;
};

} // namespace castello
