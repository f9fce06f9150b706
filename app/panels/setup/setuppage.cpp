// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/setup/setuppage.h"

#include "app/run/setupstatus.h"
#include "app/widgets/focus.h"
#include "app/widgets/itemmarks.h"
#include "app/widgets/parts.h"
#include "app/widgets/steadyscroll.h"

#include <QAction>
#include <QApplication>
#include <QBoxLayout>
#include <QFrame>
#include <QHideEvent>
#include <QLabel>
#include <QLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>
#include <QShowEvent>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct TopicLook
{
    QString name; ///< in object names
    QString glyph;
    QString title;
    QString purpose;
};

TopicLook topicLook(SetupTopic topic)
{
    switch (topic) {
    case SetupTopic::CastleFile:
        return {u"file"_s,
            u"castle"_s,
            SetupPage::tr("Castle file"),
            SetupPage::tr("The castle file describes the cluster, and holds no secrets.")};
    case SetupTopic::KeyStore:
        return {u"store"_s,
            u"lock"_s,
            SetupPage::tr("Key store"),
            SetupPage::tr("The key store holds your tokens and keys.")};
    case SetupTopic::Provider:
        return {u"provider"_s,
            u"host"_s,
            SetupPage::tr("Server and credentials"),
            SetupPage::tr("Castello creates the machines through the provider's API.")};
    case SetupTopic::Image:
        return {u"image"_s,
            u"worker"_s,
            SetupPage::tr("Talos image"),
            SetupPage::tr("The Image Factory builds the image from which the machines boot.")};
    case SetupTopic::Addresses:
        return {u"addresses"_s,
            u"network"_s,
            SetupPage::tr("Free IP addresses"),
            SetupPage::tr("No other device may use the cluster's static addresses.")};
    case SetupTopic::AgeKey:
        return {u"age"_s,
            u"key"_s,
            SetupPage::tr("age key and its backup"),
            SetupPage::tr("The age key decrypts every secret of the cluster.")};
    case SetupTopic::Git:
        return {u"git"_s,
            u"repository"_s,
            SetupPage::tr("Git repositories"),
            SetupPage::tr("Flux deploys the workloads repository. The infrastructure repository "
                          "holds the castle's files, with the secrets encrypted.")};
    case SetupTopic::DeployKey:
        return {u"deployKey"_s,
            u"flux"_s,
            SetupPage::tr("Deploy key"),
            SetupPage::tr("Flux needs this key to access the workloads repository.")};
    case SetupTopic::Publishing:
        return {u"publishing"_s,
            u"page"_s,
            SetupPage::tr("Publishing the website"),
            SetupPage::tr("Castello cannot check the steps that publish the website before the "
                          "deploy. Afterwards, the Operate view shows what fails.")};
    case SetupTopic::Secrets:
        break;
    }
    return {u"secrets"_s,
        u"lock"_s,
        SetupPage::tr("Other secrets"),
        SetupPage::tr("Secrets are saved in the key store, never in the castle file.")};
}

/// The fix's part of an object name, and the text of its button.
std::pair<QString, QString> fixLook(SetupFix fix, bool isReady)
{
    switch (fix) {
    case SetupFix::SaveCastle:
        return {u"save"_s, SetupPage::tr("Save")};
    case SetupFix::ShowProblems:
        return {u"problems"_s, SetupPage::tr("Show problems")};
    case SetupFix::ReplaceExamples:
        return {u"examples"_s, SetupPage::tr("Enter your values…")};
    case SetupFix::UsePassphraseFile:
        return {u"file"_s, SetupPage::tr("Use an encrypted file…")};
    case SetupFix::Connect:
        return {u"connect"_s, isReady ? SetupPage::tr("Change…") : SetupPage::tr("Connect…")};
    case SetupFix::UploadImage:
        return {u"images"_s, SetupPage::tr("Upload the image…")};
    case SetupFix::WriteSiteFiles:
        return {u"siteFiles"_s, SetupPage::tr("Write the Hugo files…")};
    case SetupFix::EditItem:
        return {u"edit"_s, SetupPage::tr("Edit the addresses")};
    case SetupFix::CreateAgeKey:
    case SetupFix::CreateClusterKey:
    case SetupFix::CreateDeployKey:
        return {u"create"_s, SetupPage::tr("Create the key")};
    case SetupFix::ImportAgeKey:
        return {u"import"_s, SetupPage::tr("Import…")};
    case SetupFix::AddOperator:
        return {u"add"_s, SetupPage::tr("Add my age key")};
    case SetupFix::BackUpAgeKey:
        return {u"backUp"_s, SetupPage::tr("Back up the key…")};
    case SetupFix::EditRepository:
        return {u"url"_s, SetupPage::tr("Change the URL…")};
    case SetupFix::TrustServer:
        return {u"trust"_s, SetupPage::tr("Verify the server…")};
    case SetupFix::CopyPublicKey:
        return {u"copy"_s, SetupPage::tr("Copy public key")};
    case SetupFix::EnterSecret:
        return {u"enter"_s, isReady ? SetupPage::tr("Change…") : SetupPage::tr("Enter secret…")};
    case SetupFix::CheckAgain:
        break;
    }
    return {u"again"_s, SetupPage::tr("Test again")};
}

