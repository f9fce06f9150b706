// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/sops/sops.h"

#include "backends/secrets/age/age.h"
#include "backends/secrets/openssl.h"
#include "backends/secrets/sops/refusal.h"
#include "backends/secrets/sops/sopstree.h"
#include "model/base/text.h"
#include "model/yaml/yamlreader.h"

#include <algorithm>

namespace castello {

using namespace sops;
using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kDataKeyBytes = 32;
const QString kMetadataKey = u"sops"_s;

// --- Reading
// ---------------------------------------------------------------------------------------

struct OpenFile
{
    YamlValue encrypted; ///< as it stands in the file, without the metadata
    YamlValue document; ///< in clear
    Metadata metadata;
    Secret dataKey;
    CiphertextStore ciphertexts;
};

QStringList names(const QList<WrappedKey> &keys)
{
    QStringList names;
    for (const WrappedKey &key : keys) {
        names.append(key.recipient);
    }
    return names;
}

QStringList names(const QList<AgeRecipient> &recipients)
{
    QStringList names;
    for (const AgeRecipient &recipient : recipients) {
        names.append(recipient.toString());
    }
    return names;
}

/// The first copy that opens. A damaged copy does not keep another recipient out.
Result<Secret> unwrapDataKey(const Metadata &metadata, const QList<AgeIdentity> &identities)
{
    std::optional<Error> damage;
    for (const WrappedKey &key : metadata.age) {
        auto dataKey = decryptAge(key.file, identities);
        if (dataKey && dataKey->reveal().size() == kDataKeyBytes) {
            return dataKey;
        }
        if (!dataKey && dataKey.error().code != ErrorCode::PermissionDenied) {
            damage = dataKey.error();
        }
    }
    if (damage) {
        return std::unexpected(*damage);
    }
    return failure(ErrorCode::PermissionDenied,
        metadata.age.isEmpty()
            ? Text::tr("the file has no age recipient; add one with sops updatekeys")
            : Text::tr("none of your age identities can decrypt the file; provide the identity of "
                       "one of its recipients: %1")
                  .arg(names(metadata.age).join(u", "_s)));
}

Result<void> verifyMac(const OpenFile &file, const QByteArray &expected)
{
    const auto mac
        = decryptScalar(file.metadata.mac, file.dataKey, file.metadata.lastModified.toUtf8());
    if (!mac || !(mac->bytes == Secret(expected))) {
        return refusal(Text::tr("the file was changed after it was encrypted: its MAC does not "
                                "match; restore it from Git, or edit it with sops"));
    }
    return {};
}

/// `withMetadata` is the file's first document; `encrypted` what is to be opened, without metadata.
Result<OpenFile> openTree(
    const YamlValue &withMetadata, YamlValue encrypted, const QList<AgeIdentity> &identities)
{
    auto metadata = readMetadata(withMetadata);
    if (!metadata) {
        return std::unexpected(std::move(metadata).error());
    }
    auto dataKey = unwrapDataKey(*metadata, identities);
    if (!dataKey) {
        return std::unexpected(std::move(dataKey).error());
    }
    OpenFile file {std::move(encrypted), {}, std::move(*metadata), std::move(*dataKey), {}};
    auto clear = decryptTree(file.encrypted, file.metadata, file.dataKey, file.ciphertexts);
    if (!clear) {
        return std::unexpected(std::move(clear).error());
    }
    file.document = std::move(clear->document);
    return verifyMac(file, clear->mac).transform([&file] { return std::move(file); });
}

Result<OpenFile> openFile(
    QByteArrayView bytes, const QList<AgeIdentity> &identities, SopsFormat format)
{
    return readFormat(bytes, format).and_then([&identities](const YamlValue &document) {
        YamlValue encrypted = document;
        encrypted.remove(kMetadataKey);
        return openTree(document, std::move(encrypted), identities);
    });
}

/// SOPS keeps a comment in a list as an item, which is no part of the MAC.
YamlValue withoutComments(const YamlValue &value)
{
    YamlValue rest = value.isScalar() ? value
        : value.isMapping()           ? YamlValue::mapping()
                                      : YamlValue::sequence();
    for (const YamlValue &item : value.items()) {
        if (!item.text().endsWith(",type:comment]"_L1)) {
            rest.append(withoutComments(item));
        }
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        rest.appendEntry({entry.key, withoutComments(entry.value), {}});
    }
    return rest;
}

// --- Writing
// ---------------------------------------------------------------------------------------

Result<void> checkWritable(const YamlValue &document, const SopsRules &rules)
{
    if (!document.isMapping() || document.find(kMetadataKey)) {
        return refusal(
            Text::tr("SOPS can only encrypt a YAML mapping without a key “sops”; rename that key"));
    }
    if (rules.recipients.isEmpty()) {
        return refusal(Text::tr("there is no recipient to encrypt for; specify at least one age "
                                "recipient (public key)"));
    }
    return {};
}

/// One age file for each recipient; who is known keeps theirs.
Result<QList<WrappedKey>> wrapDataKey(
    const Secret &dataKey, const QList<AgeRecipient> &recipients, const QList<WrappedKey> &known)
{
    QList<WrappedKey> keys;
    for (const AgeRecipient &recipient : recipients) {
        const QString name = recipient.toString();
        const auto found = std::ranges::find(known, name, &WrappedKey::recipient);
        if (found != known.end()) {
            keys.append(*found);
            continue;
        }
        auto file = encryptAge(dataKey.reveal(), {recipient});
        if (!file) {
            return std::unexpected(std::move(file).error());
        }
        keys.append({name, std::move(*file)});
    }
    return keys;
}

Metadata newMetadata(const SopsRules &rules, const QDateTime &lastModified)
{
    return {.age = {},
        .selection = rules.selection,
        .macOnlyEncrypted = rules.macOnlyEncrypted,
        .lastModified = lastModified.toUTC().toString(Qt::ISODate),
        .mac = {}};
}

Result<QByteArray> finish(
    Tree tree, Metadata metadata, const Secret &dataKey, const SopsRules &rules)
{
    return encryptScalar({Secret(tree.mac), "str"_ba}, dataKey, metadata.lastModified.toUtf8())
        .and_then([&](const QString &mac) {
            metadata.mac = mac;
            tree.document.insert(kMetadataKey, writeMetadata(metadata));
            return writeFormat(tree.document, rules.format, rules.indent);
        });
}

/// How far the first nested line of a YAML file is moved in.
int indentOf(QByteArrayView file)
{
    const qsizetype line = file.indexOf("\n ");
    qsizetype end = line + 1;
    while (line >= 0 && end < file.size() && file.at(end) == ' ') {
        ++end;
    }
    return line < 0 ? SopsRules().indent : std::clamp(int(end - line) - 1, 2, 8);
}

bool isWithin(const QStringList &few, const QStringList &many)
{
    return std::ranges::all_of(few, [&many](const QString &name) { return many.contains(name); });
}

} // namespace

