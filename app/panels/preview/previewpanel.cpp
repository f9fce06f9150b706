// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/preview/previewpanel.h"

#include "app/panels/preview/fileowner.h"
#include "app/panels/preview/filepage.h"
#include "app/panels/preview/filetree.h"
#include "app/panels/preview/previewsource.h"
#include "app/panels/text/textpanel.h"
#include "qml/theme/theme.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QSplitter>

namespace castello {

using namespace Qt::StringLiterals;

PreviewPanel::PreviewPanel(Workspace *workspace, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
    , m_source(new PreviewSource(workspace, this))
    , m_tree(new FileTree)
    , m_editor(new TextPanel(workspace))
    , m_page(new FilePage(m_editor))
    , m_owner(new FileOwner(workspace))
{
    m_editor->setObjectName(u"text"_s);
    auto *splitter = new QSplitter;
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(1);
    splitter->addWidget(m_tree);
    splitter->addWidget(m_page);
    splitter->addWidget(m_owner);
    splitter->setStretchFactor(0, 0);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({290, 500, 280});
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(makeBanner());
    column->addWidget(splitter, 1);

    connect(m_source, &PreviewSource::changed, this, &PreviewPanel::showState);
    connect(m_tree, &FileTree::fileChosen, this, &PreviewPanel::chooseFile);
    connect(
        &workspace->session, &DocumentSession::documentChanged, this, &PreviewPanel::hideSecrets);
    connect(&workspace->access, &SiteAccess::placeChanged, this, &PreviewPanel::hideSecrets);
    connect(&workspace->selection, &Selection::changed, this, &PreviewPanel::followSelection);
    connectPage();
}

void PreviewPanel::connectPage()
{
    connect(m_tree, &FileTree::searched, m_page, &FilePage::markFound);
    connect(m_tree, &FileTree::saveAllWanted, this, &PreviewPanel::saveAllWanted);
    connect(m_owner, &FileOwner::designWanted, this, &PreviewPanel::designWanted);
    connect(m_owner, &FileOwner::fileChosen, this, &PreviewPanel::chooseFile);
    connect(m_page, &FilePage::viewChanged, this, [this] {
        hideSecrets();
        showState();
    });
    connect(m_page, &FilePage::revealAsked, this, &PreviewPanel::askToReveal);
    connect(m_page, &FilePage::hideAsked, this, &PreviewPanel::hideSecrets);
    connect(m_page, &FilePage::copyAsked, this, &PreviewPanel::copy);
    connect(m_page, &FilePage::saveAsked, this, &PreviewPanel::save);
    // Whoever goes on to another part of the window no longer reads here.
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) {
        if (now != nullptr && now->window() == window() && !isAncestorOf(now)) {
            hideSecrets();
        }
    });
}

QWidget *PreviewPanel::makeBanner()
{
    m_banner = new QFrame;
    m_banner->setObjectName(u"previewBanner"_s);
    m_banner->setProperty("role", u"help"_s);
    m_bannerText = new QLabel;
    m_bannerText->setWordWrap(true);
    auto *open = new QPushButton(tr("Open &Problems"));
    open->setObjectName(u"previewProblems"_s);
    open->setProperty("role", u"link"_s);
    connect(open, &QPushButton::clicked, this, &PreviewPanel::problemsRequested);
    auto *row = new QHBoxLayout(m_banner);
    row->setContentsMargins(Theme::instance()->wideGap(), 0, Theme::instance()->gap(), 0);
    row->addWidget(m_bannerText, 1);
    row->addWidget(open);
    m_banner->hide();
    return m_banner;
}

void PreviewPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_source->setWatched(true);
    if (m_mustFollowAgain) {
        followSelection();
    }
}

void PreviewPanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    hideSecrets();
    m_source->setWatched(false);
}

void PreviewPanel::showState()
{
    const Baseline baseline
        = m_page->view() == FileView::DiskDifference ? Baseline::Disk : Baseline::Deploy;
    const PreviewState &state = m_source->state();
    m_tree->setState(state, baseline, m_source->input().castle);
    showBanner();
    if (m_editsCastle) {
        chooseFile(state.preview.castleFile);
    } else if (m_mustFollowAgain || !state.paths(baseline).contains(m_page->file())) {
        followSelection();
    } else {
        m_tree->setCurrentFile(m_page->file());
        showFile();
    }
}

void PreviewPanel::showBanner()
{
    const DocumentSession &session = m_workspace->session;
    const auto &problems = m_source->state().preview.problems;
    if (!session.isReadable()) {
        m_bannerText->setText(tr(
            "The castle file cannot be parsed; these files come from its last readable version."));
    } else if (!problems.isEmpty()) {
        m_bannerText->setText(tr("Some files are missing: %1").arg(problems.first().message));
    } else {
        m_bannerText->setText(tr("The castle has errors; these files are not complete."));
    }
    m_banner->setVisible(hasErrors(session.diagnostics()) || !problems.isEmpty());
}

void PreviewPanel::showFile()
{
    const QString path = m_page->file();
    if (path.isEmpty() || m_isRevealed) {
        return;
    }
    m_page->setContent(
        contentOf(m_source->input(), m_source->state(), path, m_page->view(), m_page->lines()));
    m_page->setSecrets(isSecret(path) ? FilePage::Secrets::Hidden : FilePage::Secrets::None);
    m_owner->showFile(m_source->input(), m_source->state(), path);
}

QString PreviewPanel::fileText() const
{
    const GeneratedFile *file = m_source->state().preview.find(m_page->file());
    return m_isRevealed || file == nullptr ? m_page->code()->toPlainText()
                                           : QString::fromUtf8(file->content);
}

void PreviewPanel::editCastle()
{
    m_page->showAllLines();
    chooseFile(m_source->state().preview.castleFile);
}

bool PreviewPanel::isSecret(const QString &path) const
{
    const GeneratedFile *file = m_source->state().preview.find(path);
    return file != nullptr && file->sensitivity == Sensitivity::Secret;
}

void PreviewPanel::followSelection()
{
    if (m_isFollowing || m_editor->isAncestorOf(QApplication::focusWidget())) {
        return; // the editor selects the item at its cursor
    }
    if (!isVisible() || m_source->state().preview.files.isEmpty()) {
        m_mustFollowAgain = true;
        m_editsCastle = false;
        return;
    }
    const QScopedValueRollback guard(m_isFollowing, true);
    m_mustFollowAgain = m_source->input().castle != m_workspace->access.castle();
    chooseFile(fileOfItem(
        m_source->input().castle, m_source->state().preview, m_workspace->selection.current()));
}

/// A file was picked in the tree, by a link or by its item: all of these shall agree.
void PreviewPanel::chooseFile(const QString &path)
{
    const bool isCastle = path == m_source->state().preview.castleFile;
    m_mustFollowAgain &= m_isFollowing;
    m_editsCastle = isCastle && !m_mustFollowAgain;
    m_page->openFile(path, isCastle);
    hideSecrets();
    m_tree->setCurrentFile(path);
    showFile();
    if (!m_isFollowing && !isCastle) {
        const QScopedValueRollback guard(m_isFollowing, true);
        m_workspace->selection.select(itemOfFile(m_source->input().castle, path));
    }
}

} // namespace castello
