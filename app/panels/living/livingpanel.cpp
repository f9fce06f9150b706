// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/livingpanel.h"

#include "app/widgets/emptypage.h"
#include "app/widgets/focus.h"
#include "app/widgets/parts.h"
#include "app/workspace.h"
#include "qml/theme/theme.h"

#include <QCheckBox>
#include <QEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QShortcut>
#include <QStackedLayout>

namespace castello {

using namespace Qt::StringLiterals;

LivingPanel::LivingPanel(Workspace *workspace, QString purpose, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
    , m_purpose(std::move(purpose))
    , m_pages(new QStackedLayout(this))
    , m_empty(new EmptyPage)
{
    m_pages->addWidget(m_empty);
    connect(m_empty, &EmptyPage::clicked, &monitor(), &CastleMonitor::lookNow);
}

bool LivingPanel::event(QEvent *event)
{
    constexpr int kOneRow = 640;
    if (event->type() == QEvent::Resize && m_bar != nullptr) {
        m_bar->setDirection(width() < kOneRow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    } else if (event->type() == QEvent::Show || event->type() == QEvent::Hide) {
        m_isInFront = event->type() == QEvent::Show;
        Q_EMIT frontChanged();
    }
    return QWidget::event(event);
}

void LivingPanel::fill(const QList<QWidget *> &bar, const QList<QWidget *> &content)
{
    const Theme &theme = *Theme::instance();
    auto *page = new QWidget;
    page->setSizePolicy(
        QSizePolicy::Ignored, QSizePolicy::Ignored); // its tab's neighbours may need less
    m_pages->addWidget(page);
    auto *column = new QVBoxLayout(page);
    column->setContentsMargins({});
    column->setSpacing(0);
    m_bar = newRow({{bar.first(), 1}}, theme.gap(), {12, 8, 12, 4});
    column->addWidget(newFrame({}, m_bar));
    QBoxLayout *rest = newRow({});
    m_bar->addLayout(rest);
    for (QWidget *part : bar.sliced(1)) {
        rest->addWidget(part);
    }
    for (QWidget *part : content) {
        column->addWidget(part, part == content.first() ? 1 : 0);
    }
    chainTab(m_empty, QList<QWidget *> {m_empty->button()} + bar + content);
    connect(&monitor(), &CastleMonitor::changed, this, &LivingPanel::showPhase);
    showPhase();
}

void LivingPanel::showBar(bool isShown)
{
    m_bar->parentWidget()->setVisible(isShown);
}

QCheckBox *LivingPanel::makeScopeBox()
{
    m_scope = new QCheckBox(this);
    m_scope->setObjectName(u"onlySelected"_s);
    m_scope->setChecked(true);
    m_scope->setToolTip(tr("Shows only entries for the item that is selected on the canvas"));
    const auto follow = [this] {
        const QString path = m_workspace->selection.current();
        m_scope->setText(tr("Only %1").arg(path.section(u'.', -1).replace(u'&', "&&"_L1)));
        m_scope->setHidden(path.isEmpty() || m_isOfSelection);
    };
    follow();
    connect(&m_workspace->selection, &Selection::changed, this, follow);
    connect(&m_workspace->selection, &Selection::changed, this, &LivingPanel::scopeChanged);
    connect(m_scope, &QCheckBox::toggled, this, &LivingPanel::scopeChanged);
    return m_scope;
}

LivingPanel *LivingPanel::narrowedToSelection()
{
    m_isOfSelection = true;
    m_scope->hide();
    return this;
}

QLineEdit *LivingPanel::makeSearch(const QString &name, const QString &spokenName)
{
    auto *search = new QLineEdit;
    search->setObjectName(name);
    search->setPlaceholderText(tr("Filter"));
    search->setAccessibleName(spokenName);
    auto *shortcut = new QShortcut(QKeySequence::Find, this);
    shortcut->setContext(Qt::WidgetWithChildrenShortcut);
    connect(shortcut, &QShortcut::activated, search, [search] {
        search->selectAll();
        search->setFocus(Qt::ShortcutFocusReason);
    });
    return search;
}

QString LivingPanel::scope() const
{
    return m_scope != nullptr && m_scope->isChecked() ? m_workspace->selection.current()
                                                      : QString();
}

CastleMonitor &LivingPanel::monitor() const
{
    return m_workspace->monitor;
}

void LivingPanel::showPhase()
{
    const bool isKnown = monitor().health()->rowCount() > 0;
    if (monitor().phase() == CastleMonitor::Phase::Failed) {
        m_empty->tell(
            tr("Castello cannot query the cluster"), monitor().summary(), tr("Try again"));
    } else if (!isKnown) {
        m_empty->tell(monitor().summary(), m_purpose);
    }
    turnPage(m_pages, isKnown ? 1 : 0);
}

} // namespace castello
