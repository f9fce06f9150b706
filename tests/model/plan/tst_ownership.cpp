// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/ownership.h"
#include "tests/model/plan/worldbuilder.h"

#include <QTest>

namespace tst_ownership {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestOwnership : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void oursWhenAllThreeAgree();
    void oneThingMissing_data();
    void oneThingMissing();
    void handMadeCloneIsDisputedAndTheOriginalStaysOurs();
    void restoredBackupDisputesBoth();
    void copyWithOnlyTheUuidDisputesBoth();
    void copyThatCannotBeReadDisputesBoth();
    void cloneOfWhatIsGoneIsDisputed();
    void cloneOfOurRunIsUnfinished();
    void cloneThatIsNotSurelyOfOurRunIsDisputed_data();
    void cloneThatIsNotSurelyOfOurRunIsDisputed();
    void copyOfAnUnfinishedCloneDisputesBoth();
    void nameAndVmidAloneMeanNothing();
    void otherCastleIsForeign();
    void otherNameIsReported();
};

namespace {

const Castle kCastle = makeCastle();
const Machine kMachine = machinesOf(kCastle).first();

ObservedVm ours()
{
    return vmFor(kCastle, kMachine);
}

ObservedVm handMadeClone()
{
    ObservedVm clone = ours();
    clone.id = u"900"_s;
    clone.systemUuid = QUuid::createUuid();
    return clone;
}

/// What a clone call of ours leaves: the template's tags, an SMBIOS UUID of Proxmox's choice, our
/// claim with the clone that the journal knows.
ObservedVm bareClone()
{
    ObservedVm clone = ours();
    OwnershipClaim claim = claimFor(kCastle, kMachine, false);
    claim.clone = QUuid(u"9f0c2f56-6a43-4c55-8a52-3d2e6c1b7f10"_s);
    clone.describe(writeOwnershipClaim(claim));
    clone.tags = {u"talos"_s};
    clone.systemUuid = QUuid::createUuid();
    clone.isRunning = false;
    clone.isOwnClone = true;
    return clone;
}

Ownership classify(const QList<ObservedVm> &vms)
{
    return classifyOwnership(kCastleId, kCastle.name, vms);
}

} // namespace

void TestOwnership::oursWhenAllThreeAgree()
{
    const Ownership ownership = classify({ours()});
    QCOMPARE(ownership.ours, (QMap<MachineId, ObservedVm> {{kMachine.id, ours()}}));
    QVERIFY(ownership.unfinished.isEmpty() && ownership.disputed.isEmpty()
        && ownership.foreign.isEmpty());
    QVERIFY(ownership.otherCastleName.isEmpty());
}

void TestOwnership::oneThingMissing_data()
{
    QTest::addColumn<QString>("what");
    QTest::addColumn<QString>("becomes");
    QTest::newRow("the claim") << u"claim"_s << u"disputed"_s;
    QTest::newRow("the tag of a machine that has lived") << u"tag"_s << u"disputed"_s;
    QTest::newRow("the tag of a machine that runs") << u"tag of a running one"_s << u"disputed"_s;
    QTest::newRow("the tag of a machine that somebody tagged otherwise")
        << u"tag, another put on"_s << u"disputed"_s;
    QTest::newRow("the tag before anything was done") << u"tag of a new one"_s << u"unfinished"_s;
    QTest::newRow("the SMBIOS UUID") << u"uuid"_s << u"disputed"_s;
    QTest::newRow("being a VM: it is a template") << u"template"_s << u"disputed"_s;
    QTest::newRow("all of it") << u"everything"_s << u"foreign"_s;
}

void TestOwnership::oneThingMissing()
{
    QFETCH(QString, what);
    ObservedVm vm = ours();
    const QString unconfigured = writeOwnershipClaim(claimFor(kCastle, kMachine, false));
    if (what == "claim"_L1 || what == "everything"_L1) {
        vm.describe(u"a person's own words"_s);
    }
    if (what.startsWith("tag"_L1) || what == "everything"_L1) {
        vm.tags.clear();
    }
    if (what == "tag"_L1) {
        vm.isRunning = false;
    } else if (what == "tag of a running one"_L1) {
        vm.describe(unconfigured);
    } else if (what == "tag, another put on"_L1) {
        vm.describe(unconfigured);
        vm.isRunning = false;
        vm.tags = {u"hands-off"_s};
    } else if (what == "tag of a new one"_L1) {
        vm.describe(unconfigured);
        vm.isRunning = false;
    } else if (what == "uuid"_L1 || what == "everything"_L1) {
        vm.systemUuid.reset();
    } else if (what == "template"_L1) {
        vm.isTemplate = true;
    }
    const Ownership ownership = classify({vm});
    const QString found = !ownership.ours.isEmpty() ? u"ours"_s
        : !ownership.unfinished.isEmpty()           ? u"unfinished"_s
        : !ownership.disputed.isEmpty()             ? u"disputed"_s
                                                    : u"foreign"_s;
    QTEST(found, "becomes");
    QCOMPARE(ownership.ours.size() + ownership.unfinished.size() + ownership.disputed.size()
            + ownership.foreign.size(),
        1);
}

