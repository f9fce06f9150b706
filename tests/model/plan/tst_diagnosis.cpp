// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/diagnosis.h"

#include <QTest>

namespace tst_diagnosis {

using namespace castello;
using namespace Qt::StringLiterals;

class TestDiagnosis : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void namesTheCause_data();
    void namesTheCause();
    void addsNothingToWhatSaysWhatToDo();
    void saysWhenNothingIsKnown();
};

void TestDiagnosis::namesTheCause_data()
{
    QTest::addColumn<StepKind>("kind");
    QTest::addColumn<ErrorCode>("code");
    QTest::addColumn<QString>("detail");
    QTest::addColumn<QString>("cause");
    const auto waited = [](const QString &condition, const QStringList &missing) {
        return withTalosWords(condition, missing);
    };
    // As Proxmox VE 9.2 and QEMU 10 say it.
    QTest::newRow("no virtualisation")
        << StepKind::StartVm << ErrorCode::Unexpected
        << u"KVM virtualisation configured, but not available. Either disable in VM configuration "
           "or enable in BIOS."_s
        << u"virtualisation"_s;
    QTest::newRow("host full")
        << StepKind::StartVm << ErrorCode::Unexpected
        << u"kvm: cannot set up guest memory 'pc.ram': Cannot allocate memory"_s
        << u"free memory"_s;
    QTest::newRow("no DNS")
        << StepKind::EnsureImage << ErrorCode::Unexpected
        << u"wget: unable to resolve host address 'factory.talos.dev'; download "
           "failed: exit code 4"_s
        << u"DNS"_s;
    QTest::newRow("proxy") << StepKind::EnsureImage << ErrorCode::Unexpected
                           << u"download failed: exit code 5"_s << u"certificate"_s;
    // Talos v1.13, MachineStatus.
    QTest::newRow("no time") << StepKind::Bootstrap << ErrorCode::Timeout
                             << waited(u"…"_s, {u"time: not in sync yet"_s, u"services: etcd"_s})
                             << u"clock"_s;
    QTest::newRow("no network") << StepKind::AwaitEtcdMember << ErrorCode::Timeout
                                << waited(u"…"_s, {u"network: waiting for it"_s}) << u"gateway"_s;
    QTest::newRow("no network, thus no time")
        << StepKind::Bootstrap << ErrorCode::Timeout
        << waited(u"…"_s, {u"time: not in sync yet"_s, u"network: no default gateway"_s})
        << u"gateway"_s;
    QTest::newRow("an extension") << StepKind::AwaitReady << ErrorCode::Timeout
                                  << waited(u"…"_s, {u"services: ext-iscsid not running"_s})
                                  << u"system extension"_s;
    QTest::newRow("no etcd") << StepKind::AwaitEtcdMember << ErrorCode::Timeout
                             << waited(u"…"_s, {u"services: etcd not healthy"_s}) << u"etcd"_s;
    QTest::newRow("no images") << StepKind::AwaitReady << ErrorCode::Timeout
                               << waited(u"…"_s, {u"staticPods: kube-apiserver"_s, u"nodeReady"_s})
                               << u"images"_s;
    QTest::newRow("no CNI") << StepKind::AwaitReady << ErrorCode::Timeout
                            << waited(u"…"_s, {u"nodeReady: not ready"_s}) << u"CNI"_s;
    QTest::newRow("no iSCSI") << StepKind::AwaitReady << ErrorCode::Timeout
                              << waited(u"…"_s, {u"ext-iscsid"_s}) << u"iscsi-tools"_s;
    QTest::newRow("no disk") << StepKind::AwaitReady << ErrorCode::Timeout
                             << waited(u"…"_s, {u"u-longhorn"_s}) << u"disk"_s;
    QTest::newRow("not heard") << StepKind::AwaitMaintenance << ErrorCode::Timeout << QString()
                               << u"planned address"_s;
    QTest::newRow("did not come back")
        << StepKind::AwaitTalos << ErrorCode::Timeout << QString() << u"has not responded since"_s;
    QTest::newRow("certificate of an old endpoint")
        << StepKind::AwaitKubernetes << ErrorCode::Timeout
        << u"its certificate (fingerprint %1AB) was made for another name"_s.arg(
               u"0F:"_s.repeated(31))
        << u"a different name"_s;
    QTest::newRow("silent endpoint")
        << StepKind::AwaitKubernetes << ErrorCode::Timeout << QString() << u"endpoint"_s;
    QTest::newRow("budget") << StepKind::CordonAndDrain << ErrorCode::Timeout << QString()
                            << u"PodDisruptionBudget"_s;
    QTest::newRow("Longhorn's budget")
        << StepKind::CordonAndDrain << ErrorCode::Timeout << u"longhorn-system/instance-manager-1"_s
        << u"Longhorn protects a volume"_s;
    QTest::newRow("does not end") << StepKind::ShutDownVm << ErrorCode::Timeout << QString()
                                  << u"does not shut down"_s;
}

void TestDiagnosis::namesTheCause()
{
    QFETCH(const StepKind, kind);
    QFETCH(const ErrorCode, code);
    QFETCH(const QString, detail);
    QFETCH(const QString, cause);
    Step step;
    step.kind = kind;
    const auto diagnosis = diagnose(step, {code, u"given up"_s, detail, {}});
    QVERIFY(diagnosis.has_value());
    QVERIFY2(diagnosis->cause.contains(cause), qPrintable(diagnosis->cause));
    QVERIFY(!diagnosis->remedy.toString().isEmpty());
}

void TestDiagnosis::addsNothingToWhatSaysWhatToDo()
{
    Step step;
    step.kind = StepKind::CreateVm;
    QVERIFY(!diagnose(step, {ErrorCode::PermissionDenied, u"grant VM.Allocate"_s, {}, {}}));
}

void TestDiagnosis::saysWhenNothingIsKnown()
{
    Step step;
    step.kind = StepKind::CreateVm;
    const auto diagnosis = diagnose(step, {ErrorCode::Unexpected, {}, u"something new"_s, {}});
    QVERIFY(diagnosis && diagnosis->cause.contains(u"not known"_s));
}

QTEST_GUILESS_MAIN(TestDiagnosis)

} // namespace tst_diagnosis

#include "tst_diagnosis.moc"
