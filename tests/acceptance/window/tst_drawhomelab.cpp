// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// The three-host example and the media server, drawn on an empty canvas with the mouse. Only
// names and values are typed.

#include "app/panels/canvas/canvasview.h"
#include "app/window/actionregistry.h"
#include "qml/canvas/models/examples.h"
#include "qml/canvas/models/hittest.h"
#include "qml/diagram/scenebuilder.h"
#include "tests/acceptance/window/windowdriver.h"
#include "tests/qml/diagram/scenefaults.h"
#include "tests/support/files.h"
#include "tests/support/places.h"
#include "tests/support/timeouts.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QProcess>
#include <QQuickItem>
#include <QQuickWidget>
#include <QScrollArea>
#include <QTest>

namespace tst_drawhomelab {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kLong = 240'000; ///< milliseconds

} // namespace

class TestDrawHomeLab : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        m_driver = std::make_unique<WindowDriver>();
        m_driver->window().resize(1600, 1000); // the offscreen platform's screen is small
    }
    void cleanupTestCase() { m_driver.reset(); }

    void drawsHostsAndNetworks()
    {
        m_driver->window().showWelcome();
        m_driver->click(u"newButton"_s);
        QTRY_VERIFY(canvas()->isEmpty());
        for (int number = 1; number <= 3; ++number) {
            drop(u"host"_s, 0.99, 0.6);
            rename(u"providers.home.hosts.pve"_s, u"pve%1"_s.arg(number));
        }
        drop(u"network"_s, 0.5, 0.9);
        drop(u"network"_s, 0.5, 0.98);
        rename(u"networks.lan2"_s, u"storage"_s);
        fill(u"field.vlan"_s, u"20"_s);
        QCOMPARE(castle().networks.value(u"storage"_s).vlan, 20);
    }

    void drawsMachines()
    {
        drop(u"controlPlanes"_s);
        rename(u"groups.controlplane"_s, u"cp"_s);
        drop(u"workers"_s);
        for (int more = 0; more < 2; ++more) {
            fit();
            m_driver->clickOnCanvas(u"more.worker"_s);
        }
        connectItems(u"groups.worker.machines.worker-1"_s, u"networks.storage"_s);
        QCOMPARE(machinesOf(castle()).size(), 8);
    }

    void drawsServicesAndTheirLines()
    {
        for (const char *tile : {"longhorn",
                 "ingress",
                 "certificates",
                 "flux",
                 "repository",
                 "monitoring",
                 "backups"}) {
            drop(QString::fromLatin1(tile));
        }
        for (const QString &name : {u"blog"_s, u"wiki"_s}) {
            drop(u"app"_s);
            rename(u"apps.app"_s, name);
        }
        for (const QString &path : {u"apps.blog"_s, u"apps.wiki"_s, u"components.monitoring"_s}) {
            connectItems(u"components.traefik"_s, path);
            fill(u"linkHost"_s, keyOf(path) + u".example.org"_s);
        }
        connectItems(u"apps.wiki"_s, u"components.longhorn"_s);
        fill(u"linkMountPath"_s, u"/storage"_s);
        m_driver->click(u"problemCount"_s);
        QTRY_VERIFY(m_driver->see(u"problemsFixAll"_s));
        m_driver->click(u"problemsFixAll"_s);
        QTRY_COMPARE(m_driver->errorCount(), 0);
    }

    void isTheExample()
    {
        fit();
        const Castle example
            = CastleDocument::fromText(contentOf(exampleFile(kFirstExample))).castle().value();
        const Scene wanted = buildScene({example, {}, LiveState(), {}});
        QCOMPARE(linesOf(canvas()->scene()), linesOf(wanted));
        QCOMPARE(canvas()->scene().items.size(), wanted.items.size());
        for (const CanvasItem &item : wanted.items) {
            QVERIFY2(canvas()->items()->find(item.key), qPrintable(item.key));
            QCOMPARE(canvas()->items()->find(item.key)->container, item.container);
        }
        QCOMPARE(firstFault(canvas()->scene()), QString());
    }

    void deploysInTheLab()
    {
        m_driver->click(u"deployButton"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_driver->see(u"consentGo"_s), kLong);
        m_driver->click(u"consentGo"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_driver->hasEnded(RunReport::Kind::Deployed), kLong);
        QTRY_COMPARE_WITH_TIMEOUT(m_driver->machinesIn(ItemState::Running), 8, kLong);
        fit();
        QCOMPARE(canvas()->pendingSummary(), QString());
    }

    void marksAnEditAtOnce()
    {
        m_driver->clickOnCanvas(u"more.worker"_s);
        fit();
        QCOMPARE(canvas()->pendingSummary(), u"+ worker-6"_s);
        QCOMPARE(canvas()->items()->find(u"groups.worker.machines.worker-6"_s)->state,
            ItemState::Planned);
        QVERIFY(m_driver->seeOnCanvas(u"pendingEdits"_s));
    }

    void exportsTheSameFromTheWindowAndTheCommandLine()
    {
        m_driver->window().actionRegistry()->action(u"diagram.copy"_s)->trigger();
        const QImage copied = QGuiApplication::clipboard()->image();
        const QTemporaryDir folder;
        QVERIFY(
            m_driver->window().workspace()->session.saveAs(folder.filePath(u"a.castle.yaml"_s)));
        const auto exported = [&folder](const QString &name) {
            QProcess castello;
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert(u"QT_QPA_PLATFORM"_s, u"xcb"_s); // and there is no display
            environment.remove(u"DISPLAY"_s);
            castello.setProcessEnvironment(environment);
            castello.start(QCoreApplication::applicationDirPath() + "/castello"_L1,
                {u"diagram"_s,
                    folder.filePath(u"a.castle.yaml"_s),
                    u"--out"_s,
                    folder.filePath(name)});
            return castello.waitForFinished(kLong) && castello.exitCode() == 0
                ? contentOf(folder.filePath(name))
                : QByteArray();
        };
        QCOMPARE(QImage::fromData(exported(u"a.png"_s)).height(), copied.height());
        const QByteArray svg = exported(u"a.svg"_s);
        QVERIFY(svg.contains(">worker-6</text>"));
        QCOMPARE(exported(u"b.svg"_s), svg);
    }

    void migratesADraggedMachineAfterTheReview()
    {
        const Machine machine = machinesOf(castle()).at(3);
        const LiveState &live = m_driver->window().workspace()->live;
        const auto confirmAndExpect = [&](const QString &host) {
            QTRY_VERIFY_WITH_TIMEOUT(m_driver->see(u"consentGo"_s), kLong);
            QVERIFY(live.vmOf(machine.id)->host.host != host);
            m_driver->click(u"consentGo"_s);
            QTRY_VERIFY_WITH_TIMEOUT(live.vmOf(machine.id)->host.host == host
                    && !m_driver->window().workspace()->run.isBusy(),
                kLong);
            fit();
            QCOMPARE(canvas()->pendingSummary(), QString());
        };
        fit();
        m_driver->drag(m_driver->canvas(),
            inView(item(machinePath(machine)).area.center()),
            m_driver->canvas(),
            inView(item(u"providers.home.hosts.pve3"_s).area.topLeft() + QPointF(40, 14)));
        fit();
        QCOMPARE(canvas()->pendingSummary(), u"~ worker-1 pve1 → pve3   + worker-6"_s);
        QCOMPARE(item(machinePath(machine)).container, u"providers.home.hosts.pve3"_s);
        m_driver->click(u"deployButton"_s);
        confirmAndExpect(u"pve3"_s);

        m_driver->window().actionRegistry()->action(u"cluster.migrate"_s)->trigger();
        QTRY_VERIFY(m_driver->see(u"migrationHost"_s));
        QTest::keyClicks(m_driver->see(u"migrationHost"_s), u"pve2"_s);
        m_driver->click(u"formAccept"_s);
        confirmAndExpect(u"pve2"_s);
    }

    void drawsTheMediaServer()
    {
        m_driver.reset();
        initTestCase();
        m_driver->window().showWelcome();
        m_driver->click(u"newButton"_s);
        QTRY_VERIFY(canvas()->isEmpty());
        for (const char *tile :
            {"host", "network", "controlPlanes", "tailscale", "flux", "intelGpuWorker"}) {
            drop(QString::fromLatin1(tile));
        }
        fill(u"field.newDisk"_s, u"library"_s);
        fill(u"field.dataDisks.library.storage"_s, u"tank"_s);
        QTest::keyClick(m_driver->see(u"field.dataDisks.library.format"_s), Qt::Key_Down);
        QTest::keyClick(m_driver->see(u"field.dataDisks.library.format"_s), Qt::Key_Return);
        fill(u"field.dataDisks.library"_s, u"2048"_s);

        const Castle example
            = CastleDocument::fromText(contentOf(exampleFile(u"media"_s))).castle().value();
        QCOMPARE(castle().cluster.extensions, example.cluster.extensions);
        QVERIFY(castle().cluster.patches == example.cluster.patches);
        const Group &drawn = castle().groups.last();
        const Group &wanted = example.groups.last();
        QCOMPARE(drawn.pciDevices + drawn.extensions + drawn.kernelModules,
            wanted.pciDevices + wanted.extensions + wanted.kernelModules);
        QVERIFY(drawn.dataDisks == wanted.dataDisks);
        QVERIFY(drawn.diskOptions == wanted.diskOptions);
    }

    void choosesExtensionsFromAList()
    {
        QVERIFY(canvas()->session()->change(
            {{}, {{u"sources.imageFactory"_s, u"https://127.0.0.1:1"_s}}}));
        QTest::keyClick(m_driver->see(u"field.extensions"_s), Qt::Key_Down, Qt::AltModifier);
        QTRY_VERIFY(m_driver->textOf(u"extensionSource"_s).contains(u"did not respond"));
        QTest::keyClicks(m_driver->see(u"extensionSearch"_s), u"zfs"_s);
        QTest::keyClick(m_driver->see(u"extensionList"_s), Qt::Key_Home);
        QTest::keyClick(m_driver->see(u"extensionList"_s), Qt::Key_Space);
        const QModelIndex description
            = qobject_cast<QAbstractItemView *>(m_driver->see(u"extensionList"_s))
                  ->model()
                  ->index(0, 1);
        QCOMPARE(description.data(Qt::ToolTipRole), description.data());
        m_driver->click(u"formAccept"_s);
        QCOMPARE(castle().groups.last().extensions,
            (QStringList {u"siderolabs/i915"_s, u"siderolabs/zfs"_s}));
    }

