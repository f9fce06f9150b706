// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/cursor.h"
#include "model/castle/leafwriter.h"

#include <span>

/// Tables of keys, and the walks that read and write a document by them.

namespace castello::grammar {

enum class Presence {
    Required,
    Optional, ///< written where it differs from the default
    Stated, ///< optional, and always written: people look for it
};

/// The keys of one section, so that the schema can be held against the grammar.
struct SectionKeys
{
    QString path; ///< `.groups.*`, where * is any name; `.providers.*TYPE`; empty for the document
    QStringList required {};
    QStringList optional {};
};
using Outline = QList<SectionKeys>;

/// One key of a section, and how its value gets into the target and out of it.
template <class T>
struct Field
{
    QStringView key;
    Presence presence;
    bool (*read)(const Cursor &, T &);
    void (*write)(const LeafWriter &, const T &) = nullptr; ///< null in a table that is only read
    bool (*isDefault)(const T &) = nullptr; ///< null = `write` decides
    void (*outline)(Outline &, const QString &path) = nullptr; ///< null = no sections below
};

template <class T>
[[nodiscard]] QStringList keysOf(std::span<const Field<T>> fields)
{
    QStringList keys;
    for (const Field<T> &field : fields) {
        keys.append(field.key.toString());
    }
    return keys;
}

/// A section: every key is known, every required one is there.
template <class T>
[[nodiscard]] bool readFields(const Cursor &cursor, std::span<const Field<T>> fields, T &target)
{
    if (!cursor.expectMapping()) {
        return false;
    }
    bool isGood = true;
    for (const YamlValue::Entry &entry : cursor.value().entries()) {
        const auto it = std::ranges::find(fields, QStringView(entry.key), &Field<T>::key);
        if (it == fields.end()) {
            reportUnknownKey(cursor.child(entry), keysOf(fields));
        }
        isGood = it != fields.end() && it->read(cursor.child(entry), target) && isGood;
    }
    for (const Field<T> &field : fields) {
        if (field.presence == Presence::Required && !cursor.value().find(field.key)) {
            reportMissingKey(cursor, field.key.toString());
            isGood = false;
        }
    }
    return isGood;
}

template <class T>
void writeFields(const LeafWriter &writer, std::span<const Field<T>> fields, const T &source)
{
    for (const Field<T> &field : fields) {
        if (field.presence != Presence::Optional || !field.isDefault || !field.isDefault(source)) {
            field.write(writer.inside(field.key.toString()), source);
        }
    }
    writer.endMapping();
}

template <class T>
void outlineFields(Outline &sections, const QString &path, std::span<const Field<T>> fields)
{
    SectionKeys section {path};
    for (const Field<T> &field : fields) {
        const QString key = field.key.toString();
        (field.presence == Presence::Required ? section.required : section.optional).append(key);
        if (field.outline) {
            field.outline(sections, path + u'.' + key);
        }
    }
    sections.append(section);
}

/// A struct becomes a section by its table of Field, an enum a word by its table of Name. Each is
/// specialised in one source file, before the tables that use it.
template <class T>
inline constexpr auto kFields = nullptr;
template <class T>
inline constexpr auto kNames = nullptr;

template <class T>
concept Section = !std::is_null_pointer_v<decltype(kFields<T>)>;
template <class T>
concept Word = std::is_enum_v<T>;

template <Section T>
[[nodiscard]] bool read(const Cursor &cursor, T &target)
{
    return readFields<T>(cursor, kFields<T>, target);
}

template <Section T>
void write(const LeafWriter &writer, const T &source)
{
    writeFields<T>(writer, kFields<T>, source);
}

template <Word T>
[[nodiscard]] bool read(const Cursor &cursor, T &target)
{
    return readName<T>(cursor, kNames<T>, target);
}

template <Word T>
void write(const LeafWriter &writer, const T &source)
{
    writer.value(std::ranges::find(kNames<T>, source, &Name<T>::value)->text.toString());
}

/// The sections in a value of this type.
template <class T>
void outline(Outline &sections, const QString &path, std::type_identity<T>)
{
    if constexpr (Section<T>) {
        outlineFields<T>(sections, path, kFields<T>);
    } else if constexpr (requires { typename T::mapped_type; }) {
        outline(
            sections, path + QStringLiteral(".*"), std::type_identity<typename T::mapped_type>());
    } else if constexpr (requires(T value) { value.has_value(); }) {
        outline(sections, path, std::type_identity<typename T::value_type>());
    }
}

} // namespace castello::grammar
