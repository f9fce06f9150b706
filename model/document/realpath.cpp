// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/document/realpath.h"

#include "model/base/text.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Removes the root from the parts of a path and returns it: nothing, a drive, `//server` on
/// Windows, or `:` for a resource.
QString takeRoot(QStringList &parts)
{
#ifdef Q_OS_WIN
    if (parts.size() > 2 && parts[0].isEmpty() && parts[1].isEmpty()) {
        parts.remove(0, 2);
        return u"//"_s + parts.takeFirst().toLower();
    }
#endif
    return parts.takeFirst().toUpper(); // c: is C:
}

/// Empty for a loop of links.
QString realPathOf(const QString &path)
{
    constexpr int kMostLinks = 40;
    const auto absolute = [](const QString &base, const QString &name) {
        return QDir::isAbsolutePath(name) ? name : base + u'/' + name;
    };
#ifdef Q_OS_WIN // resolves `..` before links, and has a current folder on each drive
    QStringList rest = QFileInfo(path.isEmpty() ? u"."_s : path).absoluteFilePath().split(u'/');
#else
    // Not cleaned first: `link/..` is the parent of the link's target.
    QStringList rest = absolute(QDir::currentPath(), path).split(u'/');
#endif
    QString resolved = takeRoot(rest);
    for (int links = 0; !rest.isEmpty();) {
        const QString name = rest.takeFirst();
        const QFileInfo next(resolved + u'/' + name);
        if (name == u"..") {
            resolved.truncate(
                resolved.contains(u'/') ? resolved.lastIndexOf(u'/') : resolved.size());
        } else if (name.isEmpty() || name == u".") {
            continue;
        } else if (!next.isSymbolicLink() && !next.isJunction()) {
            resolved += u'/' + name;
        } else if (++links > kMostLinks) {
            return {};
        } else {
            const QString target = next.isJunction() ? next.junctionTarget() : next.readSymLink();
            rest = absolute(resolved, QDir::fromNativeSeparators(target)).split(u'/') + rest;
            resolved = takeRoot(rest);
        }
    }
    return resolved + u'/';
}

} // namespace

bool isInside(const QString &folder, const QString &path)
{
    // Windows also finds .git with dots or spaces at the end, as a stream, and by its short name.
    static const QRegularExpression gitFolder(
        uR"(/(\.git|git~1)[. ]*[/:])"_s, QRegularExpression::CaseInsensitiveOption);
    const QString top = realPathOf(folder);
    const QString real = realPathOf(path);
    return !top.isEmpty() && real.startsWith(top)
        && !real.sliced(top.size() - 1).contains(gitFolder);
}

Result<void> requireInside(const QString &folder, const QString &path)
{
    if (isInside(folder, path)) {
        return {};
    }
    return failure(ErrorCode::InvalidInput,
        Text::tr(
            "%1 points outside %2, directly or through a symbolic link, so Castello does not use "
            "it. Keep the file in that folder. If you did not write this castle, do not trust it")
            .arg(QDir::toNativeSeparators(path), QDir::toNativeSeparators(folder)));
}

QString castleBoundary(const QString &folder)
{
    const QString home = realPathOf(QDir::homePath());
    for (QString above = realPathOf(folder); above.count(u'/') > 1 && !home.startsWith(above);
        above.truncate(above.lastIndexOf(u'/', -2) + 1)) {
        if (QFileInfo::exists(above + u".git"_s)) {
            return above.chopped(1);
        }
    }
    return folder;
}

} // namespace castello
