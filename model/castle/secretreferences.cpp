// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/secretreferences.h"

#include <QRegularExpression>

#include <functional>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using Resolver = std::function<QString(const QString &entry)>;

YamlValue resolveReferences(const YamlValue &value, const Resolver &resolve)
{
    static const QRegularExpression reference(uR"(\$\(secret:([^)]*)\))"_s);
    if (value.kind() == YamlValue::Kind::String) {
        QString text;
        qsizetype copied = 0;
        for (const auto &match : reference.globalMatch(value.text())) {
            text += value.text().sliced(copied, match.capturedStart() - copied)
                + resolve(match.captured(1));
            copied = match.capturedEnd();
        }
        return QString(text + value.text().sliced(copied));
    }
    YamlValue resolved = value.isSequence() ? YamlValue::sequence() : value;
    for (const YamlValue &item : value.items()) {
        resolved.append(resolveReferences(item, resolve));
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        resolved.insert(entry.key, resolveReferences(entry.value, resolve));
    }
    return resolved;
}

void forEachPatchList(auto &castle, const auto &visit)
{
    visit(castle.cluster.patches);
    for (auto &group : castle.groups) {
        visit(group.patches);
        for (auto &machine : group.overrides) {
            visit(machine.patches);
        }
    }
}

} // namespace

QString secretReference(const QString &entry)
{
    return u"$(secret:%1)"_s.arg(entry);
}

bool isPatchEntry(const QString &entry)
{
    static const QRegularExpression form(u"\\A%1[a-z0-9][a-z0-9-]*\\z"_s.arg(kPatchEntryPrefix));
    return form.match(entry).hasMatch();
}

QStringList referencedEntries(const TalosPatch &patch)
{
    QStringList entries;
    resolveReferences(YamlValue::sequence(patch.documents),
        [&entries](const QString &entry) { return entries.emplaceBack(entry); });
    entries.removeDuplicates();
    return entries;
}

QStringList referencedEntries(const Castle &castle)
{
    QStringList entries;
    forEachPatchList(castle, [&entries](const QList<TalosPatch> &patches) {
        for (const TalosPatch &patch : patches) {
            std::ranges::copy_if(
                referencedEntries(patch), std::back_inserter(entries), isPatchEntry);
        }
    });
    entries.removeDuplicates();
    return entries;
}

QList<TalosPatch> withSecrets(QList<TalosPatch> patches, const PatchSecrets &secrets)
{
    const Resolver resolve = [&secrets](const QString &entry) {
        return secrets.contains(entry) ? QString::fromUtf8(secrets.value(entry).reveal())
                                       : secretReference(entry);
    };
    for (TalosPatch &patch : patches) {
        patch.documents = resolveReferences(YamlValue::sequence(patch.documents), resolve).items();
    }
    return patches;
}

Castle withSecrets(Castle castle, const PatchSecrets &secrets)
{
    forEachPatchList(castle,
        [&secrets](QList<TalosPatch> &patches) { patches = withSecrets(patches, secrets); });
    return castle;
}

QString chartLogin(const Castle &castle, const QString &chart)
{
    const HelmChart wanted = castle.charts.value(chart);
    if (wanted.repository.startsWith(u"http://")) {
        return {};
    }
    return wanted.credentials.isEmpty()
        ? castle.sources.credentials.value(serverOf(wanted.repository))
        : wanted.credentials;
}

} // namespace castello
