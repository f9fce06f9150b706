// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/problems/problemspanel.h"

#include "app/panels/problems/problemsfilter.h"
#include "app/panels/problems/problemsview.h"
#include "app/panels/problems/quickfix.h"
#include "app/providers/providerui.h"
#include "app/widgets/focus.h"
#include "app/widgets/parts.h"
#include "app/widgets/sentence.h"
#include "model/base/text.h"
#include "model/document/allfixes.h"
#include "model/edit/itempath.h"
#include "qml/theme/theme.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QStackedLayout>
#include <QToolButton>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QToolButton *makeToggle(const QString &name, const QString &toolTip)
{
    auto *button = new QToolButton;
    button->setObjectName(name);
    button->setToolTip(toolTip);
    button->setCheckable(true);
    button->setChecked(true);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

ProblemsFilter::Shown shownIf(bool isChecked)
{
    return isChecked ? ProblemsFilter::Shown::Yes : ProblemsFilter::Shown::No;
}

/// Where it is, for a problem that says all in its row.
QString placeOf(const Diagnostic &diagnostic)
{
    return Text::tr("In the castle file: “%1”, line %2")
        .arg(diagnostic.subject)
        .arg(diagnostic.position.line);
}

/// Whether the server could tell how it should be.
bool isAboutProvider(const Diagnostic &diagnostic)
{
    const bool lacksSomething
        = diagnostic.rule.endsWith("-missing"_L1) && diagnostic.subject.startsWith("providers."_L1);
    return lacksSomething || diagnostic.rule == "hosts-missing"_L1
        || diagnostic.rule.startsWith("provider-"_L1)
        || (diagnostic.rule.startsWith("preflight-"_L1)
            && diagnostic.subject.startsWith("providers."_L1));
}

} // namespace

