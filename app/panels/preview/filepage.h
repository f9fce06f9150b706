// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/preview/filecontent.h"

#include <QTimer>
#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;
class QStackedLayout;

namespace castello {

class Segments;

/// One file in Code mode: its name, what it is compared with, and its text.
class FilePage : public QWidget
{
    Q_OBJECT
public:
    /// Takes over `editor`, which stands in for the text of the castle file.
    explicit FilePage(QWidget *editor);

    [[nodiscard]] FileView view() const;
    [[nodiscard]] CodeView *code() { return m_code; }
    [[nodiscard]] Lines lines() const;
    /// Empty if there is none.
    [[nodiscard]] QString file() const { return m_file; }
    void openFile(const QString &path, bool isEditable);
    /// Shows all lines, and so the editor for the castle file.
    void showAllLines();
    /// Marks these words, and shows the first line that has them.
    void markFound(const QString &words);
    /// Of the file in front. Long texts come in pieces, so that the window never waits.
    void setContent(const FileContent &content);

    enum class Secrets { None, Hidden, Asking, Shown };
    /// What the file in front holds of them; decides about the button and the copying.
    void setSecrets(Secrets secrets);
    [[nodiscard]] Secrets secrets() const { return m_secrets; }
    void setNote(const QString &note);

Q_SIGNALS:

    void viewChanged();
    void revealAsked();
    void hideAsked();
    void copyAsked();
    void saveAsked();

private:
    [[nodiscard]] QWidget *makeHeader();
    [[nodiscard]] QWidget *makeFooter();
    void showPage();
    void goToChange(int direction);
    void loadMore();

    QLabel *m_name;
    QLabel *m_changes;
    QLabel *m_kind;
    Segments *m_lines;
    QComboBox *m_view;
    QPushButton *m_reveal;
    QList<QPushButton *> m_steps; ///< to the previous and the next change
    QLabel *m_note;
    CodeView *m_code;
    QStackedLayout *m_pages;
    QString m_file;
    QString m_loadedFile;
    QString m_found;
    bool m_isEditable = false;
    FileContent m_content;
    qsizetype m_loaded = 0; ///< characters of the content that are shown

    QTimer m_loader;
    Secrets m_secrets = Secrets::None;
};

} // namespace castello
