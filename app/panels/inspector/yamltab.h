// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

class QLabel;

namespace castello {

class CodeView;
class PreviewSource;
class Selection;

/// The generated file of the selected item, with the lines marked that the last edit changed.
class YamlTab : public QWidget
{
    Q_OBJECT
public:
    /// Both must outlive it.
    YamlTab(PreviewSource *source, const Selection *selection);

Q_SIGNALS:
    void codeWanted();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void refresh();

    PreviewSource *m_source;
    const Selection *m_selection;
    QLabel *m_name;
    CodeView *m_code;
};

} // namespace castello
