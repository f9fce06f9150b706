// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLineEdit>

namespace castello {

class CanvasViewModel;

/// A field over the name of an item. Enter renames it, and so does leaving the field; Escape does
/// not.
class NameEditor : public QLineEdit
{
    Q_OBJECT

public:
    /// `canvas` must outlive it. `view` has the canvas's coordinates and gets the keyboard back.
    NameEditor(CanvasViewModel *canvas, QWidget *view);

    void open(const QString &path);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    enum class OnRefusal { KeepEditing, Close };
    void commit(OnRefusal onRefusal);
    void dismiss();

    CanvasViewModel *m_canvas;
    QString m_path; ///< empty while it is closed
};

} // namespace castello
