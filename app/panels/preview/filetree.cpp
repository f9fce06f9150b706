// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/preview/filetree.h"

#include "app/panels/preview/filetreemodel.h"
#include "app/widgets/itemmarks.h"
#include "app/widgets/parts.h"
#include "app/widgets/segments.h"
#include "app/widgets/style/icons.h"
#include "qml/theme/theme.h"

#include <QLineEdit>
#include <QPainter>
#include <QScopedValueRollback>
#include <QSortFilterProxyModel>
#include <QStyledItemDelegate>
#include <QTreeView>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kIcon = 14;
constexpr int kLeastWidth = 210; ///< shows the name of a machine's file

ItemState stateOfChange(ChangeMark change)
{
    return change == ChangeMark::Added  ? ItemState::Planned
        : change == ChangeMark::Removed ? ItemState::Leaving
                                        : ItemState::Changing;
}

/// A name, and at the right a lock and the sign of its change.
class FileDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter,
        const QStyleOptionViewItem &option,
        const QModelIndex &index) const override
    {
        const Theme &theme = *Theme::instance();
        painter->save();
        QFont font = option.font;
        font.setWeight(FileTreeModel::isFile(index) ? QFont::Normal : QFont::DemiBold);
        painter->setFont(font);
        if (option.state & QStyle::State_Selected) {
            painter->setRenderHint(QPainter::Antialiasing);
            painter->setPen(
                option.state & QStyle::State_HasFocus ? QPen(theme.accent()) : Qt::NoPen);
            painter->setBrush(theme.accentSoft());
            painter->drawRoundedRect(QRectF(option.rect).adjusted(0.5, 0.5, -0.5, -0.5),
                theme.smallGap(),
                theme.smallGap());
        }
        QRect line = option.rect.adjusted(theme.smallGap(), 0, -theme.gap(), 0);
        const auto change = index.data(FileTreeModel::ChangeRole).value<ChangeMark>();
        if (change != ChangeMark::None) {
            paintState(*painter,
                QRectF(line.right() - 13, line.center().y() - 6, 13, 13),
                stateOfChange(change));
            line.setRight(line.right() - kIcon - theme.smallGap());
        }
        if (index.data(FileTreeModel::SecretRole).toBool()) {
            const QRect place(line.right() - kIcon, line.center().y() - kIcon / 2, kIcon, kIcon);
            icon(u"lock"_s, IconTint::Muted).paint(painter, place);
            line.setRight(place.left() - theme.smallGap());
        }
        if (FileTreeModel::isFile(index)) {
            index.data(Qt::DecorationRole)
                .value<QIcon>()
                .paint(painter, line.left(), line.center().y() - 8, 18, 18);
            line.setLeft(line.left() + 26);
        }
        painter->setPen(change == ChangeMark::None ? theme.text() : theme.pending());
        painter->drawText(line,
            Qt::AlignLeft | Qt::AlignVCenter,
            painter->fontMetrics().elidedText(
                index.data().toString(), Qt::ElideMiddle, line.width()));
        painter->restore();
    }

    [[nodiscard]] QSize sizeHint(
        const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {option.fontMetrics.horizontalAdvance(index.data().toString()) + 4 * kIcon,
            option.fontMetrics.height() + 11};
    }
};

} // namespace

class FileTree::Filter : public QSortFilterProxyModel
{
public:
    using QSortFilterProxyModel::QSortFilterProxyModel;

    void set(const QString &words, bool wantsChanged)
    {
        m_words = words;
        m_wantsChanged = wantsChanged;
        invalidateFilter();
    }

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override
    {
        const QModelIndex file = sourceModel()->index(row, 0, parent);
        const auto has = [&](int role) {
            return file.data(role).toString().contains(m_words, Qt::CaseInsensitive);
        };
        return (!m_wantsChanged
                   || file.data(FileTreeModel::ChangeRole).value<ChangeMark>() != ChangeMark::None)
            && (has(FileTreeModel::PathRole) || has(FileTreeModel::ContentRole));
    }

private:
    QString m_words;
    bool m_wantsChanged = false;
};

