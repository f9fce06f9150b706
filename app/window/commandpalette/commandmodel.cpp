// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commandpalette/commandmodel.h"

#include "app/window/commandpalette/fuzzymatch.h"
#include "app/window/commands/counterparts.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Whether it takes something away or breaks something, and so is never taken for a few of its
/// letters.
bool isDrastic(const QAction *action)
{
    static const QStringList ids
        = QStringLiteral("edit.undo edit.redo edit.delete edit.countDown run.destroy run.resetLab "
                         "flux.suspend cluster.restart cluster.drain")
              .split(u' ');
    const QString id = action->objectName();
    const bool endsDrill = id == u"drill.end" && action->isEnabled();
    return ids.contains(id) || (id.startsWith(u"drill.") && !endsDrill);
}

constexpr int kNotMeant = -1; ///< a score
constexpr int kWholeWords = 1000; ///< more, for a text that has the word; twice if it begins so
constexpr int kBeginning = 100; ///< more, for a text that begins with the typed letters

/// Whether several typed words all begin words of the text, in any order, or are their plurals.
bool hasAllWords(const QString &text, const QString &typed)
{
    const QStringList words = typed.split(u' ', Qt::SkipEmptyParts);
    return words.size() > 1 && std::ranges::all_of(words, [&text](const QString &word) {
        const QString stem = word.size() > 3 && word.endsWith(u's') ? word.chopped(1) : word;
        return (u' ' + text).contains(u' ' + stem, Qt::CaseInsensitive);
    });
}

std::optional<int> scoreOf(const QAction *action, const QString &typed)
{
    const QString text = plainText(action);
    if (!text.startsWith(typed, Qt::CaseInsensitive)) {
        const QStringList words
            = typed.size() < 3 || (isDrastic(action) && action->objectName() != u"edit.delete")
            ? QStringList()
            : searchWordsOf(action->objectName());
        if (words.contains(typed, Qt::CaseInsensitive)
            || (!isDrastic(action) && hasAllWords(text, typed))) {
            return kWholeWords;
        }
        const bool beginsWord = std::ranges::any_of(words, [&typed](const QString &word) {
            return (u' ' + word).contains(u' ' + typed, Qt::CaseInsensitive);
        });
        if (beginsWord && !isDrastic(action) && !fuzzyScore(typed, text)) {
            return 0;
        }
        const bool hasWord = text.split(u' ').contains(typed, Qt::CaseInsensitive);
        return isDrastic(action) ? std::nullopt : fuzzyScore(typed, text).transform([&](int score) {
            return score + (hasWord ? kWholeWords : 0);
        });
    }
    const bool endsAtAWord
        = !typed.isEmpty() && (text.size() == typed.size() || !text.at(typed.size()).isLetter());
    if (!endsAtAWord && isDrastic(action)) {
        return kNotMeant;
    }
    // What cannot be used now gives way to what can, unless all of it was typed.
    const bool isMeant = action->isEnabled() || text.size() == typed.size();
    return fuzzyScore(typed, text).value_or(0)
        + (!isMeant || typed.isEmpty() ? 0
                : endsAtAWord          ? 2 * kWholeWords
                                       : kBeginning);
}

} // namespace

CommandModel::CommandModel(const ActionRegistry *actions, QObject *parent)
    : QAbstractListModel(parent)
    , m_actions(actions)
{
    search({});
}

void CommandModel::search(const QString &typed)
{
    struct Hit
    {
        QAction *action;
        int score;
        qsizetype age; ///< place among those used last
    };
    QList<Hit> hits;
    for (QAction *action :
        m_actions->actions() + (typed.isEmpty() ? QList<QAction *>() : m_findables)) {
        const auto score = scoreOf(action, typed.trimmed());
        // “Go to” shows a panel and focuses it, so its toggle would only be a second entry.
        const bool isDuplicate = !typed.isEmpty() && action->property("togglesPanel").toBool();
        if (score && action->isVisible() && !isDuplicate) {
            const qsizetype age = m_actions->recent().indexOf(action);
            hits.append({action, *score, age < 0 ? m_actions->recent().size() : age});
        }
    }
    if (hits.isEmpty() && typed.trimmed().contains(u' ')) { // “blog replicas” finds the blog
        const QString name = typed.trimmed().section(u' ', 0, 0) + u" ("_s;
        for (QAction *action : std::as_const(m_findables)) {
            if (plainText(action).startsWith(name, Qt::CaseInsensitive)) {
                hits.append({action, 0, 0});
            }
        }
    }
    std::ranges::stable_sort(hits, [](const Hit &a, const Hit &b) {
        return std::tuple(-a.score, !a.action->isEnabled(), a.age)
            < std::tuple(-b.score, !b.action->isEnabled(), b.age);
    });
    m_isFirstMeant = !hits.isEmpty() && hits.first().score != kNotMeant;
    beginResetModel();
    m_found.clear();
    for (const Hit &hit : hits) {
        m_found.append(hit.action);
    }
    endResetModel();
}

QAction *CommandModel::actionAt(const QModelIndex &index) const
{
    return index.isValid() ? m_found.at(index.row()) : nullptr;
}

int CommandModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_found.size());
}

QVariant CommandModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const QAction *action = m_found.at(index.row());
    switch (role) {
    case Qt::DisplayRole:
        return plainText(action);
    case Qt::ToolTipRole:
        return action->toolTip();
    case Qt::AccessibleTextRole:
        return action->isEnabled()
            ? plainText(action)
            : tr("%1, not available: %2").arg(plainText(action), obstacle(action));
    case ShortcutRole:
        return action->shortcut().toString(QKeySequence::NativeText);
    case ReasonRole:
        return action->isEnabled()       ? QString()
            : obstacle(action).isEmpty() ? tr("Not available now")
                                         : obstacle(action);
    default:
        return {};
    }
}

} // namespace castello
