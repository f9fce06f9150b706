// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclparser.h"
#include "model/import/importtext.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

HclParser::Level::Level(HclParser &parser, bool skipsLines)
    : m_parser(parser)
    , m_depth(parser.m_depth)
    , m_skipsLines(std::exchange(parser.m_skipsLines, skipsLines))
{ }

HclParser::Level::~Level()
{
    m_parser.m_depth = m_depth;
    m_parser.m_skipsLines = m_skipsLines;
}

void HclParser::Level::deepen()
{
    if (++m_parser.m_depth > kDeepestHcl) {
        throw Error {ErrorCode::InvalidInput,
            ImportText::tr(
                "line %1 is nested more than %2 levels deep; split the expression into locals")
                .arg(m_parser.m_line)
                .arg(kDeepestHcl),
            {},
            {}};
    }
}

void HclParser::refuse(const QString &expected) const
{
    throw Error {ErrorCode::InvalidInput,
        ImportText::tr("line %1 is not valid Terraform: expected %2").arg(m_line).arg(expected),
        {},
        {}};
}

void HclParser::advance(qsizetype count)
{
    const QStringView passed = rest().left(count);
    m_line += int(passed.count(u'\n'));
    m_at += passed.size();
}

void HclParser::skipBlanks()
{
    while (!rest().isEmpty()) {
        const QChar next = rest().front();
        if (next.isSpace() && (next != u'\n' || m_skipsLines)) {
            advance(1);
        } else if (next == u'#' || rest().startsWith(u"//")) {
            advance(rest().indexOf(u'\n')); // without one, all
        } else if (rest().startsWith(u"/*")) {
            const qsizetype end = rest().indexOf(u"*/", 2);
            if (end < 0) {
                refuse(u"“*/”"_s);
            }
            advance(end + 2);
        } else {
            return;
        }
    }
}

void HclParser::skipLines()
{
    const Level level(*this, true);
    skipBlanks();
}

bool HclParser::sees(QStringView mark)
{
    skipBlanks();
    return rest().startsWith(mark);
}

bool HclParser::take(QStringView mark)
{
    const bool isThere = sees(mark);
    advance(isThere ? mark.size() : 0);
    return isThere;
}

bool HclParser::takeWord(QStringView word)
{
    return nextWord() == word && take(word);
}

void HclParser::expect(QStringView mark)
{
    if (!take(mark)) {
        refuse(u"“%1”"_s.arg(mark));
    }
}

QStringView HclParser::nextWord()
{
    skipBlanks();
    const QStringView text = rest();
    if (text.isEmpty() || (!text.front().isLetter() && text.front() != u'_')) {
        return {};
    }
    const auto *end = std::ranges::find_if(
        text, [](QChar sign) { return !sign.isLetterOrNumber() && sign != u'_' && sign != u'-'; });
    return text.first(end - text.begin());
}

QString HclParser::identifier()
{
    QString word = nextWord().toString();
    if (word.isEmpty()) {
        refuse(ImportText::tr("a name"));
    }
    advance(word.size());
    return word;
}

QString HclParser::label()
{
    if (!sees(u"\"")) {
        if (nextWord().isEmpty()) {
            refuse(ImportText::tr("“=” or “{”"));
        }
        return identifier();
    }
    const HclExpression text = quoted();
    return text.parts.empty() ? QString() : text.parts.front().literal.roughText();
}

HclBlock HclParser::body(HclBlock block, bool isFile)
{
    constexpr qsizetype kShownCharacters = 60;
    Level level(*this, false);
    level.deepen();
    while (true) {
        skipLines();
        if (rest().isEmpty() && !isFile) {
            m_line = block.line;
            refuse(ImportText::tr("the “}” that closes this block"));
        }
        if (isFile ? rest().isEmpty() : take(u"}")) {
            return block;
        }
        const int line = m_line;
        const QString name = identifier();
        if (take(u"=")) {
            const qsizetype start = m_at;
            HclExpression value = expression();
            QString written = m_text.sliced(start, m_at - start).left(400).toString().simplified();
            if (written.size() > kShownCharacters) {
                written = written.first(kShownCharacters) + u'…';
            }
            block.attributes.append({name, std::move(value), line, written});
            if (!sees(u"\n") && !sees(u"}") && !rest().isEmpty()) {
                refuse(ImportText::tr("the end of the line"));
            }
            continue;
        }
        HclBlock inner {name, {}, line, {}, {}};
        while (!take(u"{")) {
            inner.labels.append(label());
        }
        block.blocks.append(body(std::move(inner), false));
    }
}

const HclAttribute *HclBlock::attribute(QStringView name) const
{
    const auto it = std::ranges::find(attributes, name, &HclAttribute::name);
    return it == attributes.end() ? nullptr : &*it;
}

const HclBlock *HclBlock::block(QStringView wanted) const
{
    const auto it = std::ranges::find(blocks, wanted, &HclBlock::type);
    return it == blocks.end() ? nullptr : &*it;
}

Result<HclBlock> readHcl(const QString &text)
{
    try {
        return HclParser(text, 1, 0).body({}, true);
    } catch (const Error &error) {
        return std::unexpected(error);
    }
}

Result<HclExpression> readHclTemplate(const QString &text)
{
    try {
        return HclParser(text, 1, 0).wholeTemplate();
    } catch (const Error &error) {
        return std::unexpected(error);
    }
}

} // namespace castello