FileTree::FileTree(QWidget *parent)
    : QWidget(parent)
    , m_model(new FileTreeModel(this))
    , m_filter(new Filter(this))
    , m_scope(new Segments(tr("Files")))
    , m_search(new QLineEdit)
    , m_view(new QTreeView)
{
    m_filter->setSourceModel(m_model);
    m_filter->setRecursiveFilteringEnabled(true);

    m_view->setModel(m_filter);
    m_view->setObjectName(u"previewFiles"_s);
    m_view->setAccessibleName(tr("Files"));
    m_view->setHeaderHidden(true);
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setIndentation(12);
    m_view->setUniformRowHeights(true);
    m_view->setItemDelegate(new FileDelegate(m_view)); // draws all of a line
    m_view->setStyleSheet(u"QTreeView { selection-background-color: transparent; }"
                          "QTreeView::item { background: transparent; border: none; }"_s);
    m_search->setObjectName(u"previewFilter"_s);
    m_search->setPlaceholderText(tr("Find a file or a line"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_scope->add(u"allFiles"_s, tr("All", "files"));
    m_scope->add(u"changedFiles"_s, tr("Changed %1", "files").arg(0));
    QPushButton *save = newButton(u"saveAllFiles"_s, tr("Save all files…"));
    setMinimumWidth(kLeastWidth);
    QBoxLayout *head
        = newColumn({newRow({newLabel(tr("Files"), u"heading"_s), nullptr, m_scope}), m_search},
            8,
            {12, 8, 12, 0});
    setLayout(newColumn({head,
        {newRow({m_view}, 0, {8, 0, 0, 0}), 1},
        newFrame(u"footer"_s, newRow({save}, 0, {12, 8, 12, 8}))}));

    connect(save, &QPushButton::clicked, this, &FileTree::saveAllWanted);
    connect(m_search, &QLineEdit::textChanged, this, &FileTree::filter);
    connect(m_search, &QLineEdit::textChanged, this, &FileTree::searched);
    connect(m_scope, &Segments::chosen, this, &FileTree::changeScope);
    connect(m_view->selectionModel(),
        &QItemSelectionModel::currentChanged,
        this,
        [this](const QModelIndex &current) {
            if (!m_isFollowing && FileTreeModel::isFile(current)) {
                m_open = current.data(FileTreeModel::PathRole).toString();
                Q_EMIT fileChosen(m_open);
            }
        });
    connect(Theme::instance(), &Theme::changed, m_view->viewport(), qOverload<>(&QWidget::update));
}

FileTree::~FileTree()
{
    m_view->selectionModel()->disconnect(this); // it tells of its end
}

void FileTree::setState(const PreviewState &state, Baseline baseline, const Castle &castle)
{
    const QScopedValueRollback guard(m_isFollowing, true);
    const bool wasEmpty = m_model->rowCount() == 0;
    m_model->setState(state, baseline, castle);
    const auto changed = std::ranges::count_if(state.paths(baseline),
        [&](const QString &path) { return state.changeOf(path, baseline) != ChangeMark::None; });
    m_scope->at(1)->setText(tr("Changed %1", "files").arg(changed));
    if (wasEmpty) {
        m_view->expandAll();
        m_view->collapse(m_filter->mapFromSource(m_model->indexOf(u"tofu"_s)));
    } else if (m_scope->current() == 1) {
        filter(); // folders have got or lost changed files
    }
}

void FileTree::setCurrentFile(const QString &path)
{
    const QScopedValueRollback guard(m_isFollowing, true);
    m_open = path;
    const QModelIndex index = m_filter->mapFromSource(m_model->indexOf(path));
    m_view->setCurrentIndex(index);
    if (index.isValid()) {
        m_view->scrollTo(index);
    }
}

void FileTree::filter()
{
    const QScopedValueRollback guard(m_isFollowing, true);
    m_filter->set(m_search->text(), m_scope->current() == 1);
    m_view->expandAll();
    setCurrentFile(m_open); // else the view highlights a neighbour of a file that is filtered out
}

void FileTree::changeScope()
{
    filter();
    if (m_view->currentIndex().isValid()) {
        return;
    }
    QModelIndex first = m_filter->index(0, 0);
    while (first.isValid() && !FileTreeModel::isFile(first)) {
        first = m_filter->index(0, 0, first);
    }
    if (first.isValid()) {
        const QString path = first.data(FileTreeModel::PathRole).toString();
        setCurrentFile(path);
        Q_EMIT fileChosen(path);
    }
}

} // namespace castello
