// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/gitversions.h"

#include "model/generate/flux/fluxmanifest.h"
#include "model/generate/flux/generateflux.h"
#include "model/validate/validate.h"
#include "model/versions/locks.h"
#include "model/yaml/yamlreader.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kFluxKey = u"versions.flux"_s;

/// One version in its three places, where Git has another than was generated.
struct VersionInGit
{
    QString key;
    QString file;
    QString castle;
    QString generated;
    QString branch;
    int line = 0; ///< in the generated file
};

/// As it stands in the release of that name, or in its source; null = in neither.
YamlValue chartVersionIn(const QByteArray &file, const QString &name)
{
    for (const YamlValue &object : readYamlDocuments(file).value_or(QList<YamlValue>())) {
        const YamlValue *named = object.find(u"metadata", u"name");
        for (const YamlValue *version : {object.find(u"spec", u"chart", u"spec", u"version"),
                 object.find(u"spec", u"ref", u"tag")}) {
            if (version && named && named->text() == name) {
                return *version;
            }
        }
    }
    return {};
}

QList<VersionInGit> versionsChangedInGit(const Castle &castle, const WorkloadsFiles &files)
{
    const QString manifest = fluxManifestPath(castle);
    QList<VersionInGit> all {{kFluxKey,
        manifest,
        castle.versions.flux,
        versionOfFluxManifest(files.generated.value(manifest)),
        versionOfFluxManifest(files.branch.value(manifest))}};
    for (const FluxPart &part : fluxParts(castle).value_or(QList<FluxPart>())) {
        const QByteArray generated = files.generated.value(part.file);
        const QByteArray branch = files.branch.value(part.file);
        if (!part.chart.name.isEmpty() && generated != branch) {
            const YamlValue before = chartVersionIn(generated, part.chart.name);
            all.append({part.chart.versionKey,
                part.file,
                part.chart.version,
                before.text(),
                chartVersionIn(branch, part.chart.name).text(),
                before.position().line});
        }
    }
    static const QRegularExpression exact(uR"(\Av?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?\z)"_s);
    all.removeIf([](const VersionInGit &version) {
        return version.generated.isEmpty() || version.branch == version.generated
            || !exact.match(version.branch).hasMatch();
    });
    return all;
}

Castle withVersion(Castle castle, const QString &key, const QString &version)
{
    if (key == kFluxKey) {
        castle.versions.flux = version;
    }
    for (const Product product : kComponentProducts) {
        if (chartOf(castle, product).versionKey == key) {
            castle.versions.*lockOf(product) = version;
        }
    }
    for (const QString &chart : castle.charts.keys()) {
        if (chartOf(castle, chart).versionKey == key) {
            castle.charts[chart].version = version;
        }
    }
    return castle;
}

qsizetype errorsOf(const Castle &castle)
{
    return std::ranges::count(validate(castle), Severity::Error, &Diagnostic::severity);
}

} // namespace

CastleAfterGit withVersionsOfGit(const Castle &castle, const WorkloadsFiles &files)
{
    CastleAfterGit after {castle, {}};
    for (const VersionInGit &version : versionsChangedInGit(castle, files)) {
        const Castle next = withVersion(after.castle, version.key, version.branch);
        if (version.castle == version.generated && errorsOf(next) <= errorsOf(castle)) {
            after.castle = next;
            after.taken.append({version.key, version.castle, version.branch});
        }
    }
    return after;
}

QList<VersionChange> overruledVersions(const Castle &castle, const WorkloadsFiles &files)
{
    QList<VersionChange> overruled;
    for (const VersionInGit &version : versionsChangedInGit(castle, files)) {
        if (version.castle != version.generated && version.castle != version.branch) {
            overruled.append({version.key, version.branch, version.castle});
        }
    }
    return overruled;
}

QMap<QString, QByteArray> generatedWithVersionsOfGit(
    const Castle &castle, const WorkloadsFiles &files, const QList<VersionChange> &overruled)
{
    QMap<QString, QByteArray> agreed;
    for (const VersionInGit &version : versionsChangedInGit(castle, files)) {
        if (version.castle != version.branch
            && !std::ranges::contains(overruled, version.key, &VersionChange::key)) {
            continue;
        }
        if (version.key == kFluxKey) { // all of that file is the release
            agreed.insert(version.file, files.branch.value(version.file));
            continue;
        }
        QByteArrayList lines = files.generated.value(version.file).split('\n');
        if (version.line >= 1 && version.line <= lines.size()) {
            lines[version.line - 1].replace(version.generated.toUtf8(), version.branch.toUtf8());
            agreed.insert(version.file, lines.join('\n'));
        }
    }
    return agreed;
}

} // namespace castello
