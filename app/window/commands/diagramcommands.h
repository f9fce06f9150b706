// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/actionregistry.h"
#include "qml/diagram/diagramexport.h"

namespace castello {

class CanvasViewModel;
class MessageArea;

/// Which lines the diagram shows, and the diagram as a picture.
class DiagramCommands : public QObject
{
    Q_OBJECT

public:
    /// All must outlive it.
    DiagramCommands(
        CanvasViewModel *canvas, ActionRegistry *actions, MessageArea *messages, QWidget *window);

    [[nodiscard]] static QStringList flowIds();

private:
    void addFlowSwitches(ActionRegistry *actions);
    void askForFile();
    void copyImage();
    [[nodiscard]] Diagram diagram() const;

    CanvasViewModel *m_canvas;
    MessageArea *m_messages;
    QWidget *m_window;
    QAction *m_hideAddresses;
};

} // namespace castello