/// In the order of SetupState.
constexpr std::array kSetupTones {
    Tone::Ok, Tone::Warning, Tone::Neutral, Tone::Neutral, Tone::Error};

QLabel *newStatePill(const SetupCheck &check)
{
    const SetupState state = check.state();
    const bool wasTried = std::ranges::any_of(
        check.rows, [](const SetupRow &row) { return row.fixes.contains(SetupFix::CheckAgain); });
    const QStringList texts {SetupPage::tr("Ready"),
        SetupPage::tr("Ready, with a warning"),
        wasTried ? SetupPage::tr("Could not check") : SetupPage::tr("Not checked"),
        SetupPage::tr("To do"),
        SetupPage::tr("Failed")};
    return newPill(texts.at(int(state)),
        state == SetupState::ToDo ? Tone::Warning : kSetupTones.at(size_t(state)));
}

} // namespace

SetupPage::SetupPage(SetupStatus *status, QAction *deploy)
    : m_status(status)
    , m_title(newLabel({}, u"display"_s))
    , m_purpose(newParagraph({}, u"muted"_s))
    , m_count(newLabel({}, u"title"_s))
    , m_progress(new QProgressBar)
    , m_again(newButton(u"setupCheck"_s, tr("Check all steps again")))
    , m_deploy(newButton(u"setupDeploy"_s, deploy, u"primary"_s))
    , m_cards(newColumn({}))
{
    m_count->setObjectName(u"setupProgress"_s);
    m_progress->setAccessibleName(tr("Progress of the set-up"));
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(180);
    setTone(m_progress, Tone::Ok);
    QPushButton *back = newButton(u"setupBack"_s, tr("‹ Back to the canvas"), u"link"_s);
    QBoxLayout *head = newRow({{newColumn({m_title, m_purpose}, 2), 1},
                                  newColumn({nullptr, m_count, m_progress, nullptr}, 4),
                                  m_again,
                                  m_deploy},
        20,
        {0, 0, 0, 6});
    // The progress stays in view while the cards scroll.
    const auto centred = [](QLayout *content, const QMargins &margins) {
        QFrame *column = newFrame({}, content);
        column->setMaximumWidth(1200);
        return newFrame(u"ground"_s, newRow({nullptr, {column, 100}, nullptr}, 0, margins));
    };
    setLayout(
        newColumn({centred(newColumn({newRow({back, nullptr}), head}, 4), {16, 10, 16, 4}),
                      {newScrollArea(centred(newColumn({m_cards, nullptr}), {16, 0, 16, 16})), 1}},
            0));
    keepScrollPosition(findChild<QScrollArea *>()); // messages come and go below it
    connect(back, &QPushButton::clicked, this, &SetupPage::backWanted);
    connect(m_again, &QPushButton::clicked, status, &SetupStatus::checkAgain);
    connect(status, &SetupStatus::changed, this, &SetupPage::refresh);
    // The page must not move under a pressed button, nor when the window is activated again.
    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget *before) {
        if (before != nullptr && QApplication::mouseButtons() == Qt::NoButton) {
            // Queued, so that new cards have their size.
            QMetaObject::invokeMethod(this, &SetupPage::revealFocus, Qt::QueuedConnection);
        }
    });
}

void SetupPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_status->setWatched(true);
    // Queued, because the window focuses the page after showing it.
    QMetaObject::invokeMethod(this, &SetupPage::focusNextStep, Qt::QueuedConnection);
}

void SetupPage::focusNextStep()
{
    if (isVisible() && isAncestorOf(window()->focusWidget())) {
        m_again->setFocus();
        m_isFocusParked = true;
        m_shown.clear();
        if (!m_status->checks().first().isReady()) { // such as after an edit in another mode
            m_currentTopic = SetupTopic::CastleFile;
        }
        refresh();
    }
}

void SetupPage::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_status->setWatched(false);
}

/// A message takes room from the page. When it leaves, the user may have scrolled elsewhere.
void SetupPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    if (event->size().height() < event->oldSize().height()) {
        revealFocus();
    }
}

/// Shows the whole card if it fits, because the text beside the button is often taller than it.
void SetupPage::revealFocus()
{
    QWidget *focus = window()->focusWidget();
    if (!isVisible() || !isAncestorOf(focus)) {
        return;
    }
    auto *area = findChild<QScrollArea *>();
    if (m_cards->indexOf(focus->parentWidget()) >= 0) {
        area->ensureWidgetVisible(focus->parentWidget(), 0, 8);
    }
    area->ensureWidgetVisible(focus, 0, 8);
}

void SetupPage::refresh()
{
    const QList<SetupCheck> checks = m_status->checks();
    m_title->setText(m_status->title());
    m_count->setText(m_status->isChecking() ? tr("Checking…") : m_status->progress());
    m_progress->setMaximum(m_status->stepCount());
    m_progress->setValue(m_status->readyCount());
    const bool isReady = m_status->readyCount() == m_status->stepCount();
    m_purpose->setText(!isReady
            ? tr("Finish these steps, then press Deploy. Nothing here creates a VM, and the "
                 "simulated lab needs none of it.")
            : std::ranges::contains(checks, SetupState::Warning, &SetupCheck::state)
            ? tr("You can deploy now, but read the warnings below first.")
            : tr("Everything is ready. Deploy shows a review before it creates anything."));
    setShown(m_deploy, isReady, m_again);
    if (!isVisible() || std::exchange(m_shown, checks) == checks) {
        return;
    }
    const QWidget *focus = window()->focusWidget();
    QString focused = isAncestorOf(focus) ? focus->objectName() : QString();
    if (focused.startsWith(u"setup.")) {
        if (focus->property("role") == u"primary"_s) {
            focused.clear(); // the focus follows the next step
        }
        m_again->setFocus(); // in case that button does not come back
        m_isFocusParked = true;
    }
    clearLayout(m_cards);
    // Go on from the current step, although the user may have skipped an earlier one.
    auto next = std::ranges::find_if(checks, [this](const SetupCheck &it) {
        return it.topic >= m_currentTopic && it.isStep() && !it.isReady();
    });
    next = next != checks.cend() ? next : std::ranges::find_if_not(checks, &SetupCheck::isReady);
    // A warning is the next step only when no other is left.
    next = next != checks.cend()
        ? next
        : std::ranges::find(checks, SetupState::Warning, &SetupCheck::state);
    QWidget *nextButton = next == checks.cend() ? m_deploy : nullptr;
    for (auto check = checks.cbegin(); check != checks.cend(); ++check) {
        QWidget *card = newCard(*check, check == next && !check->isOutdated);
        m_cards->addWidget(card);
        card->show();
        if (auto *again = focused.isEmpty() ? nullptr : card->findChild<QWidget *>(focused)) {
            again->setFocus();
        }
        for (QPushButton *button : card->findChildren<QPushButton *>()) {
            nextButton = button->property("role") == u"primary"_s ? button : nextButton;
        }
    }
    m_isFocusParked &= window()->focusWidget() == m_again;
    if (m_isFocusParked && nextButton != nullptr) {
        nextButton->setFocus();
    }
}

