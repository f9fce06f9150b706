// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// castello-animation FOLDER: draws a cluster with the mouse, deploys it in the simulated lab, and
// saves the frames of README's animation in FOLDER. Run by ./dev screenshots.
#include "app/startup.h"
#include "app/window/mainwindow.h"
#include "app/workspace.h"
#include "tests/acceptance/window/windowuser.h"
#include "tests/app/window/windowpicture.h"

#include <QApplication>
#include <QFontDatabase>
#include <QScrollArea>
#include <QTest>

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

class Recording
{
public:
    explicit Recording(QString folder)
        : m_folder(std::move(folder))
    { }

    bool run()
    {
        m_user.window().resize(1280, 800);
        m_user.window().showWelcome();
        m_user.press(u"newButton"_s);
        saveFrame();
        for (const QString &tile : u"host host host network controlPlanes workers longhorn flux "
                                   u"repository ingress certificates blog"_s.split(u' ')) {
            drop(tile);
        }
        m_user.press(u"problemCount"_s);
        saveFrame();
        m_user.press(u"problemsFixAll"_s);
        saveFrame();
        if (m_user.errorCount() > 0) {
            return false;
        }
        m_user.press(u"deployButton"_s);
        m_user.waitUntil(u"the review"_s, [this] { return m_user.see(u"consentGo"_s); });
        for (int repeat = 0; repeat < 3; ++repeat) {
            saveFrame();
        }
        m_user.press(u"consentGo"_s);
        m_user.waitUntil(u"the run"_s, [this] { return isRunning(); });
        while (isRunning()) {
            saveFrame();
        }
        saveFrame();
        return m_isSaved && m_user.hasEnded(RunReport::Kind::Deployed);
    }

private:
    [[nodiscard]] bool isRunning() { return m_user.window().workspace()->live.isRunning(); }

    void drop(const QString &tile)
    {
        QWidget *from = m_user.see(u"paletteTile."_s + tile);
        m_user.see(u"palettePanel"_s)->findChild<QScrollArea *>()->ensureWidgetVisible(from);
        m_user.dragFromPalette(tile, m_user.canvasPoint(tile == u"host" ? 0.99 : 0.005, 0.6));
        m_user.clickOnCanvas(u"zoomToFit"_s);
        saveFrame();
    }

    void saveFrame()
    {
        QTest::qWait(kFrameInterval);
        m_isSaved &= grabWithDialog(m_user.window())
                         .save(u"%1/frame-%2.png"_s.arg(m_folder).arg(m_count++, 3, 10, '0'_L1));
    }

    static constexpr std::chrono::milliseconds kFrameInterval {800};

    WindowUser m_user;
    QString m_folder;
    int m_count = 0;
    bool m_isSaved = true;
};

} // namespace

int main(int argc, char *argv[])
{
    QApplication application(argc, argv);
    prepareApplication(application, u"en"_s);
    QFontDatabase::families(); // reads the font configuration before WindowDriver moves the home
    return argc == 2 && Recording(QCoreApplication::arguments().at(1)).run() ? 0 : 1;
}
