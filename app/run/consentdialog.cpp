// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/consentdialog.h"

#include "model/base/duration.h"
#include "model/plan/plansummary.h"
#include "model/plan/plantime.h"
#include "model/plan/volumesteps.h"
#include "model/providers/providerkind.h"
#include "qml/theme/theme.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kWidth = 460;
constexpr int kMostRows = 8;

QLabel *addLabel(QVBoxLayout *column, const QString &text, const QString &role = {})
{
    auto *label = new QLabel(text);
    label->setWordWrap(true);
    label->setTextFormat(Qt::PlainText);
    if (!role.isEmpty()) {
        label->setProperty("role", role);
    }
    column->addWidget(label);
    return label;
}

} // namespace

ConsentDialog::ConsentDialog(
    const Plan &plan, const Castle &castle, Place place, double clockFactor, QWidget *parent)
    : QDialog(parent)
    , m_plan(plan)
    , m_place(place)
    , m_column(new QVBoxLayout(this))
{
    const Theme &theme = *Theme::instance();
    setObjectName(u"consentDialog"_s);
    setWindowModality(Qt::WindowModal);
    setMinimumWidth(kWidth);
    m_column->setContentsMargins(
        2 * theme.wideGap(), 2 * theme.wideGap(), 2 * theme.wideGap(), theme.wideGap());
    m_column->setSpacing(theme.wideGap());
    addHead(castle, clockFactor);
    if (losesData()) {
        addLosses();
    }
    addVolumes(castle);
    if (losesData() && place != Place::Lab) {
        addNameField();
    }
    addButtons();
    // Texts that wrap need their height; by itself a dialog takes two thirds of a screen at most.
    setMinimumHeight(m_column->totalHeightForWidth(kWidth));
}

void ConsentDialog::addHead(const Castle &castle, double clockFactor)
{
    const QString name = m_plan.castleName;
    setWindowTitle(isDestroy() ? tr("Destroy %1?").arg(name) : tr("Deploy %1?").arg(name));
    addLabel(m_column, windowTitle(), u"title"_s);
    addLabel(m_column, summarySentences(m_plan, castle).join(u'\n'))
        ->setObjectName(u"consentSum"_s);
    const QString where = placeText(castle, m_place);
    const QString time = expectedText(remainingTime(m_plan), clockFactor);
    addLabel(m_column,
        isDestroy() ? tr("In %1. It takes about %2.").arg(where, time)
                    : tr("In %1. It takes about %2, and can be cancelled and resumed at any time.")
                          .arg(where, time),
        u"muted"_s)
        ->setObjectName(u"consentPlace"_s);
    for (const QString &note : m_plan.noteTexts()) {
        addLabel(m_column, note.left(1).toUpper() + note.mid(1), u"muted"_s);
    }
}

void ConsentDialog::addList(QListWidget *list)
{
    list->setSelectionMode(QAbstractItemView::NoSelection);
    list->setWordWrap(true);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setFixedWidth(kWidth - 4 * Theme::instance()->wideGap()); // decides where rows break
    list->resize(list->maximumWidth(), list->height());
    list->ensurePolished();
    list->doItemsLayout();
    const int shown = std::min(list->count(), kMostRows);
    const int rows = list->visualItemRect(list->item(shown - 1)).bottom() + 1;
    const int most = screen()->availableGeometry().height()
        / (m_plan.volumes.isEmpty() ? 3 : 6); // the buttons stay in sight
    list->setFixedHeight(std::min(rows + 2 * list->frameWidth(), most));
    m_column->addWidget(list);
}