QWidget *SetupPage::newCard(const SetupCheck &check, bool isNext)
{
    const TopicLook look = topicLook(check.topic);
    const Tone tone = kSetupTones.at(size_t(check.state()));
    const bool isSingle = check.rows.size() == 1;
    QLabel *text = newParagraph(isSingle ? check.rows.first().text : look.purpose, u"muted"_s);
    text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    QLabel *pill = check.topic == SetupTopic::Publishing ? newPill(tr("Reminders, not counted"))
        : check.isOutdated                               ? newPill(tr("Checking…"))
                                                         : newStatePill(check);
    pill->setObjectName(u"setupState."_s + look.name);
    QBoxLayout *head = newRow({new IconView(20, toneIcon(tone)),
                                  new IconView(32, itemTile(look.glyph)),
                                  {newColumn({newLabel(look.title, u"heading"_s), text}, 0), 1},
                                  pill},
        14);
    QBoxLayout *column = newColumn({head}, 6, {16, 11, 16, 11});
    QList<QLabel *> labels;
    int labelWidth = 0;
    for (const SetupRow &row : check.rows) {
        QLayout *fixes = newFixes(check.topic,
            row,
            row.state >= (check.isReady() ? SetupState::Warning : SetupState::Unchecked)
                && std::exchange(isNext, false));
        if (isSingle) {
            head->addLayout(fixes);
            continue;
        }
        QLabel *label = newLabel(row.label, u"title"_s);
        labels.append(label);
        labelWidth
            = std::max({labelWidth, row.label.isEmpty() ? 0 : 110, label->sizeHint().width()});
        column->addLayout(newRow({label,
                                     new IconView(16, toneIcon(kSetupTones.at(size_t(row.state)))),
                                     {newParagraph(row.text, u"muted"_s), 1},
                                     fixes},
            8,
            {80, 0, 0, 0}));
    }
    for (QLabel *label : std::as_const(labels)) {
        label->setMinimumWidth(labelWidth);
    }
    QFrame *card = newFrame(u"card"_s, column);
    card->setAccessibleName(look.title + u": "_s + pill->text());
    setTone(card, tone);
    return card;
}

QLayout *SetupPage::newFixes(SetupTopic topic, const SetupRow &row, bool isNext)
{
    const bool isReady = row.state == SetupState::Ready;
    QBoxLayout *buttons = newRow({});
    for (const SetupFix fix : isReady ? row.fixes.mid(0, 1) : row.fixes) {
        const auto [name, text] = fixLook(fix, isReady);
        const bool isPerRow = topic == SetupTopic::Git || topic == SetupTopic::Secrets;
        QPushButton *button
            = newButton(u"setup.%1.%2"_s.arg(isPerRow ? row.argument : topicLook(topic).name, name),
                text,
                std::exchange(isNext, false) ? u"primary"_s : QString());
        button->setAccessibleDescription(row.text);
        button->setMinimumWidth(std::max(150, button->sizeHint().width()));
        connect(button, &QPushButton::clicked, this, [this, topic, fix, argument = row.argument] {
            m_currentTopic = topic;
            Q_EMIT fixWanted(fix, argument);
        });
        buttons->addWidget(button);
    }
    return buttons;
}

QWidget *newSetupSummary(SetupStatus *status, QAction *open)
{
    QLabel *title = newParagraph({}, u"title"_s);
    QPushButton *button = newButton(u"openSetup"_s, open);
    QBoxLayout *missing = newColumn({}, 4);
    const auto refresh = [status, title, missing, button] {
        clearLayout(missing);
        for (const SetupCheck &check :
            status->isChecked() ? status->checks() : QList<SetupCheck>()) {
            if (!check.isReady() && missing->count() < 3) {
                missing->addLayout(
                    newRow({new IconView(14, toneIcon(kSetupTones.at(size_t(check.state())))),
                        {newParagraph(topicLook(check.topic).title), 1}}));
            }
        }
        if (!status->isChecked() && !status->lastProgress().isEmpty()) {
            missing->addWidget(newParagraph(
                SetupPage::tr("Last check: %1").arg(status->lastProgress()), u"muted"_s));
        }
        title->setText(status->title());
        button->setText(
            status->isChecked() ? status->progress() : SetupPage::tr("Open the checklist"));
    };
    refresh();
    QObject::connect(status, &SetupStatus::changed, title, refresh);
    QFrame *tile = newFrame(u"tile"_s, newColumn({title, missing, button}, 6, {10, 8, 10, 10}));
    tile->setObjectName(u"setupSummary"_s);
    return newFrame({}, newColumn({tile}, 0, {10, 6, 10, 10}));
}

} // namespace castello
