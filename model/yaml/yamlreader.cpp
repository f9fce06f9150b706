// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/yaml/yamlreader.h"

#include "model/base/text.h"
#include "model/yaml/libyamlevents.h"
#include "model/yaml/sourcetext.h"
#include "model/yaml/syntaxerrors.h"
#include "model/yaml/yamlschema.h"

#include <QHash>
#include <QSet>

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <optional>
#include <sstream>
#include <vector>

namespace castello {

namespace {

constexpr qsizetype kMaximumBytes = 16 * 1024 * 1024;
constexpr qsizetype kMaximumAliasedLength = 4 << 20;
constexpr int kMaximumDepth = 100;
constexpr qsizetype kMaximumValues = 1'000'000;

/// A finished value with what it weighs, so that aliases cannot unfold without end.
struct Weighed
{
    YamlValue value;
    qsizetype count = 1; ///< values in it, itself included
    int height = 1; ///< levels in it
    qsizetype length = value.text().size(); ///< of all its keys and scalars
};

/// A sequence or mapping that is being read.
struct Frame
{
    Weighed result;
    YAML::anchor_t anchor = 0;
    bool hasKey = false; ///< of a mapping: a key was read, its value comes next
    QString key;
    TextPosition keyPosition;
    QSet<QString> keys;
};

/// Builds plain values from a parser's events. Throws YamlError at what is not strict; the caller
/// below catches it.
class Builder final : public YAML::EventHandler
{
public:
    Builder(const SourceText &source, YamlDialect dialect)
        : m_source(source)
        , m_dialect(dialect)
    { }

    [[nodiscard]] QList<YamlValue> takeDocuments() { return std::move(m_documents); }

    void OnDocumentStart(const YAML::Mark &mark) override;
    void OnDocumentEnd() override { }
    void OnNull(const YAML::Mark &mark, YAML::anchor_t anchor) override;
    void OnAlias(const YAML::Mark &mark, YAML::anchor_t anchor) override;
    void OnScalar(const YAML::Mark &mark,
        const std::string &tag,
        YAML::anchor_t anchor,
        const std::string &text) override;
    void OnSequenceStart(const YAML::Mark &mark,
        const std::string &tag,
        YAML::anchor_t anchor,
        YAML::EmitterStyle::value) override;
    void OnSequenceEnd() override { closeFrame(); }
    void OnMapStart(const YAML::Mark &mark,
        const std::string &tag,
        YAML::anchor_t anchor,
        YAML::EmitterStyle::value) override;
    void OnMapEnd() override { closeFrame(); }

private:
    [[nodiscard]] TextPosition positionOf(const YAML::Mark &mark) const
    {
        return m_source.positionAt(mark.pos);
    }
    [[nodiscard]] bool expectsKey() const
    {
        return !m_frames.empty() && m_frames.back().result.value.isMapping()
            && !m_frames.back().hasKey;
    }
    void openFrame(YamlValue empty, const YAML::Mark &mark, YAML::anchor_t anchor);
    void closeFrame();
    void takeKey(const QString &key, TextPosition position);
    void countAlias(const Weighed &target, TextPosition position);
    /// Puts a finished value where it belongs.
    void place(Weighed item, YAML::anchor_t anchor);
    [[noreturn]] static void refuse(TextPosition position, QString message)
    {
        throw YamlError {position, std::move(message)};
    }