Result<QByteArray> encryptSops(
    const YamlValue &document, const SopsRules &rules, const QDateTime &lastModified)
{
    if (auto checked = checkWritable(document, rules); !checked) {
        return std::unexpected(std::move(checked).error());
    }
    auto random = openssl::randomBytes(kDataKeyBytes);
    if (!random) {
        return random;
    }
    const Secret dataKey(std::move(*random));
    Metadata metadata = newMetadata(rules, lastModified);
    auto keys = wrapDataKey(dataKey, rules.recipients, {});
    if (!keys) {
        return std::unexpected(std::move(keys).error());
    }
    metadata.age = std::move(*keys);
    return encryptTree(document, metadata, dataKey, {}).and_then([&](const Tree &tree) {
        return finish(tree, metadata, dataKey, rules);
    });
}

Result<YamlValue> decryptSops(
    QByteArrayView file, const QList<AgeIdentity> &identities, SopsFormat format)
{
    return openFile(file, identities, format).transform([](const OpenFile &open) {
        return open.document;
    });
}

Result<QList<YamlValue>> decryptSopsDocuments(
    QByteArrayView file, const QList<AgeIdentity> &identities)
{
    const auto documents = readYamlDocuments(file, YamlDialect::OfOthers);
    if (!documents) {
        // Only the line: the reader's own words may quote the text.
        return refusal(
            Text::tr("line %1 of the SOPS file is not YAML").arg(documents.error().position.line));
    }
    YamlValue all
        = YamlValue::sequence(); // one MAC is over all, and places in a list are no part of a path
    for (YamlValue document : *documents) {
        document.remove(kMetadataKey);
        all.append(withoutComments(document));
    }
    return openTree(documents->value(0), std::move(all), identities)
        .transform([](const OpenFile &open) { return open.document.items(); });
}

Result<QByteArray> updateSops(QByteArrayView previous,
    const YamlValue &document,
    const QList<AgeIdentity> &identities,
    const SopsRules &rules,
    const QDateTime &lastModified)
{
    if (auto checked = checkWritable(document, rules); !checked) {
        return std::unexpected(std::move(checked).error());
    }
    const auto open = openFile(previous, identities, rules.format);
    if (!open) {
        return std::unexpected(open.error());
    }
    if (open->metadata.hasOtherKeys) {
        return refusal(Text::tr("the SOPS file is also encrypted for keys that are not age keys, "
                                "which would lose access; edit it with sops"));
    }
    const QStringList before = names(open->metadata.age);
    const QStringList after = names(rules.recipients);
    if (!isWithin(before, after)) {
        return encryptSops(document, rules, lastModified);
    }
    Metadata metadata = newMetadata(rules, lastModified);
    auto tree = encryptTree(document, metadata, open->dataKey, open->ciphertexts);
    if (!tree) {
        return std::unexpected(std::move(tree).error());
    }
    const bool isSame = isWithin(after, before) && metadata.selection == open->metadata.selection
        && metadata.macOnlyEncrypted == open->metadata.macOnlyEncrypted
        && tree->document == open->encrypted;
    if (isSame) {
        return previous.toByteArray();
    }
    auto keys = wrapDataKey(open->dataKey, rules.recipients, open->metadata.age);
    if (!keys) {
        return std::unexpected(std::move(keys).error());
    }
    metadata.age = std::move(*keys);
    return finish(std::move(*tree), metadata, open->dataKey, rules);
}

Result<QByteArray> shareSops(QByteArrayView previous,
    const QList<AgeRecipient> &recipients,
    const QList<AgeIdentity> &identities,
    const QDateTime &lastModified,
    SopsFormat format)
{
    return openFile(previous, identities, format).and_then([&](const OpenFile &open) {
        const SopsRules rules {recipients,
            open.metadata.selection,
            open.metadata.macOnlyEncrypted,
            indentOf(previous),
            format};
        return updateSops(previous, open.document, identities, rules, lastModified);
    });
}

Result<QStringList> sopsRecipients(QByteArrayView file, SopsFormat format)
{
    return readFormat(file, format)
        .and_then([](const YamlValue &document) { return readMetadata(document); })
        .transform([](const Metadata &metadata) { return names(metadata.age); });
}

} // namespace castello
