// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/acceptance/window/windowdriver.h"
#include "tests/support/panels.h"

#include <QApplication>
#include <QFrame>
#include <QTest>
#include <QWidget>

#include <functional>

namespace castello::test {

/// A WindowDriver whose steps wait for their widget. After a failed step, the others do nothing.
class WindowUser : public WindowDriver
{
public:
    static constexpr int kPatience = 300'000;

    bool usesKeyboard = false; ///< reaches buttons and fields with Tab, instead of the mouse

    WindowUser() { window().resize(1366, 768); }

    /// Fails at once if the window shows an error message.
    void waitUntil(const QString &what, const std::function<bool()> &condition)
    {
        const auto showsError = [this] {
            return std::ranges::any_of(window().findChildren<QFrame *>(), [](const QFrame *frame) {
                return frame->isVisible() && frame->property("kind").toString() == u"error";
            });
        };
        if (!QTest::currentTestFailed()) {
            (void)QTest::qWaitFor([&] { return condition() || showsError(); }, kPatience);
            if (!condition()) {
                qWarning() << labelsIn(&window());
                QFAIL(qPrintable(what));
            }
        }
    }

    void waitForText(const QString &name, const QString &words)
    {
        waitUntil(name + u' ' + words,
            [&] { return (textOf(name) + labelsIn(see(name))).contains(words); });
    }

    void press(const QString &name)
    {
        if (reach(name)) {
            usesKeyboard ? key(Qt::Key_Space) : click(name);
        }
    }

    void fill(const QString &name, const QString &text)
    {
        if (reach(name)) {
            if (!usesKeyboard) {
                click(name);
            }
            QTest::keyClick(see(name), Qt::Key_A, Qt::ControlModifier);
            QTest::keyClicks(see(name), text);
        }
    }

    /// Answers the open file dialog.
    void choosePath(const QString &path)
    {
        const QString field = QStringLiteral("fileNameEdit");
        fill(field, path);
        if (!QTest::currentTestFailed()) {
            QTest::keyClick(see(field), Qt::Key_Return);
        }
    }

    /// Runs the first command that Ctrl+K finds.
    void command(const QString &words)
    {
        if (reach(QStringLiteral("commandsLink"))) {
            key(Qt::Key_K, Qt::ControlModifier);
            waitUntil(words, [this] { return focus()->window() != &window(); });
            type(words);
            QTest::keyPress(focus(), Qt::Key_Return);
        }
    }

private:
    bool reach(const QString &name)
    {
        waitUntil(name, [&] { return see(name) != nullptr && see(name)->isEnabled(); });

        if (QTest::currentTestFailed()) {
            return false;
        }
        QWidget *top = see(name)->window();
        top->activateWindow(); // as a window manager does
        waitUntil(name, [top] { return QApplication::activeWindow() == top; });
        if (usesKeyboard) {
            tabTo(name);
        }
        return !QTest::currentTestFailed();
    }
};

} // namespace castello::test
