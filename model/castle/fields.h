// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/corrections.h"
#include "model/castle/sections.h"

#include <array>
#include <variant>

/// The lines of the grammar's tables: a key of the document, the member that holds its value (or
/// the members that lead there), and how it is read where its type does not say:
///
///     optional<&Network::vlan>(u"vlan", Between<1, 4094>()),

namespace castello::grammar {

template <class T, class M>
T ownerOf(M T::*);

/// How most values are read: by their type.
struct ByType
{
    static bool readInto(const Cursor &cursor, auto &value) { return read(cursor, value); }
};

template <int Minimum, int Maximum>
struct Between
{
    static bool readInto(const Cursor &cursor, auto &value)
    {
        int number = 0;
        const bool isGood = readInteger(cursor, Minimum, Maximum, number);
        if (isGood) {
            value = number;
        }
        return isGood;
    }
};

/// Names with values that are taken as they stand: `vm.max_map_count: 262144` needs no quotes.
struct AsTexts
{
    static bool readInto(const Cursor &cursor, auto &value) { return readTexts(cursor, value); }
};

/// Becomes the Field of whatever has the member: its struct, one derived from that, or a variant
/// that holds it.
template <class Form, auto Member, auto... Inner>
struct MemberKey
{
    using Owner = decltype(ownerOf(Member));
    QStringView key;
    Presence presence;

    template <class T>
    static auto &valueIn(T &target)
    {
        if constexpr (std::is_base_of_v<Owner, T>) {
            return ((target.*Member).*....*Inner);
        } else {
            return valueIn(std::get<Owner>(target));
        }
    }

    template <class T>
    constexpr operator Field<T>() const
    {
        using Value = std::remove_cvref_t<decltype(valueIn(std::declval<T &>()))>;
        return {key,
            presence,
            [](const Cursor &cursor, T &target) { return Form::readInto(cursor, valueIn(target)); },
            [](const LeafWriter &writer, const T &source) {
                if constexpr (std::is_same_v<Value, QString>) {
                    if (valueIn(source).isEmpty()) {
                        return;
                    }
                }
                write(writer, valueIn(source));
            },
            [](const T &source) {
                static const Owner usual {};
                return valueIn(source) == valueIn(usual);
            },
            [](Outline &sections, const QString &path) {
                outline(sections, path, std::type_identity<Value>());
            }};
    }
};

template <auto... Members, class Form = ByType>
constexpr auto required(QStringView key, Form = {})
{
    return MemberKey<Form, Members...> {key, Presence::Required};
}

template <auto... Members, class Form = ByType>
constexpr auto optional(QStringView key, Form = {})
{
    return MemberKey<Form, Members...> {key, Presence::Optional};
}

template <auto... Members, class Form = ByType>
constexpr auto stated(QStringView key, Form = {})
{
    return MemberKey<Form, Members...> {key, Presence::Stated};
}

/// A required section whose keys set members of the same struct as those around it.
template <class T, const auto &Fields>
constexpr Field<T> nested(QStringView key)
{
    return {key,
        Presence::Required,
        [](const Cursor &cursor, T &target) { return readFields<T>(cursor, Fields, target); },
        [](const LeafWriter &writer, const T &source) { writeFields<T>(writer, Fields, source); },
        nullptr,
        [](Outline &sections, const QString &path) { outlineFields<T>(sections, path, Fields); }};
}

} // namespace castello::grammar
