// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/showdoctor.h"

#include "model/base/text.h"
#include "model/doctor/fluxdoctor.h"
#include "model/doctor/helmfiles.h"
#include "model/document/castledocument.h"

#include <QDir>
#include <QDirIterator>
#include <QJsonArray>

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QJsonArray showFindings(const Console &console, const FluxExamination &found, const QString &place)
{
    QJsonArray shown;
    for (const FluxFinding &finding : found.findings) {
        Diagnostic tagged = finding.diagnostic;
        tagged.summary += u" [%1]"_s.arg(tagged.rule);
        console.print(
            formatDiagnostic(tagged, QDir::cleanPath(QDir(place).filePath(finding.file))));
        QJsonObject object = diagnosticToJson(finding.diagnostic);
        object.insert(u"file", finding.file);
        shown.append(object);
    }
    if (found.findings.isEmpty()) {
        console.print(Text::tr("No problems found."));
    }
    return shown;
}

QJsonArray showForecasts(const Console &console, const FluxExamination &found)
{
    if (!found.forecasts.isEmpty()) {
        console.print(Text::tr("Estimated time on a new cluster from the start of Flux until each "
                               "of these applications responds:"));
    }
    QJsonArray shown;
    for (const FluxForecast &forecast : found.forecasts) {
        const qint64 seconds = forecast.time.count();
        const QString time
            = u"  %1:%2  "_s.arg(seconds / 60, 2).arg(seconds % 60, 2, 10, QChar(u'0'));
        console.print(time
            + (forecast.path.isEmpty() ? forecast.name
                                       : Text::tr("%1, after its dependencies %2")
                                             .arg(forecast.name, forecast.path.join(u" → "))));
        shown.append(QJsonObject {{u"name"_s, forecast.name},
            {u"seconds"_s, seconds},
            {u"after"_s, QJsonArray::fromStringList(forecast.path)}});
    }
    return shown;
}

} // namespace

QMap<QString, QByteArray> readRepositoryFolder(const QString &folder)
{
    static const QStringList endings {u"yaml"_s, u"yml"_s, u"json"_s, QString()};
    constexpr qint64 kLargest = 17 << 20; // more than the YAML reader takes, which says so
    QMap<QString, QByteArray> files;
    for (QDirIterator it(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        it.hasNext();) {
        QFile file(it.next());
        const QString path = QDir(folder).relativeFilePath(it.fileInfo().absoluteFilePath());
        if (!path.startsWith(u".git/")) {
            const bool isRead = (endings.contains(it.fileInfo().suffix()) || isHelmfile(path))
                && file.open(QIODevice::ReadOnly);
            files.insert(path, isRead ? file.read(std::min(file.size(), kLargest)) : QByteArray());
        }
    }
    return files;
}

Result<int> showDoctor(const Console &console,
    const QMap<QString, QByteArray> &files,
    const QStringList &folders,
    const QString &place)
{
    if (folders.isEmpty()) {
        return failure(ErrorCode::NotFound,
            Text::tr("%1 contains no Flux Kustomization; specify the root of a Flux repository")
                .arg(place));
    }
    QJsonArray clusters;
    bool isWell = true;
    for (const QString &folder : folders) {
        const FluxExamination found = examineFlux(files, folder);
        if (!found.findings.isEmpty() && found.findings.first().file.isEmpty()) {
            return failure(ErrorCode::NotFound,
                Text::tr("the repository has no folder %1; specify a path relative to the "
                         "repository root, or omit the folder")
                    .arg(folder));
        }
        console.print(Text::tr("%1: %2, %3")
                .arg(folder,
                    Text::tr("%n Kustomization(s)", nullptr, found.kustomizations),
                    Text::tr("%n HelmRelease(s)", nullptr, found.releases)));
        if (!found.unread.isEmpty()) {
            console.print(Text::tr("Kustomizations that were not checked (they use another source, "
                                   "or their path contains a variable): %1")
                    .arg(found.unread.join(u", ")));
        }
        clusters.append(QJsonObject {{u"path"_s, folder},
            {u"unread"_s, QJsonArray::fromStringList(found.unread)},
            {u"findings"_s, showFindings(console, found, place)},
            {u"applications"_s, showForecasts(console, found)}});
        isWell = isWell && std::ranges::all_of(found.findings, [](const FluxFinding &finding) {
            return finding.diagnostic.severity == Severity::Hint;
        });
    }
    console.printJson({{u"clusters"_s, clusters}});
    return isWell ? 0 : 2;
}

} // namespace castello::cli
