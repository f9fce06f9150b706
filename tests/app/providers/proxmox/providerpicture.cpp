// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/app/providers/proxmox/providerpicture.h"

#include "backends/lab/client/labprocess.h"
#include "backends/opening/target.h"
#include "tests/support/await.h"

#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTest>

namespace castello::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kPatience = 30'000;

bool click(const QWidget *dialog, const QString &name)
{
    auto *button = dialog->findChild<QPushButton *>(name);
    const bool isReady = QTest::qWaitFor(
        [button] { return button->isVisibleTo(button->window()) && button->isEnabled(); },
        kPatience);
    button->click();
    return isReady;
}

} // namespace

QWidget *connectUntil(MainWindow *window, const QString &stage)
{
    const auto lab = await(connectToLab(labFolder(), {}));
    const auto credentials = lab ? await(lab->credentials({})) : std::unexpected(lab.error());
    if (!credentials) {
        return nullptr;
    }
    window->workspace()->access.setKeyStore(u"environment"_s);
    window->showProviders();
    auto *dialog = window->findChild<QDialog *>(u"providerDialog"_s);
    dialog->findChild<QLineEdit *>(u"providerAddress"_s)->setText(credentials->url);
    bool isGood = click(dialog, u"providerLook"_s);
    auto *trust = dialog->findChild<QPushButton *>(u"providerTrust"_s);
    isGood = isGood
        && QTest::qWaitFor([trust, dialog] { return trust->isVisibleTo(dialog); }, kPatience);
    if (stage == "look"_L1 || !isGood) {
        return isGood ? dialog : nullptr;
    }
    trust->click();
    if (stage == "commands"_L1) {
        auto *setup = dialog->findChild<QWidget *>(u"providerSetup"_s);
        setup->findChild<QPushButton *>(u"commandsFold"_s)->click();
        return dialog;
    }
    dialog->findChild<QLineEdit *>(u"providerSecret"_s)
        ->setText(QString::fromUtf8(credentials->token.reveal().toByteArray()));
    isGood = click(dialog, u"providerConnect"_s);
    auto *import = dialog->findChild<QPushButton *>(u"providerImport"_s);
    isGood = isGood && QTest::qWaitFor([import] { return import->isEnabled(); }, kPatience);
    if (stage == "rights"_L1) {
        dialog->findChild<QComboBox *>(u"providerPool"_s)->setEditText(u"another-pool"_s);
        auto *grants = dialog->findChild<QWidget *>(u"providerGrants"_s);
        isGood = isGood
            && QTest::qWaitFor([grants, dialog] { return grants->isVisibleTo(dialog); }, kPatience);
        grants->findChild<QPushButton *>(u"commandsFold"_s)->click();
    }
    QCoreApplication::processEvents(); // what was unfolded has its height then
    auto *bar = dialog->findChild<QScrollArea *>(u"providerScroll"_s)->verticalScrollBar();
    bar->setValue(bar->maximum());
    return isGood ? dialog : nullptr;
}

} // namespace castello::test
