// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QList>
#include <QString>

#include <yaml.h>

#include <algorithm>

/// libyaml's parser with destructors.

namespace castello {

/// libyaml counts characters; this finds their bytes.
class CharacterOffsets
{
public:
    CharacterOffsets(QByteArrayView text, qsizetype shift)
        : m_shift(shift)
    {
        if (std::ranges::all_of(text, [](char c) { return static_cast<signed char>(c) >= 0; })) {
            return; // ASCII: characters are bytes
        }
        for (qsizetype i = 0; i < text.size(); ++i) {
            if ((static_cast<unsigned char>(text[i]) & 0xC0) != 0x80) {
                m_starts.append(i);
            }
        }
        m_starts.append(text.size());
    }

    [[nodiscard]] qsizetype byteOf(const yaml_mark_t &mark) const
    {
        const auto index = qsizetype(mark.index);
        return m_shift
            + (m_starts.isEmpty() ? index : m_starts.at(std::min(index, m_starts.size() - 1)));
    }

private:
    qsizetype m_shift;
    QList<qsizetype> m_starts;
};

/// One event of libyaml, freed when it goes.
class LibyamlEvent
{
public:
    LibyamlEvent() = default;
    ~LibyamlEvent() { yaml_event_delete(&m_event); }
    Q_DISABLE_COPY_MOVE(LibyamlEvent)
    yaml_event_t *get() { return &m_event; }
    const yaml_event_t *operator->() const { return &m_event; }

private:
    yaml_event_t m_event {};
};

/// The UTF-8 text must outlive it.
class LibyamlParser
{
public:
    explicit LibyamlParser(QByteArrayView text)
    {
        yaml_parser_initialize(&m_parser);
        // libyaml takes no null, which an empty text has.
        const char *first = text.data() != nullptr ? text.data() : "";
        yaml_parser_set_encoding(&m_parser, YAML_UTF8_ENCODING);
        yaml_parser_set_input_string(
            &m_parser, reinterpret_cast<const unsigned char *>(first), std::size_t(text.size()));
    }
    ~LibyamlParser() { yaml_parser_delete(&m_parser); }
    Q_DISABLE_COPY_MOVE(LibyamlParser)

    [[nodiscard]] bool next(LibyamlEvent &event)
    {
        return yaml_parser_parse(&m_parser, event.get()) == 1;
    }
    const yaml_parser_t *operator->() const { return &m_parser; }

private:
    yaml_parser_t m_parser {};
};

} // namespace castello
