// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/workbench.h"
#include "qml/canvas/models/examples.h"
#include "tests/support/panels.h"
#include "tests/support/windowstage.h"

namespace castello::test {

/// A base for tests of a window in which the first example is open as a saved castle.
class ExampleWindow
{
protected:
    void openExample()
    {
        m_stage.emplace();
        QVERIFY(!m_stage->open(contentOf(exampleFile(kFirstExample))).isEmpty());
        QVERIFY(QTest::qWaitForWindowActive(m_stage->window.get()));
        QVERIFY(waitForPanels(m_stage->window.get()));
    }

    template <class T = QWidget>
    [[nodiscard]] T *find(const char *name) const
    {
        return m_stage->window->findChild<T *>(QLatin1StringView(name));
    }
    [[nodiscard]] Workspace &workspace() const { return *m_stage->window->workspace(); }
    [[nodiscard]] Workbench *workbench() const { return find<Workbench>("workbench"); }
    void set(const QString &path, const QString &value)
    {
        QVERIFY(workspace().session.change({path, {{path, value}}}));
    }
    /// In the coordinates of the window.
    [[nodiscard]] QRect areaOf(const QWidget *widget) const
    {
        return {widget->mapTo(m_stage->window.get(), QPoint()), widget->size()};
    }

    std::optional<WindowStage> m_stage;
};

} // namespace castello::test
