// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/consentdialog.h"
#include "app/widgets/style/appstyle.h"
#include "model/plan/plandraft.h"
#include "tests/support/says.h"

#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScreen>
#include <QSignalSpy>
#include <QTest>

namespace tst_consentdialog {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

Plan planWith(Plan::Purpose purpose, Action action)
{
    Plan plan;
    plan.purpose = purpose;
    plan.castleName = u"tazlab"_s;
    plan.machines = {{u"worker-1"_s, {}, action, {}, {u"disk of 100GiB"_s}, {}}};
    plan.steps = {Step()};
    return plan;
}

} // namespace

class TestConsentDialog : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void deployIsAYesAway();
    void destroyWantsTheName();
    void inTheLabNothingIsTyped();
    void everyLossCanBeRead();
    void tellsWhatBecomesOfEachVolume();
    void manyLossesLeaveTheButtonsInSight();
    void replacingWantsTheNameToo();
    void worksByKeyboard();
    void cancelIsTheDefault();
    void enterPressesTheButtonThatHasTheKeyboard();
    void aLossOfDataMustBeAccepted();
    void labelsShowMarkupAsText();
};

void TestConsentDialog::deployIsAYesAway()
{
    ConsentDialog dialog(planWith(Plan::Purpose::Deploy, Action::Create), Castle(), Place::Lab, 20);
    QSignalSpy accepted(&dialog, &QDialog::accepted);
    dialog.open();
    QVERIFY(dialog.findChild<QLineEdit *>(u"consentName"_s) == nullptr);
    const QString place = dialog.findChild<QLabel *>(u"consentPlace"_s)->text();
    QVERIFY(place.contains(u"the lab"_s));
    QVERIFY2(
        place.contains(u"real hardware"_s), qPrintable(place)); // how long here, how long there
    auto *go = dialog.findChild<QPushButton *>(u"consentGo"_s);
    QVERIFY(go->isEnabled());
    QTest::mouseClick(go, Qt::LeftButton);
    QCOMPARE(accepted.size(), 1);
}

void TestConsentDialog::destroyWantsTheName()
{
    ConsentDialog dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), Castle(), Place::Providers, 1);
    dialog.open();
    auto *go = dialog.findChild<QPushButton *>(u"consentGo"_s);
    auto *name = dialog.findChild<QLineEdit *>(u"consentName"_s);
    auto *losses = dialog.findChild<QListWidget *>(u"consentLosses"_s);
    QCOMPARE(losses->count(), 1);
    QVERIFY(losses->item(0)->text().contains(u"disk of 100GiB"_s));
    QVERIFY(!go->isEnabled());
    for (const QString &wrong : {u"tazla"_s, u"Tazlab"_s, u"tazlab "_s}) {
        name->setText(wrong);
        QVERIFY(!go->isEnabled());
    }
    name->setText(u"tazlab"_s);
    QVERIFY(go->isEnabled());
}

void TestConsentDialog::inTheLabNothingIsTyped()
{
    const ConsentDialog dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), Castle(), Place::Lab, 20);
    QVERIFY(dialog.findChild<QPushButton *>(u"consentGo"_s)->isEnabled());
    QVERIFY(dialog.findChild<QLabel *>(u"consentPlace"_s)->text().contains(u"Git are simulated"));
    QVERIFY(dialog.findChild<QLabel *>(u"consentSum"_s)
            ->text()
            .contains(u"Data: the disks of 1 machine"));
}

void TestConsentDialog::everyLossCanBeRead()
{
    Plan plan = planWith(Plan::Purpose::Destroy, Action::Delete);
    plan.machines.first().losses
        = {u"disk of 100GiB"_s, u"data disk of 500GiB"_s, u"cloud-init volume"_s, u"pool member"_s};
    plan.machines.append(plan.machines.first());
    plan.machines.append(plan.machines.first());
    ConsentDialog dialog(plan, Castle(), Place::Lab, 20);
    dialog.open();
    QVERIFY(QTest::qWaitForWindowExposed(&dialog));
    const auto *losses = dialog.findChild<QListWidget *>(u"consentLosses"_s);
    const QRect last = losses->visualItemRect(losses->item(losses->count() - 1));
    QVERIFY2(losses->viewport()->rect().contains(last),
        qPrintable(u"%1 of %2"_s.arg(last.bottom()).arg(losses->viewport()->height())));
}

