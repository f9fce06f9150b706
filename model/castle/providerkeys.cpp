// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/providerkeys.h"

#include "model/providers/providerkind.h"

#include <ranges>

namespace castello::grammar {

namespace {

/// Where the type is wrong, of the kind that knows most of its keys, so that everything else is
/// still looked at.
const ProviderSettings &blankFor(const YamlValue *provider)
{
    const YamlValue *type = provider ? provider->find(u"type") : nullptr;
    for (const ProviderSettings &blank : blankProviders()) {
        if (type && type->text() == kindOf(blank).type) {
            return blank;
        }
    }
    return *std::ranges::max_element(
        blankProviders(), {}, [provider](const ProviderSettings &blank) {
            const ProviderKeys *keys = kindOf(blank).keys;
            const auto isWritten
                = [provider](const auto &field) { return provider->find(field.key) != nullptr; };
            return provider && keys ? std::ranges::count_if(keys->settings, isWritten) : 0;
        });
}

bool checkType(const Cursor &cursor, ProviderSettings &)
{
    std::vector<Name<const ProviderKind *>> types;
    for (const ProviderKind *kind : providerKinds()) {
        types.push_back({kind->type, kind});
    }
    const ProviderKind *named = nullptr;
    return readName<const ProviderKind *>(cursor, types, named);
}

void writeType(const LeafWriter &writer, const ProviderSettings &provider)
{
    writer.value(kindOf(provider).type);
}

std::vector<Field<ProviderSettings>> fieldsOf(const ProviderKind &kind)
{
    std::vector<Field<ProviderSettings>> fields {
        {u"type", Presence::Required, checkType, writeType}};
    if (kind.keys != nullptr) {
        std::ranges::copy(kind.keys->settings, std::back_inserter(fields));
    }
    return fields;
}

/// By the document, in which providers may come after groups.
bool livesAt(const Cursor &group, const ProviderKind &kind)
{
    const YamlValue *hosts = group.value().find(u"hosts");
    return hosts && std::ranges::any_of(hosts->items(), [&](const YamlValue &host) {
        const QString provider = host.text().section(u'/', 0, 0);
        return &kindOf(blankFor(group.document().find(u"providers", provider))) == &kind;
    });
}

} // namespace

bool read(const Cursor &cursor, ProviderSettings &target)
{
    target = blankFor(&cursor.value());
    return readFields<ProviderSettings>(cursor, fieldsOf(kindOf(target)), target);
}

void write(const LeafWriter &writer, const ProviderSettings &provider)
{
    writeFields<ProviderSettings>(writer, fieldsOf(kindOf(provider)), provider);
}

void outline(Outline &sections, const QString &path, std::type_identity<ProviderSettings>)
{
    for (const ProviderKind *kind : providerKinds()) {
        outlineFields<ProviderSettings>(sections, path + kind->type, fieldsOf(*kind));
    }
}

std::vector<Field<Group>> withProviderKeys(
    std::span<const Field<Group>> common, const Cursor *group)
{
    std::vector<Field<Group>> fields(common.begin(), common.end());
    const QList<const ProviderKind *> kinds = providerKinds();
    for (const ProviderKind *kind : kinds) {
        const bool applies = kinds.size() == 1 || (group && livesAt(*group, *kind));
        for (GroupKey key :
            kind->keys->group | std::views::reverse) { // each pushes the later ones back
            key.field.presence = applies ? key.field.presence : Presence::Optional;
            const auto before = std::ranges::find(fields, key.after, &Field<Group>::key);
            fields.insert(before == fields.end() ? before : std::next(before), key.field);
        }
    }
    return fields;
}

} // namespace castello::grammar
