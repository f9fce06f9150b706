// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/import/importfiles.h"

#include "model/document/realpath.h"
#include "model/import/filekinds.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The folder that all are in or below: files name each other from there.
QDir commonFolder(const QStringList &paths)
{
    const auto folderOfPath = [](const QString &path) {
        const QFileInfo info(path);
        return QDir::cleanPath(info.isDir() ? info.absoluteFilePath() : info.absolutePath());
    };
    QDir common(folderOfPath(paths.value(0)));
    for (const QString &path : paths) {
        while (!QString(folderOfPath(path) + u'/')
                   .startsWith(common.isRoot() ? common.path() : common.path() + u'/')
            && common.cdUp()) { }
    }
    return common;
}

QString largerThanTheLimit()
{
    return ImportText::tr("larger than the import limit of %1 MiB").arg(kLargestImportedFile >> 20);
}

class FileCollector
{
public:
    FileCollector(const QDir &folder, std::stop_token stop)
        : m_folder(folder)
        , m_stop(std::move(stop))
    { }

    /// Before any file is read, so that a limit is told at once.
    Result<void> list(const QFileInfo &info, bool isNamed)
    {
        const QString name = m_folder.relativeFilePath(info.absoluteFilePath());
        if (m_stop.stop_requested()) {
            return failure(ErrorCode::Cancelled, ImportText::tr("The import was stopped"));
        }
        if (++m_count > kMostImportedFiles || m_bytes > kLargestImport) {
            return tooMuch();
        }
        if (info.isDir() && (isNamed || !info.isSymLink())) {
            for (const QFileInfo &inner : QDir(info.filePath())
                     .entryInfoList(QDir::Dirs | QDir::Files | QDir::NoDotAndDotDot)) {
                if (auto listed = list(inner, false); !listed) {
                    return listed;
                }
            }
            return {};
        }
        const bool isWanted = mayBeImported(name);
        if (!isNamed
            && (!isWanted || !info.isFile()
                || !isInside(m_folder.path(), m_folder.filePath(name)))) {
            passBy(name,
                isWanted ? ImportText::tr("symbolic link, which the import does not follow")
                         : noInputRemark());
        } else if (info.size() > kLargestImportedFile
            && (!isNamed || !isWanted || info.suffix().isEmpty())) {
            passBy(name, largerThanTheLimit());
        } else {
            m_bytes += info.size() > kLargestImportedFile ? 0 : info.size();
            m_files.append({info.filePath(), isNamed});
        }
        return {};
    }

    Result<ImportSources> read()
    {
        if (m_bytes > kLargestImport) {
            return tooMuch();
        }
        for (const auto &[path, isNamed] : std::as_const(m_files)) {
            const QString name = m_folder.relativeFilePath(QFileInfo(path).absoluteFilePath());
            const auto text = readImportedFile(path);
            if (text) {
                m_sources.files.append({name, *text});
            } else if (isNamed) {
                return std::unexpected(text.error());
            } else {
                passBy(name, text.error().message);
            }
        }
        return m_sources;
    }

private:
    static std::unexpected<Error> tooMuch()
    {
        return failure(ErrorCode::InvalidInput,
            ImportText::tr("The import is limited to %1 files and %2 MiB; specify the folder of a "
                           "single cluster")
                .arg(kMostImportedFiles)
                .arg(kLargestImport >> 20));
    }

    void passBy(const QString &name, const QString &reason)
    {
        m_sources.notes.append({ImportNote::Kind::PassedBy, {name}, {}, reason});
    }

    QDir m_folder;
    std::stop_token m_stop;
    QList<std::pair<QString, bool>> m_files; ///< and whether it was named itself
    qsizetype m_count = 0;
    qint64 m_bytes = 0;
    ImportSources m_sources;
};

} // namespace

Result<QByteArray> readImportedFile(const QString &path)
{
    QFile file(path);
    const QString shown = QDir::toNativeSeparators(path);
    if (!(path == u"-" ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly))) {
        return failure(ErrorCode::NotFound,
            ImportText::tr("“%1” is not a readable file; specify the files to import").arg(shown));
    }
    QByteArray text;
    for (QByteArray piece; file.size() <= kLargestImportedFile
        && text.size() <= kLargestImportedFile && !(piece = file.read(1 << 16)).isEmpty();) {
        text += piece;
    }
    if (std::max(file.size(), qint64(text.size())) > kLargestImportedFile) {
        return failure(ErrorCode::InvalidInput, u"“%1” %2"_s.arg(shown, largerThanTheLimit()));
    }
    return text;
}

Result<CollectedFiles> collectFiles(const QStringList &paths, const std::stop_token &stop)
{
    if (paths.isEmpty()) {
        return CollectedFiles();
    }
    const QDir folder = commonFolder(paths);
    FileCollector collector(folder, stop);
    for (const QString &path : paths) {
        if (const auto listed = collector.list(QFileInfo(path), true); !listed) {
            return std::unexpected(listed.error());
        }
    }
    auto sources = collector.read();
    if (!sources) {
        return std::unexpected(sources.error());
    }
    sources->readBeside = [folder](const QString &name) -> std::optional<QByteArray> {
        const QString path = folder.filePath(name);
        if (!QFileInfo(path).isFile() || !isInside(folder.path(), folder.filePath(name))) {
            return std::optional<QByteArray>();
        }
        const auto text = readImportedFile(path);
        return text ? std::optional(*text) : std::nullopt;
    };
    sources->listBeside = [folder](const QString &inner) {
        QStringList names = QDir(folder.filePath(inner)).entryList(QDir::Files);
        for (QString &name : names) {
            name = pathFrom(inner, name);
        }
        return names;
    };
    return CollectedFiles {*sources, folder.path()};
}

} // namespace castello