private:
    [[nodiscard]] CanvasViewModel *canvas() const
    {
        return m_driver->window().findChild<CanvasView *>()->viewModel();
    }
    [[nodiscard]] const Castle &castle() const { return canvas()->session()->castle(); }
    [[nodiscard]] QPoint inView(const QPointF &scene) const
    {
        return canvas()->viewport()->toView(scene).toPoint();
    }
    [[nodiscard]] CanvasItem item(const QString &key) const
    {
        return canvas()->scene().items.value(canvas()->scene().indexOf(key));
    }

    void fit()
    {
        canvas()->catchUp();
        m_driver->clickOnCanvas(u"zoomToFit"_s);
    }

    /// By default beside the diagram, where it takes its automatic place.
    void drop(const QString &tile, double x = 0.005, double y = 0.6)
    {
        fit();
        QWidget *from = m_driver->see(u"paletteTile."_s + tile);
        m_driver->see(u"palettePanel"_s)->findChild<QScrollArea *>()->ensureWidgetVisible(from);
        m_driver->dragFromPalette(tile, m_driver->canvasPoint(x, y));
    }

    void fill(const QString &field, const QString &text)
    {
        QTRY_VERIFY2(m_driver->see(field), qPrintable(field));
        QWidget *input = m_driver->see(field);
        QTest::keySequence(input, QKeySequence::SelectAll);
        QTest::keyClicks(input, text + u'\r');
    }

    void rename(const QString &key, const QString &name)
    {
        fit();
        const QPoint title = inView(item(key).area.topLeft() + QPointF(16, 14));
        QTest::mouseClick(m_driver->canvas(), Qt::LeftButton, {}, title);
        QTest::mouseDClick(m_driver->canvas(), Qt::LeftButton, {}, title);
        QTest::mouseRelease(m_driver->canvas(), Qt::LeftButton, {}, title);
        fill(u"nameEditor"_s, name);
    }

    void connectItems(const QString &from, const QString &to)
    {
        fit();
        m_driver->drag(m_driver->canvas(),
            inView(connectorsOf(item(from)).last()),
            m_driver->canvas(),
            inView(item(to).area.center()));
    }

    std::unique_ptr<WindowDriver> m_driver;
};

QTEST_MAIN(TestDrawHomeLab)

} // namespace tst_drawhomelab

#include "tst_drawhomelab.moc"
