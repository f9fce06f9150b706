// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/diagramcommands.h"

#include "app/widgets/messagearea.h"
#include "qml/canvas/models/canvasviewmodel.h"
#include "qml/theme/theme.h"

#include <QAction>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>

namespace castello {

using namespace Qt::StringLiterals;

DiagramCommands::DiagramCommands(
    CanvasViewModel *canvas, ActionRegistry *actions, MessageArea *messages, QWidget *window)
    : QObject(window)
    , m_canvas(canvas)
    , m_messages(messages)
    , m_window(window)
    , m_hideAddresses(
          actions->add(u"diagram.hideAddresses"_s, tr("&Hide addresses in pictures"), {}))
{
    m_hideAddresses->setCheckable(true);
    describe(m_hideAddresses,
        tr("Leaves addresses and the names of hosts and repositories out of exported diagrams"));
    QAction *save
        = actions->add(u"diagram.export"_s, tr("&Export the diagram…"), Qt::CTRL | Qt::Key_E);
    describe(save, tr("Saves the diagram as SVG, PNG or PDF"));
    connect(save, &QAction::triggered, this, &DiagramCommands::askForFile);
    QAction *copy
        = actions->add(u"diagram.copy"_s, tr("&Copy as image"), Qt::CTRL | Qt::SHIFT | Qt::Key_C);
    describe(copy, tr("Copies the diagram to the clipboard"));
    connect(copy, &QAction::triggered, this, &DiagramCommands::copyImage);
    connect(canvas, &CanvasViewModel::sceneChanged, this, [canvas, save, copy] {
        for (QAction *action : {save, copy}) {
            setObstacle(action, canvas->isEmpty() ? tr("The diagram is empty") : QString());
        }
    });
    addFlowSwitches(actions);
}

QStringList DiagramCommands::flowIds()
{
    return {u"view.traffic"_s, u"view.gitOps"_s, u"view.storage"_s, u"view.networks"_s};
}

void DiagramCommands::addFlowSwitches(ActionRegistry *actions)
{
    const QStringList texts {
        tr("&Traffic lines"), tr("&GitOps lines"), tr("&Storage lines"), tr("&Network lines")};
    for (int i = 0; i < texts.size(); ++i) {
        const int flow = 1 << i;
        QAction *action = actions->add(flowIds().at(i), texts.at(i), {});
        describe(action, tr("Shows or hides this kind of connection line in the diagram"));
        action->setCheckable(true);
        action->setChecked(true);
        connect(
            action, &QAction::triggered, m_canvas, [this, flow] { m_canvas->toggleFlow(flow); });
        connect(
            m_canvas, &CanvasViewModel::flowsChanged, action, [canvas = m_canvas, action, flow] {
                action->setChecked(canvas->flows().testFlag(CanvasLook::Flow(flow)));
            });
    }
}

Diagram DiagramCommands::diagram() const
{
    const DocumentSession *session = m_canvas->session();
    return {session->castle(),
        session->layout(),
        m_canvas->cloud(),
        Theme::instance()->isDark(),
        m_hideAddresses->isChecked(),
        m_canvas->flows()};
}

void DiagramCommands::askForFile()
{
    auto *dialog = new QFileDialog(
        m_window, tr("Export the diagram"), QFileInfo(m_canvas->session()->path()).path());
    dialog->setObjectName(u"diagramDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters({u"SVG (*.svg)"_s, u"PNG (*.png)"_s, u"PDF (*.pdf)"_s});
    dialog->setDefaultSuffix(u"svg"_s);
    dialog->selectFile(m_canvas->session()->castle().name);
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(filter.first(3).toLower());
    });
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &file) {
        const auto written = writeDiagram(diagram(), file);
        m_messages->post({u"diagramMessage"_s,
            written ? Message::Kind::Success : Message::Kind::Error,
            written ? tr("The diagram was saved as %1.").arg(file) : written.error().toString(),
            {},
            written.has_value()});
    });
    dialog->open();
}

void DiagramCommands::copyImage()
{
    QGuiApplication::clipboard()->setImage(diagramImage(diagram()));
    m_messages->post({u"diagramMessage"_s,
        Message::Kind::Success,
        tr("The diagram was copied as an image."),
        {},
        true});
}

} // namespace castello
