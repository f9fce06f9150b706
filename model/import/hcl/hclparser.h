// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/hcl/hclsyntax.h"

namespace castello {

/// Behind hclsyntax.h. Its three grammars have a file each: hclbody.cpp, hclterms.cpp and
/// hcltemplate.cpp. Throws Error.
class HclParser
{
public:
    HclParser(QStringView text, int line, int depth)
        : m_text(text)
        , m_line(line)
        , m_depth(depth)
    { }

    /// Up to the closing brace; of a file to its end.
    HclBlock body(HclBlock block, bool isFile);
    /// All of the text.
    HclExpression wholeTemplate();

private:
    /// One level more while it lives; within brackets a line's end is a blank.
    class Level
    {
    public:
        Level(HclParser &parser, bool skipsLines);
        ~Level();
        Q_DISABLE_COPY_MOVE(Level)
        void deepen();

    private:
        HclParser &m_parser;
        int m_depth;
        bool m_skipsLines;
    };
    struct TemplateState
    {
        bool isQuoted = false;
        bool stripsNext = false; ///< after `~}`
        QString ending {}; ///< the directive that ended the parts: `else`, `endif`, `endfor`
    };

    [[noreturn]] void refuse(const QString &expected) const;
    [[nodiscard]] QStringView rest() const { return m_text.sliced(m_at); }
    void advance(qsizetype count);
    void skipBlanks();
    void skipLines();
    [[nodiscard]] bool sees(QStringView mark);
    bool take(QStringView mark);
    bool takeWord(QStringView word);
    void expect(QStringView mark);
    [[nodiscard]] QStringView nextWord();
    QString identifier();
    QString label();

    HclExpression expression();
    HclExpression operation(int strength);
    HclExpression traversal(HclExpression base, bool hasIndexes);
    HclExpression term();
    HclExpression number();
    HclExpression named();
    HclExpression tuple();
    HclExpression object();
    HclExpression loopHead(HclExpression::Kind kind);
    HclExpression forRest(HclExpression::Kind kind);

    HclExpression quoted();
    HclExpression heredoc();
    HclExpression templateParts(TemplateState &state);
    QString templateLiteral(TemplateState &state);
    QString escape();
    void closeSequence(TemplateState &state);
    HclExpression directive(const QString &word, TemplateState &state);

    QStringView m_text;
    qsizetype m_at = 0;
    int m_line;
    int m_depth;
    bool m_skipsLines = false;
};

[[nodiscard]] HclExpression hclLiteral(HclValue value, int line);
/// An expression of parts that are moved into it.
template <class... Parts>
[[nodiscard]] HclExpression hclNode(HclExpression::Kind kind, int line, Parts... parts)
{
    HclExpression whole {kind, line};
    (whole.parts.push_back(std::move(parts)), ...);
    return whole;
}

} // namespace castello