void TestConsentDialog::tellsWhatBecomesOfEachVolume()
{
    Plan plan = planWith(Plan::Purpose::Destroy, Action::Delete);
    plan.steps.append(makeStep(StepKind::BackUpVolumes, plan.castleName));
    plan.volumes
        = QList<VolumeChange>(40, {u"shop/data"_s, qint64(2) << 30, VolumeChange::Fate::BackedUp});
    ConsentDialog dialog(plan, Castle(), Place::Providers, 1);
    QVERIFY(dialog.sizeHint().height() <= dialog.screen()->availableGeometry().height());
    const auto *volumes = dialog.findChild<QListWidget *>(u"consentVolumes"_s);
    CASTELLO_SAYS(volumes->item(39)->text(), u"shop/data: 2GiB, is backed up");

    auto *waiver = dialog.findChild<QCheckBox *>(u"consentWithoutData"_s);
    waiver->click();
    CASTELLO_SAYS(volumes->item(39)->text(), u"is lost");
    QVERIFY(dialog.plan().steps.last().kind == StepKind::ListVolumes);
    waiver->click();
    QVERIFY(dialog.plan() == plan);
}

void TestConsentDialog::manyLossesLeaveTheButtonsInSight()
{
    Plan plan = planWith(Plan::Purpose::Destroy, Action::Delete);
    plan.machines.first().losses = QList<QString>(12, u"data disk of 500GiB"_s);
    plan.machines = QList<MachineChange>(8, plan.machines.first());
    ConsentDialog dialog(plan, Castle(), Place::Lab, 20);
    QVERIFY(dialog.sizeHint().height() <= dialog.screen()->availableGeometry().height());
}

void TestConsentDialog::replacingWantsTheNameToo()
{
    ConsentDialog dialog(
        planWith(Plan::Purpose::Deploy, Action::Replace), Castle(), Place::Providers, 1);
    QVERIFY(dialog.findChild<QLineEdit *>(u"consentName"_s) != nullptr);
    QVERIFY(!dialog.findChild<QPushButton *>(u"consentGo"_s)->isEnabled());
}

void TestConsentDialog::worksByKeyboard()
{
    ConsentDialog dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), Castle(), Place::Providers, 1);
    QSignalSpy accepted(&dialog, &QDialog::accepted);
    dialog.open();
    QVERIFY(QTest::qWaitForWindowActive(&dialog));
    auto *name = dialog.findChild<QLineEdit *>(u"consentName"_s);
    name->setFocus();
    QTest::keyClicks(name, u"tazlab"_s);
    dialog.findChild<QPushButton *>(u"consentGo"_s)->setFocus();
    QTest::keyClick(dialog.findChild<QPushButton *>(u"consentGo"_s), Qt::Key_Space);
    QCOMPARE(accepted.size(), 1);
}

void TestConsentDialog::cancelIsTheDefault()
{
    ConsentDialog dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), Castle(), Place::Providers, 1);
    QSignalSpy accepted(&dialog, &QDialog::accepted);
    QSignalSpy rejected(&dialog, &QDialog::rejected);
    dialog.open();
    auto *name = dialog.findChild<QLineEdit *>(u"consentName"_s);
    name->setText(u"tazlab"_s);
    QTest::keyClick(name, Qt::Key_Return);
    QCOMPARE(accepted.size(), 0);
    QCOMPARE(rejected.size(), 1);
}

void TestConsentDialog::enterPressesTheButtonThatHasTheKeyboard()
{
    ConsentDialog dialog(planWith(Plan::Purpose::Deploy, Action::Create), Castle(), Place::Lab, 20);
    const QSignalSpy accepted(&dialog, &QDialog::accepted);
    dialog.open();
    QVERIFY(QTest::qWaitForWindowActive(&dialog));
    auto *go = dialog.findChild<QPushButton *>(u"consentGo"_s);
    QVERIFY(!go->hasFocus());
    go->setFocus();
    QTest::keyClick(go, Qt::Key_Return);
    QCOMPARE(accepted.size(), 1);
}

void TestConsentDialog::aLossOfDataMustBeAccepted()
{
    Plan plan = planWith(Plan::Purpose::Deploy, Action::Replace);
    plan.volumes = {{u"shop/data"_s, qint64(1) << 30, VolumeChange::Fate::Lost}};
    ConsentDialog dialog(plan, Castle(), Place::Lab, 20);
    dialog.open();
    const auto *go = dialog.findChild<QPushButton *>(u"consentGo"_s);
    QVERIFY(!go->isEnabled() && !dialog.plan().allowsDataLoss);
    dialog.findChild<QCheckBox *>(u"consentDataLoss"_s)->click();
    QVERIFY(go->isEnabled() && dialog.plan().allowsDataLoss);
}

void TestConsentDialog::labelsShowMarkupAsText()
{
    applyStyle(*qApp);
    QLabel label(u"<b>lan</b>"_s);
    label.ensurePolished();
    QCOMPARE(label.textFormat(), Qt::PlainText);
}

QTEST_MAIN(TestConsentDialog)

} // namespace tst_consentdialog

#include "tst_consentdialog.moc"
