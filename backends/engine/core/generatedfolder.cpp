// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/generatedfolder.h"

#include "model/document/realpath.h"

#include <QCryptographicHash>
#include <QDir>
#include <QSet>

#include <set>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView kLists(".castello/");

/// Files as we wrote them: relative path, and hash in hex.
using Sums = std::set<std::pair<QString, QByteArray>>;

QByteArray sumOf(const QByteArray &content)
{
    return QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex();
}

/// Empty when there is no such file. Git on Windows may end lines in its own way.
QByteArray textOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll() : QByteArray();
}

/// Lines that name a file outside the folder are passed over.
Sums readSums(const QDir &root, const QString &list)
{
    Sums sums;
    for (const QByteArray &line : textOf(root.filePath(list)).split('\n')) {
        const qsizetype gap = line.indexOf("  ");
        const QString path = QString::fromUtf8(line.mid(gap + 2));
        if (gap > 0 && QDir::isRelativePath(path) && isInside(root.path(), root.filePath(path))) {
            sums.emplace(path, line.first(gap));
        }
    }
    return sums;
}

Result<QStringList> writeSums(const QDir &root, const QString &list, const Sums &sums)
{
    QByteArray lines;
    for (const auto &[path, sum] : sums) {
        lines += sum + "  " + path.toUtf8() + '\n';
    }
    const bool isNeeded = !lines.isEmpty() || root.exists(list);
    return isNeeded ? writeGeneratedFiles(root.path(), {{list, lines}}, {}) : QStringList();
}

QSet<QString> pathsOfOtherCastles(const QDir &root, const QString &ourList)
{
    QSet<QString> paths;
    for (const QString &name : QDir(root.filePath(kLists)).entryList({u"*.sha256"_s})) {
        if (kLists + name != ourList) {
            for (const auto &[path, sum] : readSums(root, kLists + name)) {
                paths.insert(path);
            }
        }
    }
    return paths;
}

} // namespace

Result<FolderFindings> updateGeneratedFolder(const QString &folder,
    const QUuid &castle,
    const QList<GeneratedFile> &files,
    const FileEncryption &encryption)
{
    const QDir root(folder);
    const QString list = writtenListOf(castle);
    const Sums before = readSums(root, list);
    Sums after;
    QList<GeneratedFile> ours;
    QSet<QString> wantedPaths;
    FolderFindings findings;
    for (const GeneratedFile &file : files) {
        const QString path = writtenPath(file);
        wantedPaths.insert(path);
        if (const auto inside = requireInside(folder, root.filePath(path)); !inside) {
            return std::unexpected(inside.error()); // before anything is written
        }
        const bool isThere = root.exists(path);
        const QByteArray present = textOf(root.filePath(path));
        const bool isOurs = !isThere || before.contains({path, sumOf(present)});
        auto wanted
            = encryptFile(file, isThere ? std::optional(present) : std::nullopt, encryption);
        if (!wanted && isOurs) {
            wanted = encryptFile(file, {}, encryption); // it was for other operators
            if (!wanted) {
                return std::unexpected(Error(wanted.error()).within(root.filePath(path)));
            }
        }
        if (isOurs || (wanted && wanted->content == present)) {
            ours.append(*wanted);
            after.emplace(path, sumOf(wanted->content));
        } else {
            findings.leftAlone.append(path);
        }
    }
    const QSet<QString> others = pathsOfOtherCastles(root, list);
    for (const auto &[path, sum] : before) {
        const bool isWanted = wantedPaths.contains(path);
        if (!isWanted && sumOf(textOf(root.filePath(path))) == sum) {
            after.emplace(path, sum);
            if (!others.contains(path)) {
                findings.outdated.append(path);
            }
        } else if (findings.leftAlone.contains(path)) {
            after.emplace(path, sum); // a person may put it back
        }
    }
    Sums during = before; // whoever is killed while writing leaves some files old and some new
    during.insert(after.begin(), after.end());
    return writeSums(root, list, during)
        .and_then([&](const QStringList &) { return writeGeneratedFiles(folder, ours, {}); })
        .and_then([&](const QStringList &) { return writeSums(root, list, after); })
        .transform([&](const QStringList &) { return findings; });
}

QString writtenListOf(const QUuid &castle)
{
    return kLists + castle.toString(QUuid::WithoutBraces) + ".sha256"_L1;
}

bool isAsWritten(const QString &folder, const QUuid &castle, const QString &path)
{
    const QDir root(folder);
    return readSums(root, writtenListOf(castle))
        .contains({path, sumOf(textOf(root.filePath(path)))});
}

} // namespace castello