void TestOwnership::handMadeCloneIsDisputedAndTheOriginalStaysOurs()
{
    const Ownership ownership = classify({handMadeClone(), ours()});
    QCOMPARE(ownership.ours.value(kMachine.id).id, ours().id);
    QCOMPARE(ownership.disputed.size(), 1);
    QCOMPARE(ownership.disputed.first().vm.id, u"900"_s);
    QVERIFY(ownership.disputed.first().reason.contains(u"SMBIOS"_s));
}

void TestOwnership::restoredBackupDisputesBoth()
{
    ObservedVm restored = ours();
    restored.id = u"901"_s;
    const Ownership ownership = classify({ours(), restored});
    QVERIFY(ownership.ours.isEmpty());
    QCOMPARE(ownership.disputed.size(), 2);
}

void TestOwnership::copyWithOnlyTheUuidDisputesBoth()
{
    ObservedVm copy = ours();
    copy.id = u"902"_s;
    copy.description.clear();
    copy.tags.clear();
    const Ownership ownership = classify({copy, ours()});
    QVERIFY(ownership.ours.isEmpty() && ownership.foreign.isEmpty());
    QCOMPARE(ownership.disputed.size(), 2);
}

void TestOwnership::copyThatCannotBeReadDisputesBoth()
{
    ObservedVm hidden;
    hidden.id = u"900"_s;
    hidden.name = ours().name;
    hidden.tags = ours().tags;
    hidden.trouble = u"no answer"_s;
    const Ownership ownership = classifyOwnership(kCastleId, kCastle.name, {ours(), hidden});
    QCOMPARE(ownership.disputed.size(), 2);
    QVERIFY(ownership.disputed.last().reason.contains(u"no answer"_s));
    hidden.tags.clear(); // somebody took it off
    QCOMPARE(classifyOwnership(kCastleId, kCastle.name, {ours(), hidden}).ours.size(), 0);
    hidden.tags = {u"castello-01234567"_s}; // the same name in another castle
    QCOMPARE(classifyOwnership(kCastleId, kCastle.name, {ours(), hidden}).ours.size(), 1);
    hidden.tags.clear();
    hidden.name = u"worker-9"_s;
    QCOMPARE(classifyOwnership(kCastleId, kCastle.name, {ours(), hidden}).ours.size(), 1);
}

void TestOwnership::cloneOfWhatIsGoneIsDisputed()
{
    const Ownership ownership = classify({handMadeClone()});
    QVERIFY(ownership.ours.isEmpty());
    QCOMPARE(ownership.disputed.size(), 1);
}

void TestOwnership::cloneOfOurRunIsUnfinished()
{
    const Ownership ownership = classify({bareClone()});
    QCOMPARE(ownership.unfinished.keys(), QList {kMachine.id});
    QVERIFY(ownership.ours.isEmpty() && ownership.disputed.isEmpty());
}

void TestOwnership::cloneThatIsNotSurelyOfOurRunIsDisputed_data()
{
    QTest::addColumn<QString>("what");
    QTest::newRow("our journal does not know it") << u"unknown"_s;
    QTest::newRow("it runs") << u"running"_s;
    QTest::newRow("it was made a template") << u"template"_s;
    QTest::newRow("it was configured") << u"configured"_s;
}

void TestOwnership::cloneThatIsNotSurelyOfOurRunIsDisputed()
{
    QFETCH(const QString, what);
    ObservedVm clone = bareClone();
    clone.isOwnClone = what != "unknown"_L1;
    clone.isRunning = what == "running"_L1;
    clone.isTemplate = what == "template"_L1;
    if (what == "configured"_L1) {
        OwnershipClaim claim = *readOwnershipClaim(clone.description);
        claim.configDigest = QString(64, u'a');
        clone.describe(writeOwnershipClaim(claim));
    }
    const Ownership ownership = classify({clone});
    QVERIFY(ownership.ours.isEmpty() && ownership.unfinished.isEmpty());
    QCOMPARE(ownership.disputed.size(), 1);
    QVERIFY(ownership.disputed.first().reason.contains(u"interrupted"_s));
}

void TestOwnership::copyOfAnUnfinishedCloneDisputesBoth()
{
    ObservedVm copy = bareClone();
    copy.id = u"903"_s;
    copy.systemUuid = QUuid::createUuid();
    copy.isOwnClone = false;
    const Ownership ownership = classify({bareClone(), copy});
    QVERIFY(ownership.ours.isEmpty() && ownership.unfinished.isEmpty());
    QCOMPARE(ownership.disputed.size(), 2);
}

void TestOwnership::nameAndVmidAloneMeanNothing()
{
    ObservedVm stranger;
    stranger.id = kMachine.preferredId;
    stranger.name = kMachine.name;
    stranger.pool = u"tazlab"_s;
    QCOMPARE(classify({stranger}).foreign, QList {stranger});
}

void TestOwnership::otherCastleIsForeign()
{
    Castle other = kCastle;
    other.id = QUuid::createUuidV5(kCastleId, QByteArray("other"));
    const ObservedVm vm = vmFor(other, machinesOf(other).first());
    QCOMPARE(classify({vm}).foreign, QList {vm});
}

void TestOwnership::otherNameIsReported()
{
    Castle renamed = kCastle;
    renamed.name = u"older"_s;
    const Ownership ownership = classify({vmFor(renamed, kMachine)});
    QCOMPARE(ownership.otherCastleName, u"older"_s);
}

QTEST_GUILESS_MAIN(TestOwnership)

} // namespace tst_ownership

#include "tst_ownership.moc"