void ConsentDialog::addVolumes(const Castle &castle)
{
    auto *list = new QListWidget;
    list->setObjectName(u"consentVolumes"_s);
    list->setAccessibleName(tr("Volumes"));
    const auto fill = [this, list] {
        list->clear();
        for (const VolumeChange &volume : std::as_const(m_plan.volumes)) {
            list->addItem(u"%1: %2"_s.arg(volume.name, toText(volume)));
        }
    };
    fill();
    if (list->count() > 0) {
        addLabel(m_column, tr("Volumes"));
        addList(list);
    } else {
        list->setParent(this);
        list->hide();
    }
    m_plan.allowsDataLoss = false; // each confirmation asks again
    if (!m_plan.lostVolumes().isEmpty()) {
        auto *acceptance = new QCheckBox(tr("&Accept the loss of this data"));
        acceptance->setObjectName(u"consentDataLoss"_s);
        m_column->addWidget(acceptance);
        connect(acceptance, &QCheckBox::toggled, this, [this](bool isAccepted) {
            m_plan.allowsDataLoss = isAccepted;
            followName();
        });
    }
    if (std::ranges::contains(m_plan.steps, StepKind::BackUpVolumes, &Step::kind)) {
        auto *waiver = new QCheckBox(tr("Destroy &without a last backup"));
        waiver->setObjectName(u"consentWithoutData"_s);
        m_column->addWidget(waiver);
        connect(
            waiver, &QCheckBox::toggled, this, [this, fill, castle, whole = m_plan](bool isWaived) {
                m_plan = isWaived ? withoutData(whole) : whole;
                fill();
                findChild<QLabel *>(u"consentSum"_s)
                    ->setText(summarySentences(m_plan, castle).join(u'\n'));
            });
    }
}

void ConsentDialog::addLosses()
{
    auto *list = new QListWidget;
    list->setObjectName(u"consentLosses"_s);
    list->setAccessibleName(tr("What is lost"));
    for (const MachineChange &change : std::as_const(m_plan.machines)) {
        if (change.action == Action::Delete || change.action == Action::Replace) {
            list->addItem(change.losses.isEmpty()
                    ? tr("%1: VM and disks", "what is lost").arg(change.name)
                    : tr("%1: %2", "machine: what is lost of it")
                          .arg(change.name, change.losses.join(u", "_s)));
        }
    }
    addLabel(m_column,
        !m_plan.volumes.isEmpty() && isDestroy()
            ? tr("These machines and their disks are permanently deleted; of the volumes only "
                 "backups stay.")
            : m_place == Place::Lab
            ? tr("These simulated machines and everything on them are permanently deleted.")
            : tr("These machines and everything on them are permanently deleted. The data cannot "
                 "be recovered."));
    addList(list);
    if (isDestroy()) {
        addLabel(m_column,
            tr("The drawing, the secrets and what is in Git stay: you can deploy again."),
            u"muted"_s);
    }
}

void ConsentDialog::addNameField()
{
    m_name = new QLineEdit;
    m_name->setObjectName(u"consentName"_s);
    m_name->setPlaceholderText(m_plan.castleName);
    auto *label
        = addLabel(m_column, tr("Type the castle's &name, %1, to confirm:").arg(m_plan.castleName));
    label->setBuddy(m_name);
    m_name->setAccessibleName(tr("Name of the castle"));
    m_column->addWidget(m_name);
    connect(m_name, &QLineEdit::textChanged, this, &ConsentDialog::followName);
}

void ConsentDialog::addButtons()
{
    auto *box = new QDialogButtonBox;
    QPushButton *cancel = box->addButton(QDialogButtonBox::Cancel);
    cancel->setText(tr("&Cancel"));
    cancel->setObjectName(u"consentCancel"_s);
    cancel->setDefault(true);
    m_go = box->addButton(
        isDestroy() ? tr("&Destroy") : tr("&Deploy"), QDialogButtonBox::AcceptRole);
    m_go->setObjectName(u"consentGo"_s);
    m_go->setProperty("role", losesData() ? u"danger"_s : u"primary"_s);
    m_column->addStretch();
    m_column->addWidget(box);
    connect(box, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(box, &QDialogButtonBox::rejected, this, &QDialog::reject);
    followName();
    (m_name == nullptr ? static_cast<QWidget *>(cancel) : m_name)->setFocus();
}

void ConsentDialog::followName()
{
    const bool isNamed = m_name == nullptr || m_name->text() == m_plan.castleName;
    const bool isAccepted = m_plan.allowsDataLoss || m_plan.lostVolumes().isEmpty();
    m_go->setEnabled(isNamed && isAccepted);
    m_go->setToolTip(!isAccepted ? tr("Accept the loss of data above first")
            : isNamed            ? QString()
                                 : tr("Type %1 above first").arg(m_plan.castleName));
}

QString placeText(const Castle &castle, Place place)
{
    if (place == Place::Lab) {
        return QCoreApplication::translate("castello::ConsentDialog",
            "the lab: machines and Git are simulated, and nothing leaves this computer");
    }
    QStringList texts;
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        texts.append(u"%1 (%2)"_s.arg(key, serverOf(provider)));
    }
    return texts.join(u", "_s);
}

} // namespace castello
