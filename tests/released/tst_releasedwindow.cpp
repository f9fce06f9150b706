// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/enginejobs.h"
#include "app/window/files/autosave.h"
#include "app/window/mainwindow.h"
#include "app/window/settings/settings.h"
#include "qml/workspace/canvaslayout.h"
#include "tests/support/files.h"
#include "tests/support/panels.h"
#include "tests/support/places.h"
#include "tests/support/platform.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_releasedwindow {

using namespace castello;
using namespace Qt::StringLiterals;

/// What the window of a released version kept on a computer is there in every later one.
class TestReleasedWindow : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void settingsAreKept();
    void theWindowLooksAsItDid();
    void itemsLieWhereTheyLay();
    void unsavedWorkIsFound();

private:
    QTemporaryDir m_home;
};

namespace {

QString released(const QString &name)
{
    return test::sourcePath(u"tests/data/released/f583555/window/"_s + name);
}

} // namespace

void TestReleasedWindow::initTestCase()
{
    test::useCastelloHome(m_home.path());
    QVERIFY(QDir(m_home.path()).mkpath(u"config"_s));
    QVERIFY(QFile::copy(released(u"window.ini"_s), m_home.filePath(u"config/window.ini"_s)));
}

void TestReleasedWindow::settingsAreKept()
{
    Settings settings;
    QCOMPARE(settings.preferences(),
        (Preferences {u"it"_s, Theme::Scheme::Dark, u"file:/home/anna/castello.age"_s, 60, 10}));
    QCOMPARE(settings.recentFiles(),
        (QStringList {u"/home/anna/home.castle.yaml"_s, u"/home/anna/old.castle.yaml"_s}));
    QCOMPARE(settings.lastCastle().file, u"/home/anna/home.castle.yaml"_s);
    QCOMPARE(settings.lastCastle().place, Place::Providers);
    QCOMPARE(settings.sampleId(), QUuid(u"80a9918d-bf5c-43ff-9313-1ee1ad077312"_s));
    QCOMPARE(settings.shortcuts().value(u"run.deploy"_s), QKeySequence(u"Ctrl+Alt+D"_s));
    QVERIFY(!settings.isFirstStart());
}

void TestReleasedWindow::theWindowLooksAsItDid()
{
    const QString castle = m_home.filePath(u"home.castle.yaml"_s);
    QVERIFY(QFile::copy(released(u"../castle/home.castle.yaml"_s), castle));
    MainWindow window;
    window.show();
    window.begin(castle);
    QVERIFY(test::waitForPanels(&window));
    QCOMPARE(window.actionRegistry()->action(u"run.deploy"_s)->shortcut(),
        QKeySequence(u"Ctrl+Alt+D"_s));
    const auto *closed = window.findChild<QWidget *>(u"palette"_s);
    const auto *open = window.findChild<QWidget *>(u"inspector"_s);
    QVERIFY(closed && closed->isHidden());
    QVERIFY(open && !open->isHidden());
}

void TestReleasedWindow::itemsLieWhereTheyLay()
{
    const auto layout = readLayout(released(u"home.castle.layout.json"_s));
    QVERIFY(layout.has_value());
    QCOMPARE(layout->formerPositions,
        (QHash<QString, QPointF> {{u"providers.home.hosts.pve"_s, {120, 80.5}},
            {u"networks.lan"_s, {-40, 300}},
            {u"groups.worker"_s, {420, 96}}}));
}

void TestReleasedWindow::unsavedWorkIsFound()
{
    const QTemporaryDir folder; // locks are made beside it
    QVERIFY(QFile::copy(released(u"recovery.json"_s), folder.filePath(u"recovery.json"_s)));
    const QList<Recovery> found = Autosave::findRecoveries(folder.path());
    QCOMPARE(found.size(), 1);
    QCOMPARE(found.first().castleFile, u"/home/anna/home.castle.yaml"_s);
    const QByteArray saved = test::contentOf(released(u"../castle/home.castle.yaml"_s));
    QCOMPARE(found.first().text,
        saved.sliced(saved.indexOf("apiVersion")).replace("count: 4", "count: 5"));
}

QTEST_MAIN(TestReleasedWindow)

} // namespace tst_releasedwindow

#include "tst_releasedwindow.moc"
