// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/yaml/libyamlevents.h"

#include "model/yaml/libyaml.h"
#include "model/yaml/yamlschema.h"

#include <QHash>

#include <yaml-cpp/mark.h>

namespace castello {

namespace {

class EventTeller
{
public:
    explicit EventTeller(YAML::EventHandler &handler)
        : m_handler(handler)
    { }

    /// False for an alias without an anchor.
    bool tell(const LibyamlEvent &event, const YAML::Mark &mark)
    {
        const auto &data = event->data;
        switch (event->type) {
        case YAML_DOCUMENT_START_EVENT:
            m_anchors.clear();
            m_handler.OnDocumentStart(mark);
            break;
        case YAML_ALIAS_EVENT:
            if (!m_anchors.contains(bytesOf(data.alias.anchor))) {
                return false;
            }
            m_handler.OnAlias(mark, m_anchors.value(bytesOf(data.alias.anchor)));
            break;
        case YAML_SCALAR_EVENT:
            tellScalar(event, mark);
            break;
        case YAML_SEQUENCE_START_EVENT:
            m_handler.OnSequenceStart(mark,
                tagOf(data.sequence_start.tag, true),
                numberOf(data.sequence_start.anchor),
                YAML::EmitterStyle::Default);
            break;
        case YAML_MAPPING_START_EVENT:
            m_handler.OnMapStart(mark,
                tagOf(data.mapping_start.tag, true),
                numberOf(data.mapping_start.anchor),
                YAML::EmitterStyle::Default);
            break;
        case YAML_SEQUENCE_END_EVENT:
            m_handler.OnSequenceEnd();
            break;
        case YAML_MAPPING_END_EVENT:
            m_handler.OnMapEnd();
            break;
        default:
            break;
        }
        return true;
    }

private:
    static QByteArray bytesOf(const yaml_char_t *text)
    {
        return {reinterpret_cast<const char *>(text)};
    }
    static std::string tagOf(const yaml_char_t *tag, bool isPlain)
    {
        return tag != nullptr ? bytesOf(tag).toStdString() : isPlain ? "?" : "!";
    }
    YAML::anchor_t numberOf(const yaml_char_t *anchor)
    {
        return anchor == nullptr ? 0 : *m_anchors.insert(bytesOf(anchor), ++m_lastAnchor);
    }
    void tellScalar(const LibyamlEvent &event, const YAML::Mark &mark)
    {
        const auto &scalar = event->data.scalar;
        const std::string text(reinterpret_cast<const char *>(scalar.value), scalar.length);
        const std::string tag = tagOf(scalar.tag, scalar.style == YAML_PLAIN_SCALAR_STYLE);
        if (tag == "?"
            && kindOfPlainScalar(QString::fromStdString(text)) == YamlValue::Kind::Null) {
            m_handler.OnNull(mark, numberOf(scalar.anchor));
        } else {
            m_handler.OnScalar(mark, tag, numberOf(scalar.anchor), text);
        }
    }

    YAML::EventHandler &m_handler;
    QHash<QByteArray, YAML::anchor_t> m_anchors;
    YAML::anchor_t m_lastAnchor = 0;
};

} // namespace

std::optional<LibyamlProblem> tellLibyamlEvents(QByteArrayView text, YAML::EventHandler &handler)
{
    LibyamlParser parser(text);
    const CharacterOffsets offsets(text, 0);
    EventTeller teller(handler);
    while (true) {
        LibyamlEvent event;
        if (!parser.next(event)) {
            return LibyamlProblem {QString::fromUtf8(parser->problem),
                offsets.byteOf(parser->problem_mark),
                QString::fromUtf8(parser->context),
                offsets.byteOf(parser->context_mark)};
        }
        if (event->type == YAML_STREAM_END_EVENT) {
            return std::nullopt;
        }
        YAML::Mark mark;
        mark.pos = int(offsets.byteOf(event->start_mark));
        if (!teller.tell(event, mark)) {
            return LibyamlProblem {QStringLiteral("found undefined alias"), mark.pos};
        }
    }
}

} // namespace castello
