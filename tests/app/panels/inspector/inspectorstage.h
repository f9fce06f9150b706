// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/inspector/inspectorpanel.h"
#include "app/workspace.h"
#include "tests/support/sample.h"

#include <QTest>

namespace castello::test {

/// The inspector, with the sample castle open.
struct InspectorStage
{
    void openPanel()
    {
        m_workspace = std::make_unique<Workspace>();
        session().start(sampleCastleText());
        m_panel = std::make_unique<InspectorPanel>(m_workspace.get());
        m_panel->resize(300, 700);
        m_panel->show();
        QVERIFY(QTest::qWaitForWindowActive(m_panel.get()));
    }

    template <class T = QWidget>
    [[nodiscard]] T *find(const QString &name) const
    {
        for (T *widget : m_panel->findChildren<T *>(name)) {
            if (widget->isVisibleTo(m_panel.get())) {
                return widget;
            }
        }
        return nullptr;
    }
    [[nodiscard]] DocumentSession &session() const { return m_workspace->session; }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<InspectorPanel> m_panel;
};

} // namespace castello::test
