// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/review/reviewsheet.h"
#include "app/widgets/style/appstyle.h"
#include "model/plan/plandraft.h"
#include "tests/support/panels.h"
#include "tests/support/says.h"

#include <QApplication>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QSignalSpy>
#include <QTest>
#include <QToolTip>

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
    ReviewSheet dialog(
        planWith(Plan::Purpose::Deploy, Action::Create), ImpactBasis(), Place::Lab, 20);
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
    ReviewSheet dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), ImpactBasis(), Place::Providers, 1);
    dialog.open();
    auto *go = dialog.findChild<QPushButton *>(u"consentGo"_s);
    auto *name = dialog.findChild<QLineEdit *>(u"consentName"_s);
    CASTELLO_SAYS(
        test::labelsIn(dialog.findChild<QWidget *>(u"consentLosses"_s)), u"disk of 100GiB");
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
    const ReviewSheet dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), ImpactBasis(), Place::Lab, 20);
    QVERIFY(dialog.findChild<QPushButton *>(u"consentGo"_s)->isEnabled());
    QVERIFY(dialog.findChild<QLabel *>(u"consentPlace"_s)->text().contains(u"Git are simulated"));
    QVERIFY(
        dialog.findChild<QLabel *>(u"impact.data"_s)->text().contains(u"The disks of 1 machine"));
}

void TestConsentDialog::everyLossCanBeRead()
{
    Plan plan = planWith(Plan::Purpose::Destroy, Action::Delete);
    plan.machines.first().losses
        = {u"disk of 100GiB"_s, u"data disk of 500GiB"_s, u"cloud-init volume"_s, u"pool member"_s};
    plan.machines.append(plan.machines.first());
    plan.machines.append(plan.machines.first());
    ReviewSheet dialog(plan, ImpactBasis(), Place::Lab, 20);
    dialog.open();
    QVERIFY(QTest::qWaitForWindowExposed(&dialog));
    for (const QLabel *label :
        dialog.findChild<QWidget *>(u"consentLosses"_s)->findChildren<QLabel *>()) {
        QCOMPARE_GE(label->height(), label->heightForWidth(label->width()));
        QCOMPARE(label->visibleRegion().boundingRect(), label->rect());
    }
}

void TestConsentDialog::tellsWhatBecomesOfEachVolume()
{
    Plan plan = planWith(Plan::Purpose::Destroy, Action::Delete);
    plan.steps.append(makeStep(StepKind::BackUpVolumes, plan.castleName));
    plan.volumes
        = QList<VolumeChange>(40, {u"shop/data"_s, qint64(2) << 30, VolumeChange::Fate::BackedUp});
    ReviewSheet dialog(plan, ImpactBasis(), Place::Providers, 1);
    QVERIFY(dialog.height() <= dialog.screen()->availableGeometry().height());
    dialog.open();
    QCOMPARE(test::labelsIn(&dialog).count(u"shop/data\n2GiB, the volume is backed up"), 40);

    auto *waiver = dialog.findChild<QCheckBox *>(u"consentWithoutData"_s);
    waiver->click();
    QTRY_COMPARE(test::labelsIn(&dialog).count(u"2GiB, the volume has no backup and is lost"), 40);
    CASTELLO_SAYS(test::labelsIn(&dialog), u"lose data");
    QVERIFY(dialog.plan().steps.last().kind == StepKind::ListVolumes);
    waiver->click();
    QVERIFY(dialog.plan() == plan);
}

void TestConsentDialog::manyLossesLeaveTheButtonsInSight()
{
    Plan plan = planWith(Plan::Purpose::Destroy, Action::Delete);
    plan.machines.first().losses = QList<QString>(12, u"data disk of 500GiB"_s);
    plan.machines = QList<MachineChange>(8, plan.machines.first());
    ReviewSheet dialog(plan, ImpactBasis(), Place::Lab, 20);
    QVERIFY(dialog.height() <= dialog.screen()->availableGeometry().height());
}

void TestConsentDialog::replacingWantsTheNameToo()
{
    ReviewSheet dialog(
        planWith(Plan::Purpose::Deploy, Action::Replace), ImpactBasis(), Place::Providers, 1);
    QVERIFY(dialog.findChild<QLineEdit *>(u"consentName"_s) != nullptr);
    QVERIFY(!dialog.findChild<QPushButton *>(u"consentGo"_s)->isEnabled());
}

void TestConsentDialog::worksByKeyboard()
{
    ReviewSheet dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), ImpactBasis(), Place::Providers, 1);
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
    ReviewSheet dialog(
        planWith(Plan::Purpose::Destroy, Action::Delete), ImpactBasis(), Place::Providers, 1);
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
    ReviewSheet dialog(
        planWith(Plan::Purpose::Deploy, Action::Create), ImpactBasis(), Place::Lab, 20);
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
    ReviewSheet dialog(plan, ImpactBasis(), Place::Lab, 20);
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

    QToolTip::showText({}, label.text());
    const QLabel *tip = nullptr;
    for (const QWidget *widget : QApplication::topLevelWidgets()) {
        tip = widget->windowType() == Qt::ToolTip ? qobject_cast<const QLabel *>(widget) : tip;
    }
    QVERIFY(tip != nullptr);
    QCOMPARE(tip->textFormat(), Qt::PlainText);
}

QTEST_MAIN(TestConsentDialog)

} // namespace tst_consentdialog

#include "tst_consentdialog.moc"
