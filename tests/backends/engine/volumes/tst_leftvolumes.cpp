// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// The volumes of applications that are renamed or removed.

#include "backends/engine/operations/takeback.h"
#include "backends/engine/workflow/impactbasis.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_leftvolumes {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct WikiStage : DataStage
{
    static Castle withWiki()
    {
        Castle castle = dataCastle();
        castle.apps[u"wiki"_s] = App {u"wiki:1"_s, {}};
        castle.apps[u"wiki"_s].volumes[u"data"_s] = {Mebibytes::fromGibibytes(1), u"/data"_s};
        return castle;
    }

    WikiStage()
        : DataStage(1, withWiki())
    { }

    void rename() { castle.apps.insert(u"docs"_s, castle.apps.take(u"wiki"_s)); }

    QString dataLoss()
    {
        const PlannedWorld planned = plan(Plan::Purpose::Deploy).value().value();
        return impactOf(planned.plan, impactBasisOf(planned)).at(1).toString();
    }

    /// Longhorn's name of the volume that the PVC's pods write to.
    QString volumeOf(const QString &claim)
    {
        pass(1min);
        const auto volumes = living()->volumes.all();
        for (const auto &[name, data] : volumes.asKeyValueRange()) {
            if (data.claim == claim && !data.writers.isEmpty()) {
                return name;
            }
        }
        return {};
    }

    QStringList leftBehind()
    {
        pass(1min);
        QStringList names;
        std::ranges::transform(wait(listVolumes(open(), {})).value().leftBehind,
            std::back_inserter(names),
            &LivingVolume::name);
        return names;
    }
};

} // namespace

class TestLeftVolumes : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aRenameStopsLikeADataLoss()
    {
        WikiStage stage;
        stage.rename();
        CASTELLO_SAYS(stage.dataLoss(), u"wiki/data");
        CASTELLO_SAYS(notesOf(planOf(stage)), u"start empty: docs/data");
        CASTELLO_SAYS(deployFailure(stage), u"--allow-data-loss");
        QCOMPARE(stage.answering(u"wiki"_s), 1);
    }

    void aRenamedApplicationGetsItsDataBack()
    {
        WikiStage stage;
        const QString old = stage.volumeOf(u"wiki/data"_s);
        QVERIFY(!old.isEmpty());
        stage.rename();
        stage.allowsDataLoss = true;
        QCOMPARE(deployFailure(stage), QString());
        const QString empty = stage.volumeOf(u"docs/data"_s);
        QCOMPARE(stage.leftBehind(), QStringList {u"wiki/data"_s});

        QCOMPARE(stage.operate({.kind = Operation::Kind::AttachVolume,
                     .target = u"wiki/data"_s,
                     .claim = u"docs/data"_s}),
            QString());
        QCOMPARE(stage.volumeOf(u"docs/data"_s), old);
        QCOMPARE(stage.leftBehind(), QStringList {empty});

        QCOMPARE(stage.operate({Operation::Kind::DeleteVolume, empty}), QString());
        QCOMPARE(stage.leftBehind(), {});
        QCOMPARE(stage.volumeOf(u"docs/data"_s), old);
        QVERIFY(!planOf(stage).hasChanges());
    }

    void aRemovalNamesTheVolume()
    {
        WikiStage stage;
        const Operation deletion {Operation::Kind::DeleteVolume, u"wiki/data"_s};
        stage.castle.apps.remove(u"wiki"_s);
        CASTELLO_SAYS(stage.operate(deletion), u"is in use"); // the removal is not deployed yet
        CASTELLO_SAYS(stage.dataLoss(), u"wiki/data");
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.leftBehind(), QStringList {u"wiki/data"_s});

        stage.castle.isProtected = true;
        CASTELLO_SAYS(stage.operate(deletion), u"is protected");
        stage.castle.isProtected = false;
        QCOMPARE(stage.operate(deletion), QString());
        QCOMPARE(stage.leftBehind(), {});
        QCOMPARE(stage.answering(u"shop"_s), 1);
    }

    void refusesAVolumeThatIsTooSmall()
    {
        WikiStage stage;
        stage.rename();
        stage.castle.apps[u"docs"_s].volumes[u"data"_s].size = Mebibytes::fromGibibytes(2);
        stage.allowsDataLoss = true;
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(1min);
        CASTELLO_SAYS(stage.operate({.kind = Operation::Kind::AttachVolume,
                          .target = u"wiki/data"_s,
                          .claim = u"docs/data"_s}),
            u"request at most 1GiB");
    }
};

QTEST_GUILESS_MAIN(TestLeftVolumes)

} // namespace tst_leftvolumes

#include "tst_leftvolumes.moc"
