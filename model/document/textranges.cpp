// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/textranges.h"

#include "model/base/text.h"
#include "model/yaml/libyaml.h"
#include "model/yaml/sourcetext.h"

#include <algorithm>

namespace castello {

namespace {

constexpr int kMaximumDepth = 200;

std::unexpected<Error> refused(const QString &reason)
{
    return failure(ErrorCode::InvalidInput,
        Text::tr("Castello cannot edit individual values in this YAML; edit it by hand"),
        reason);
}

/// Builds the tree from libyaml's events.
class RangeReader
{
public:
    explicit RangeReader(QByteArrayView text)
        : m_source(text)
        , m_offsets(m_source.bytes(), text.size() - m_source.bytes().size())
        , m_parser(m_source.bytes())
    { }

    Result<TextPart> readDocument()
    {
        for (const yaml_event_type_t wanted :
            {YAML_STREAM_START_EVENT, YAML_DOCUMENT_START_EVENT}) {
            LibyamlEvent event;
            if (!next(event) || event->type != wanted) {
                return refused(problem());
            }
        }
        return readNext();
    }

private:
    bool next(LibyamlEvent &event) { return m_parser.next(event); }
    [[nodiscard]] QString problem() const { return QString::fromUtf8(m_parser->problem); }
    [[nodiscard]] TextRange rangeOf(const LibyamlEvent &event) const
    {
        return {m_offsets.byteOf(event->start_mark), m_offsets.byteOf(event->end_mark)};
    }
    Result<TextPart> readNext()
    {
        LibyamlEvent event;
        return next(event) ? readValue(event) : refused(problem());
    }
    Result<TextPart> readValue(const LibyamlEvent &event);
    [[nodiscard]] TextPart scalar(const LibyamlEvent &event) const;
    Result<TextPart> readSequence(const LibyamlEvent &start);
    Result<TextPart> readMapping(const LibyamlEvent &start);

    SourceText m_source;
    CharacterOffsets m_offsets;
    LibyamlParser m_parser;
    int m_depth = 0;
};

TextPart RangeReader::scalar(const LibyamlEvent &event) const
{
    const auto &data = event->data.scalar;
    TextPart part;
    part.range = rangeOf(event);
    part.hasProperties = data.anchor || data.tag;
    switch (data.style) {
    case YAML_SINGLE_QUOTED_SCALAR_STYLE:
    case YAML_DOUBLE_QUOTED_SCALAR_STYLE:
        part.kind = TextPart::Kind::Quoted;
        break;
    case YAML_LITERAL_SCALAR_STYLE:
    case YAML_FOLDED_SCALAR_STYLE:
        part.kind = TextPart::Kind::BlockScalar;
        break;
    default:
        part.kind = part.range.size() == 0 ? TextPart::Kind::LeftOut : TextPart::Kind::Plain;
    }
    return part;
}

Result<TextPart> RangeReader::readValue(const LibyamlEvent &event)
{
    if (m_depth >= kMaximumDepth) {
        return refused(Text::tr("The YAML is nested too deeply"));
    }
    switch (event->type) {
    case YAML_SCALAR_EVENT:
        return scalar(event);
    case YAML_ALIAS_EVENT: {
        TextPart part;
        part.kind = TextPart::Kind::Alias;
        part.range = rangeOf(event);
        return part;
    }
    case YAML_SEQUENCE_START_EVENT:
        return readSequence(event);
    case YAML_MAPPING_START_EVENT:
        return readMapping(event);
    default:
        return refused(problem());
    }
}

Result<TextPart> RangeReader::readSequence(const LibyamlEvent &start)
{
    const auto &data = start->data.sequence_start;
    TextPart part;
    part.kind = data.style == YAML_FLOW_SEQUENCE_STYLE ? TextPart::Kind::FlowSequence
                                                       : TextPart::Kind::BlockSequence;
    part.range = rangeOf(start);
    part.hasProperties = data.anchor || data.tag;
    ++m_depth;
    while (true) {
        LibyamlEvent event;
        if (!next(event)) {
            return refused(problem());
        }
        if (event->type == YAML_SEQUENCE_END_EVENT) {
            // The end of a block stands at the next token, behind blank lines and comments.
            part.range.end = part.isFlow() ? rangeOf(event).end
                : part.items.isEmpty()     ? part.range.end
                                           : part.items.last().range.end;
            --m_depth;
            return part;
        }
        Result<TextPart> item = readValue(event);
        if (!item) {
            return item;
        }
        part.items.append(*std::move(item));
    }
}

Result<TextPart> RangeReader::readMapping(const LibyamlEvent &start)
{
    const auto &data = start->data.mapping_start;
    TextPart part;
    part.kind = data.style == YAML_FLOW_MAPPING_STYLE ? TextPart::Kind::FlowMapping
                                                      : TextPart::Kind::BlockMapping;
    part.range = rangeOf(start);
    part.hasProperties = data.anchor || data.tag;
    ++m_depth;
    while (true) {
        LibyamlEvent key;
        if (!next(key)) {
            return refused(problem());
        }
        if (key->type == YAML_MAPPING_END_EVENT) {
            part.range.end = part.isFlow() ? rangeOf(key).end
                : part.entries.isEmpty()   ? part.range.end
                                           : part.entries.last().value.range.end;
            --m_depth;
            return part;
        }
        if (key->type != YAML_SCALAR_EVENT) {
            return refused(Text::tr("A YAML key is not a string"));
        }
        Result<TextPart> value = readNext();
        if (!value) {
            return value;
        }
        const auto &name = key->data.scalar;
        part.entries.append(
            {QString::fromUtf8(reinterpret_cast<const char *>(name.value), qsizetype(name.length)),
                rangeOf(key),
                *std::move(value)});
    }
}

} // namespace

const TextPart::Entry *TextPart::findEntry(QStringView key) const
{
    const auto it = std::ranges::find(entries, key, &Entry::key);
    return it == entries.end() ? nullptr : &*it;
}

Result<TextPart> readTextRanges(QByteArrayView text)
{
    return RangeReader(text).readDocument();
}

} // namespace castello