    const SourceText &m_source;
    YamlDialect m_dialect;
    std::vector<Frame> m_frames;
    QHash<YAML::anchor_t, Weighed> m_anchors;
    QList<YamlValue> m_documents;
    int m_documentStart = -1; ///< of the last one
    qsizetype m_count = 0;
    qsizetype m_aliasedLength = 0;
};

/// Before a comma or a closing bracket between values yaml-cpp finds empty documents without end.
void Builder::OnDocumentStart(const YAML::Mark &mark)
{
    if (mark.pos == m_documentStart) {
        refuse(positionOf(mark), Text::tr("A value cannot start with this character"));
    }
    m_documentStart = mark.pos;
    m_anchors.clear();
}

void Builder::OnNull(const YAML::Mark &mark, YAML::anchor_t anchor)
{
    TextPosition position = positionOf(mark);
    if (expectsKey()) {
        refuse(position, Text::tr("A key is missing here; write one before the colon"));
    }
    // The mark of an omitted value is after its key, with yaml-cpp even on a later line.
    if (!m_frames.empty() && m_frames.back().hasKey && !startsWithNull(m_source.from(mark.pos))) {
        position = m_frames.back().keyPosition;
    }
    Weighed item;
    item.value.setPosition(position);
    place(std::move(item), anchor);
}

void Builder::countAlias(const Weighed &target, TextPosition position)
{
    m_aliasedLength += target.length;
    if (m_aliasedLength > kMaximumAliasedLength) {
        refuse(
            position, Text::tr("The aliases expand to more than 4 MiB of text; use fewer aliases"));
    }
}

void Builder::OnAlias(const YAML::Mark &mark, YAML::anchor_t anchor)
{
    const TextPosition position = positionOf(mark);
    const auto it = m_anchors.constFind(anchor);
    if (expectsKey()) {
        if (m_dialect != YamlDialect::OfOthers || it == m_anchors.cend() || !it->value.isScalar()) {
            refuse(position, Text::tr("An alias cannot be a key; write the key itself"));
        }
        countAlias(*it, position);
        takeKey(it->value.text(), position);
        return;
    }
    if (it == m_anchors.cend()) {
        refuse(position,
            Text::tr("This alias is inside the value that it refers to; replace the alias with an "
                     "explicit value"));
    }
    countAlias(*it, position);
    Weighed item = *it;
    item.value.setPosition(position);
    place(std::move(item), 0);
}

void Builder::OnScalar(
    const YAML::Mark &mark, const std::string &tag, YAML::anchor_t anchor, const std::string &text)
{
    const TextPosition position = positionOf(mark);
    const QString content = QString::fromStdString(text);
    auto value = resolveScalar(QString::fromStdString(tag), content);
    if (!value) {
        refuse(position, std::move(value).error());
    }
    if (!expectsKey()) {
        value->setPosition(position);
        place({*std::move(value)}, anchor);
        return;
    }
    if (value->kind() != YamlValue::Kind::String && m_dialect != YamlDialect::OfOthers) {
        refuse(position,
            Text::tr("YAML does not read the key “%1” as a string; put it in quotes: \"%1\"")
                .arg(content));
    }
    if (content == u"<<" && tag == "?" && m_dialect != YamlDialect::OfOthers) {
        refuse(position, Text::tr("Merging with “<<” is not supported; write the keys out"));
    }
    if (anchor != 0) {
        m_anchors.insert(anchor, {*std::move(value)});
    }
    takeKey(content, position);
}

void Builder::OnSequenceStart(const YAML::Mark &mark,
    const std::string &tag,
    YAML::anchor_t anchor,
    YAML::EmitterStyle::value)
{
    if (!isSequenceTag(QString::fromStdString(tag))) {
        refuse(positionOf(mark), unknownTagMessage(QString::fromStdString(tag)));
    }
    openFrame(YamlValue::sequence(), mark, anchor);
}

void Builder::OnMapStart(const YAML::Mark &mark,
    const std::string &tag,
    YAML::anchor_t anchor,
    YAML::EmitterStyle::value)
{
    if (!isMappingTag(QString::fromStdString(tag))) {
        refuse(positionOf(mark), unknownTagMessage(QString::fromStdString(tag)));
    }
    openFrame(YamlValue::mapping(), mark, anchor);
}

void Builder::openFrame(YamlValue empty, const YAML::Mark &mark, YAML::anchor_t anchor)
{
    const TextPosition position = positionOf(mark);
    if (expectsKey()) {
        refuse(position, Text::tr("A list or a mapping cannot be a key; use a string"));
    }
    if (m_frames.size() >= kMaximumDepth) {
        refuse(position,
            Text::tr("This is nested deeper than %n level(s); flatten it", nullptr, kMaximumDepth));
    }
    Frame frame;
    frame.result.value = std::move(empty);
    frame.result.value.setPosition(position);
    frame.anchor = anchor;
    m_frames.push_back(std::move(frame));
}

/// The members of the mappings below `<<` that the mapping does not have itself.
YamlValue merged(YamlValue mapping)
{
    const YamlValue *found = mapping.find(u"<<");
    if (!found) {
        return mapping;
    }
    const YamlValue others = found->isSequence() ? *found : YamlValue::sequence({*found});
    mapping.remove(u"<<");
    for (const YamlValue &other : others.items()) {
        for (const YamlValue::Entry &entry : other.entries()) {
            if (!mapping.find(entry.key)) {
                mapping.appendEntry(entry);
            }
        }
    }
    return mapping;
}

void Builder::closeFrame()
{
    Frame frame = std::move(m_frames.back());
    m_frames.pop_back();
    if (m_dialect == YamlDialect::OfOthers && frame.result.value.isMapping()) {
        frame.result.value = merged(std::move(frame.result.value));
    }
    m_count -= frame.result.count - 1; // counted again, as a whole, by place()
    place(std::move(frame.result), frame.anchor);
}

void Builder::takeKey(const QString &key, TextPosition position)
{
    Frame &frame = m_frames.back();
    if (frame.keys.contains(key)) {
        refuse(position, Text::tr("The key “%1” appears twice here; remove one of them").arg(key));
    }
    frame.keys.insert(key);
    frame.key = key;
    frame.keyPosition = position;
    frame.hasKey = true;
}

void Builder::place(Weighed item, YAML::anchor_t anchor)
{
    m_count += item.count;
    if (m_count > kMaximumValues) {
        refuse(item.value.position(),
            Text::tr("The aliases expand to too many values; use fewer aliases"));
    }
    if (int(m_frames.size()) + item.height > kMaximumDepth + 1) {
        refuse(item.value.position(),
            Text::tr("This is nested deeper than %n level(s); flatten it", nullptr, kMaximumDepth));
    }
    if (anchor != 0) {
        m_anchors.insert(anchor, item);
    }
    if (m_frames.empty()) {
        m_documents.append(std::move(item.value));
        return;
    }
    Frame &frame = m_frames.back();
    frame.result.count += item.count;
    frame.result.length += item.length + frame.key.size();
    frame.result.height = std::max(frame.result.height, item.height + 1);
    if (frame.result.value.isSequence()) {
        frame.result.value.append(std::move(item.value));
    } else {
        frame.result.value.appendEntry(
            {std::move(frame.key), std::move(item.value), frame.keyPosition});
        frame.hasKey = false;
    }
}

/// Reads as earlier releases did. Returns nothing if yaml-cpp refuses the text, too.
std::optional<QList<YamlValue>> readWithYamlCpp(const SourceText &source, YamlDialect dialect)
{
    Builder builder(source, dialect);
    try {
        std::istringstream stream(source.bytes().toByteArray().toStdString());
        YAML::Parser parser(stream);
        while (parser.HandleNextDocument(builder)) { }
        return builder.takeDocuments();
    } catch (const YamlError &) {
        return std::nullopt;
    } catch (const std::exception &) {
        return std::nullopt;
    }
}

} // namespace

std::expected<QList<YamlValue>, YamlError> readYamlDocuments(
    QByteArrayView text, YamlDialect dialect, std::optional<YamlError> *tolerated)
{
    if (text.size() > kMaximumBytes) {
        return std::unexpected(
            YamlError {{}, Text::tr("The text is larger than 16 MiB; split it")});
    }
    const SourceText source(text);
    if (const auto flaw = source.findFlaw()) {
        return std::unexpected(YamlError {source.positionAt(flaw->offset), flaw->message});
    }
    Builder builder(source, dialect);
    std::optional<LibyamlProblem> problem;
    try {
        problem = tellLibyamlEvents(source.bytes(), builder);
    } catch (const YamlError &error) {
        return std::unexpected(error);
    }
    if (!problem) {
        return builder.takeDocuments();
    }
    // yaml-cpp would take the rest of the file for the text of an unclosed quote.
    if (tolerated != nullptr && !isUnclosedQuote(*problem)) {
        if (auto documents = readWithYamlCpp(source, dialect)) {
            *tolerated = explainSyntaxError(source, *problem);
            return *std::move(documents);
        }
    }
    return std::unexpected(explainSyntaxError(source, *problem));
}

std::expected<YamlValue, YamlError> readYaml(
    QByteArrayView text, std::optional<YamlError> *tolerated)
{
    auto documents = readYamlDocuments(text, YamlDialect::Strict, tolerated);
    if (!documents) {
        return std::unexpected(std::move(documents).error());
    }
    if (documents->isEmpty()) {
        return std::unexpected(YamlError {{1, 1}, Text::tr("The YAML text is empty")});
    }
    if (documents->size() > 1) {
        return std::unexpected(YamlError {documents->at(1).position(),
            Text::tr("There is a second document in the text; remove the line “---” and "
                     "what follows it")});
    }
    return documents->takeFirst();
}

} // namespace castello
