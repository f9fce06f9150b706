// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/helmfiles.h"

#include "model/doctor/knowncharts.h"
#include "model/yaml/yamlreader.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Go templates are not evaluated: a line with only an action is dropped, and any other action
/// becomes a word.
QList<YamlValue> releasesOf(const QByteArray &helmfile)
{
    static const QRegularExpression wholeLine(
        uR"(^ *\{\{[^\n]{0,500}\}\} *\r?$)"_s, QRegularExpression::MultilineOption);
    static const QRegularExpression action(uR"(\{\{[^\n]{0,500}?\}\})"_s);
    const QString text
        = QString::fromUtf8(helmfile).remove(wholeLine).replace(action, u"templated"_s);
    QList<YamlValue> releases;
    for (const YamlValue &document :
        readYamlDocuments(text.toUtf8(), YamlDialect::OfOthers).value_or(QList<YamlValue>())) {
        if (const YamlValue *listed = document.find(u"releases")) {
            releases += listed->items();
        }
    }
    return releases;
}

/// A release that gets its chart from a template is taken to have the chart's name.
const KnownChart *chartOfRelease(const YamlValue &release)
{
    const auto member = [&release](QStringView key) {
        return release.find(key) != nullptr ? release.find(key)->text() : QString();
    };
    const QString chart = member(u"chart").section(u'/', -1).section(u':', 0, 0);
    return member(u"installed") == u"false"
        ? nullptr
        : findKnownChart(chart.isEmpty() || chart == u"templated" ? member(u"name") : chart);
}

} // namespace

bool isHelmfile(const QString &path)
{
    static const QRegularExpression form(uR"(helmfile[^/]*(?:/[^/]+)?\.ya?ml(?:\.gotmpl)?\z)"_s);
    return path.contains(form);
}

QStringList groupsOfHelmfiles(const QMap<QString, QByteArray> &files)
{
    QStringList groups;
    for (const auto &[path, content] : files.asKeyValueRange()) {
        for (const YamlValue &release :
            isHelmfile(path) ? releasesOf(content) : QList<YamlValue>()) {
            if (const KnownChart *chart = chartOfRelease(release)) {
                groups += chart->groups;
            }
        }
    }
    return groups;
}

} // namespace castello