ProblemsPanel::ProblemsPanel(Workspace *workspace, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
    , m_model(new ProblemsModel(this))
    , m_filter(new ProblemsFilter(this))
    , m_view(new ProblemsView)
{
    m_filter->setSourceModel(m_model);
    m_view->setModel(m_filter);
    auto *list = new QWidget;
    auto *column = new QVBoxLayout(list);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(makeBar());
    column->addWidget(m_view, 1);
    column->addWidget(makeDetail());
    auto *nothing = new QLabel(tr("The design has no problems."));
    nothing->setObjectName(u"problemsNone"_s);
    nothing->setAlignment(Qt::AlignCenter);
    nothing->setWordWrap(true);
    nothing->setProperty("role", u"page"_s);
    nothing->setFocusPolicy(Qt::TabFocus); // where the keyboard stays when the last one is mended
    m_pages = new QStackedLayout(this);
    m_pages->addWidget(list);
    m_pages->addWidget(nothing);
    chainTab(m_errors,
        {m_warnings, m_next, m_fixAll, m_view, m_detail, m_reveal, m_connect, m_images, m_fix});

    connect(m_view, &ProblemsView::fixAsked, this, &ProblemsPanel::fix);
    connect(m_view, &ProblemsView::revealAsked, this, &ProblemsPanel::reveal);
    connect(m_view, &QWidget::customContextMenuRequested, this, &ProblemsPanel::openMenu);
    connect(m_view->selectionModel(),
        &QItemSelectionModel::currentChanged,
        this,
        &ProblemsPanel::showDetail);
    connect(&workspace->session, &DocumentSession::documentChanged, this, &ProblemsPanel::refresh);
    connect(&workspace->live, &LiveState::planChanged, this, &ProblemsPanel::refresh);
    refresh();
}

ProblemsPanel::~ProblemsPanel()
{
    m_view->selectionModel()->disconnect(this); // it tells of its end
}

QWidget *ProblemsPanel::makeBar()
{
    m_errors = makeToggle(u"problemsErrors"_s, tr("Show errors: they block a deploy"));
    m_warnings = makeToggle(u"problemsWarnings"_s, tr("Show warnings and hints"));
    m_next = newButton(u"problemsNext"_s, tr("Next problem"));
    connect(m_next, &QPushButton::clicked, this, &ProblemsPanel::showNextProblem);
    m_fixAll = new QPushButton(tr("Fix &all"));
    m_fixAll->setObjectName(u"problemsFixAll"_s);
    m_fixAll->setToolTip(tr("Applies all quick fixes, as one step that can be undone"));
    connect(m_errors, &QToolButton::toggled, m_filter, [this](bool isChecked) {
        m_filter->showErrors(shownIf(isChecked));
    });
    connect(m_warnings, &QToolButton::toggled, m_filter, [this](bool isChecked) {
        m_filter->showWarnings(shownIf(isChecked));
    });
    connect(m_fixAll, &QPushButton::clicked, this, &ProblemsPanel::fixAll);
    auto *bar = new QWidget;
    auto *row = new QHBoxLayout(bar);
    const Theme &theme = *Theme::instance();
    row->setContentsMargins(theme.gap(), theme.smallGap(), theme.gap(), theme.smallGap());
    row->setSpacing(theme.gap());
    row->addWidget(m_errors);
    row->addWidget(m_warnings);
    row->addStretch();
    row->addWidget(m_next);
    row->addWidget(m_fixAll);
    return bar;
}

QWidget *ProblemsPanel::makeDetail()
{
    m_detail = new QLabel;
    m_detail->setObjectName(u"problemDetail"_s);
    m_detail->setWordWrap(true);
    m_detail->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_fix = new QPushButton;
    m_fix->setObjectName(u"problemFix"_s);
    connect(m_fix, &QPushButton::clicked, this, [this] { fix(m_view->currentIndex()); });
    m_reveal = newButton(u"problemReveal"_s, tr("Show the item"));
    connect(m_reveal, &QPushButton::clicked, this, [this] { reveal(m_view->currentIndex()); });
    auto *row = new QHBoxLayout;
    QFrame *box = newFrame(u"line"_s, row);
    const Theme &theme = *Theme::instance();
    row->setContentsMargins(theme.wideGap(), theme.gap(), theme.gap(), theme.gap());
    row->setSpacing(theme.wideGap());
    m_connect = new QPushButton(providerUis().first().connectButton);
    m_connect->setObjectName(u"problemConnect"_s);
    m_connect->setToolTip(providerUis().first().connectPurpose);
    connect(m_connect, &QPushButton::clicked, this, &ProblemsPanel::connectWanted);
    m_images = newButton(u"problemImages"_s, tr("Talos images…"));
    connect(m_images, &QPushButton::clicked, this, &ProblemsPanel::imagesWanted);
    row->addWidget(m_detail, 1);
    row->addWidget(m_reveal, 0, Qt::AlignTop);
    row->addWidget(m_connect, 0, Qt::AlignTop);
    row->addWidget(m_images, 0, Qt::AlignTop);
    row->addWidget(m_fix, 0, Qt::AlignTop);
    return box;
}

void ProblemsPanel::showShortcutOf(const QAction *next)
{
    const auto follow = [this, next] {
        const QString keys = next->shortcut().toString(QKeySequence::NativeText);
        m_next->setText(keys.isEmpty() ? tr("Next problem")
                                       : tr("Next problem (%1)").arg(withoutMnemonic(keys)));
    };
    connect(next, &QAction::changed, this, follow);
    follow();
}

int ProblemsPanel::errorCount() const
{
    return m_model->count(Severity::Error);
}

int ProblemsPanel::warningCount() const
{
    return m_model->rowCount() - errorCount();
}

void ProblemsPanel::refresh()
{
    QList<Diagnostic> problems = m_workspace->problems();
    for (Diagnostic &problem : problems) {
        problem.summary = asSentence(problem.summary, m_workspace->session.castle());
    }
    m_model->setDiagnostics(problems);
    showCounts();
    showDetail();
}

void ProblemsPanel::showCounts()
{
    const int errors = errorCount();
    const int warnings = warningCount();
    m_errors->setText(tr("%n error(s)", nullptr, errors));
    m_warnings->setText(tr("%n warning(s)", nullptr, warnings));
    turnPage(m_pages, errors + warnings == 0 ? 1 : 0);
    m_fixAll->setEnabled(std::ranges::any_of(m_workspace->session.diagnostics(),
        [](const Diagnostic &diagnostic) { return diagnostic.fix.has_value(); }));
}

void ProblemsPanel::showDetail()
{
    const Diagnostic *diagnostic = at(m_view->currentIndex());
    const bool hasFix = diagnostic != nullptr && diagnostic->fix;
    setShown(m_reveal, diagnostic != nullptr && !itemOf(diagnostic->subject).isEmpty(), m_view);
    setShown(m_fix, hasFix, m_view);
    setShown(m_connect, diagnostic != nullptr && isAboutProvider(*diagnostic), m_view);
    setShown(m_images, diagnostic != nullptr && diagnostic->rule == "preflight-image"_L1, m_view);
    if (hasFix) {
        m_fix->setText(diagnostic->fix->name);
    }
    m_detail->setText(diagnostic == nullptr
            ? tr("Select a problem to see its explanation and how to fix it.")
            : diagnostic->detail.isEmpty()
            ? placeOf(*diagnostic)
            : asSentence(diagnostic->detail, m_workspace->session.castle()));
}

const Diagnostic *ProblemsPanel::at(const QModelIndex &shown) const
{
    const QModelIndex index = m_filter->mapToSource(shown);
    return index.isValid() ? &m_model->at(index.row()) : nullptr;
}

void ProblemsPanel::fix(const QModelIndex &shown)
{
    const Diagnostic *diagnostic = at(shown);
    if (diagnostic != nullptr && diagnostic->fix) {
        const DocumentChange change = *diagnostic->fix; // the row goes while it is done
        applyQuickFix(m_workspace, change, this);
    }
}

void ProblemsPanel::fixAll()
{
    const LiveState &live = m_workspace->live;
    QList<Machine> deployed
        = machinesOf(live.deployed() ? live.deployed()->castle : m_workspace->session.castle());
    deployed.removeIf([&live](const Machine &it) { return live.vmOf(it.id) == nullptr; });
    if (const auto change = allFixes(m_workspace->session.document(), deployed)) {
        applyQuickFix(m_workspace, *change, this);
    }
}

void ProblemsPanel::reveal(const QModelIndex &shown)
{
    if (const Diagnostic *diagnostic = at(shown)) {
        m_revealed = diagnostic->subject;
        m_workspace->selection.reveal(itemOf(*m_revealed));
        Q_EMIT fieldWanted(*m_revealed);
    }
}

void ProblemsPanel::showNextProblem()
{
    if (m_filter->rowCount() == 0) {
        return;
    }
    // When a problem has been fixed, the next one takes its row, and must not be skipped.
    const QModelIndex here = m_view->currentIndex();
    const bool wasShown = at(here) != nullptr && at(here)->subject == m_revealed;
    const int row = std::max(here.row(), 0) + (wasShown ? 1 : 0);
    const QModelIndex next = m_filter->index(row % m_filter->rowCount(), 0);
    m_view->setCurrentIndex(next);
    reveal(next);
}

void ProblemsPanel::openMenu(const QPoint &position)
{
    const QModelIndex index = m_view->currentIndex();
    const Diagnostic *diagnostic = at(index);
    if (diagnostic == nullptr) {
        return;
    }
    QMenu menu(this);
    menu.addAction(tr("&Show item"), this, [this, index] { reveal(index); });
    if (diagnostic->fix) {
        menu.addAction(diagnostic->fix->name, this, [this, index] { fix(index); });
    }
    menu.addSeparator();
    const QString text = formatDiagnostic(*diagnostic, m_workspace->session.title());
    menu.addAction(tr("&Copy"), this, [text] { QGuiApplication::clipboard()->setText(text); });
    menu.exec(m_view->viewport()->mapToGlobal(position));
}

} // namespace castello
