// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclfile.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kDeepestBlock = 50; ///< blocks in blocks; real ones have four

class Parser
{
public:
    explicit Parser(QList<HclToken> tokens)
        : m_tokens(std::move(tokens))
    { }

    /// Up to the closing brace, or the end of the file.
    Result<HclBlock> readBody(HclBlock block, int depth)
    {
        const bool isFile = depth == 0;
        while (true) {
            skipLineEnds();
            if (m_at == m_tokens.size()) {
                return isFile ? Result<HclBlock>(block) : wrong(block.line);
            }
            if (m_tokens.at(m_at).isMark(u"}") && !isFile) {
                ++m_at;
                return block;
            }
            if (m_tokens.at(m_at).kind != HclToken::Kind::Identifier || depth > kDeepestBlock) {
                return wrong(m_tokens.at(m_at).line);
            }
            const HclToken name = m_tokens.at(m_at++);
            if (m_at < m_tokens.size() && m_tokens.at(m_at).isMark(u"=")) {
                ++m_at;
                block.attributes.append({name.text, readExpression(), name.line});
                continue;
            }
            HclBlock inner;
            inner.type = name.text;
            inner.line = name.line;
            while (m_at < m_tokens.size() && isLabel(m_tokens.at(m_at))) {
                inner.labels.append(m_tokens.at(m_at++).text);
            }
            if (m_at == m_tokens.size() || !m_tokens.at(m_at).isMark(u"{")) {
                return wrong(name.line);
            }
            ++m_at;
            auto read = readBody(std::move(inner), depth + 1);
            if (!read) {
                return read;
            }
            block.blocks.append(*std::move(read));
        }
    }

private:
    static bool isLabel(const HclToken &token)
    {
        return token.kind == HclToken::Kind::Text || token.kind == HclToken::Kind::Identifier;
    }
    static std::unexpected<Error> wrong(int line)
    {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate("castello::Import", "line %1 is no Terraform").arg(line));
    }
    void skipLineEnds()
    {
        while (m_at < m_tokens.size() && m_tokens.at(m_at).kind == HclToken::Kind::LineEnd) {
            ++m_at;
        }
    }

    /// To the end of the line, over those inside of brackets; or to the brace that ends a block of
    /// one line.
    QList<HclToken> readExpression()
    {
        QList<HclToken> expression;
        int depth = 0;
        for (; m_at < m_tokens.size(); ++m_at) {
            const HclToken &token = m_tokens.at(m_at);
            if (token.kind == HclToken::Kind::LineEnd) {
                if (depth == 0) {
                    break;
                }
                expression.append(token); // ends an item of an object
                continue;
            }
            if (token.isMark(u"(") || token.isMark(u"[") || token.isMark(u"{")) {
                ++depth;
            } else if (token.isMark(u")") || token.isMark(u"]") || token.isMark(u"}")) {
                if (depth == 0) {
                    break;
                }
                --depth;
            }
            expression.append(token);
        }
        return expression;
    }

    QList<HclToken> m_tokens;
    qsizetype m_at = 0;
};

} // namespace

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
    return Parser(readHclTokens(text)).readBody({}, 0);
}

} // namespace castello
