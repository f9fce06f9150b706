// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/gotemplate.h"

#include "model/import/foreignvalue.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// An action with the text before it; the last one has text only.
struct GoPiece
{
    QString text;
    QStringList words;
    int line = 0;
};

QList<GoPiece> piecesOf(const QString &text)
{
    static const QRegularExpression word(uR"("[^"]*+"|[()|]|[^\s()|"]++)"_s);
    QList<GoPiece> pieces;
    qsizetype at = 0;
    int line = 1;
    while (true) {
        const qsizetype open = text.indexOf("{{"_L1, at);
        const qsizetype close = open < 0 ? -1 : text.indexOf("}}"_L1, open + 2);
        GoPiece piece {text.mid(at, close < 0 ? -1 : open - at), {}, 0};
        piece.line = line += int(piece.text.count(u'\n'));
        if (close < 0) {
            return pieces << piece;
        }
        QString action = text.sliced(open + 2, close - open - 2);
        const bool trimsAfter = action.endsWith(" -"_L1);
        const bool trimsBefore = action.startsWith("- "_L1);
        while (trimsBefore && !piece.text.isEmpty() && piece.text.back().isSpace()) {
            piece.text.chop(1);
        }
        at = close + 2;
        while (trimsAfter && at < text.size() && text.at(at).isSpace()) {
            ++at;
        }
        line += int(QStringView(text).sliced(open, at - open).count(u'\n'));
        action = action.chopped(trimsAfter ? 1 : 0).sliced(trimsBefore ? 1 : 0).trimmed();
        for (const auto &match :
            word.globalMatch(action.startsWith("/*"_L1) ? QString() : action)) {
            piece.words.append(match.captured());
        }
        pieces.append(piece);
    }
}

bool isTruthy(const YamlValue &value)
{
    const QString text = plainText(value);
    const bool isText = value.kind() == YamlValue::Kind::String;
    return !value.items().isEmpty() || !value.entries().isEmpty()
        || (!text.isEmpty() && (isText || (text != u"false" && text != u"0")));
}

/// Throws the piece that it cannot render.
class GoRenderer
{
public:
    GoRenderer(const QString &text, const YamlValue &data)
        : m_pieces(piecesOf(text))
        , m_root(data)
    { }

    QString render()
    {
        if (!run(m_root, true, 0).isEmpty()) {
            refuse();
        }
        return m_out;
    }

private:
    static constexpr int kDeepest = 50;

    [[noreturn]] void refuse() const { throw GoPiece(m_pieces.at(m_at - 1)); }

    /// Up to an `else` or `end`, whose words it returns; none at the text's end.
    QStringList run(const YamlValue &dot, bool writes, int depth)
    {
        while (m_at < m_pieces.size()) {
            const GoPiece &piece = m_pieces.at(m_at++);
            m_out += writes ? piece.text : QString();
            const QString first = piece.words.value(0);
            if (--m_steps < 0 || depth > kDeepest || m_out.size() > 1'000'000) {
                refuse();
            }
            if (first == u"else" || first == u"end") {
                return piece.words;
            }
            if (first == u"if" || first == u"with" || first == u"range") {
                branch(piece.words, dot, writes, depth + 1);
            } else if (writes && !first.isEmpty()) {
                const YamlValue value = pipeline(piece.words, dot);
                if (value.isNull() || !value.isScalar()) {
                    refuse();
                }
                // Of several words YAML might make values that do not bear the mark.
                m_out += value.text().contains(kWasEncrypted) && !isOneWord(plainText(value))
                    ? QString(kWasEncrypted)
                    : value.text();
            }
        }
        return {};
    }

    static bool isOneWord(const QString &text)
    {
        static const QRegularExpression word(uR"(\A"?[\w./:@+=-]*"?\z)"_s);
        return word.match(text).hasMatch();
    }

    void branch(const QStringList &words, const YamlValue &dot, bool writes, int depth)
    {
        const YamlValue value = writes ? pipeline(words.sliced(1), dot) : YamlValue();
        const bool holds = isTruthy(value);
        QList<YamlValue> dots {words.first() == u"if" ? dot : value};
        if (words.first() == u"range" && holds) {
            dots = value.items();
        }
        if (dots.isEmpty()) {
            refuse();
        }
        const qsizetype start = m_at;
        QStringList ending;
        for (const YamlValue &inner : std::as_const(dots)) {
            m_at = start;
            ending = run(inner, holds, depth);
        }
        if (ending.size() > 1) { // else if
            branch(ending.sliced(1), dot, writes && !holds, depth + 1);
        } else if ((ending.value(0) == u"else" ? run(dot, writes && !holds, depth) : ending)
                       .value(0)
            != u"end") {
            refuse();
        }
    }

    YamlValue pipeline(QStringList words, const YamlValue &dot)
    {
        if (words.size() > kDeepest) {
            refuse();
        }
        return commands(words, dot);
    }

    /// Takes words up to a closing bracket.
    YamlValue commands(QStringList &words, const YamlValue &dot)
    {
        QList<YamlValue> piped;
        while (true) {
            const QString name = words.value(0, u")"_s).front().isLetter()
                    && words.first() != u"true" && words.first() != u"false"
                ? words.takeFirst()
                : QString();
            QList<YamlValue> arguments;
            while (!words.isEmpty() && words.first() != u"|" && words.first() != u")") {
                const QString word = words.takeFirst();
                arguments.append(word == u"(" ? commands(words, dot) : operand(word, dot));
            }
            piped = {called(name, arguments + piped)};
            if (words.isEmpty() || words.takeFirst() == u")") {
                return piped.first();
            }
        }
    }

    [[nodiscard]] YamlValue operand(const QString &word, const YamlValue &dot) const
    {
        if (word.startsWith(u'"')) {
            return word.sliced(1, word.size() - 2);
        }
        if (word == u"true" || word == u"false") {
            return word == u"true";
        }
        if (word.front().isDigit()) {
            return word.toInt();
        }
        const bool isOfRoot = word.startsWith("$."_L1);
        if (!isOfRoot && !word.startsWith(u'.')) {
            refuse();
        }
        const YamlValue *value
            = word == u"." ? &dot : below(isOfRoot ? m_root : dot, word.section(u'.', 1));
        return value != nullptr ? *value : YamlValue();
    }

    [[nodiscard]] YamlValue called(const QString &name, const QList<YamlValue> &arguments) const
    {
        const YamlValue first = arguments.value(0);
        const YamlValue second = arguments.value(1);
        if (arguments.size() == 1 && (name.isEmpty() || name == u"not" || name == u"quote")) {
            return name.isEmpty() ? first
                : name == u"not"  ? YamlValue(!isTruthy(first))
                                  : YamlValue(QString(u'"' + first.text() + u'"'));
        }
        if (arguments.size() == 2 && (name == u"eq" || name == u"ne")) {
            return (plainText(first) == plainText(second)) == (name == u"eq");
        }
        if (arguments.size() == 2 && (name == u"and" || name == u"or")) {
            return isTruthy(first) == (name == u"or") ? first : second;
        }
        if (arguments.size() != 2 || name != u"default") {
            refuse();
        }
        return isTruthy(second) ? second : first;
    }

    const QList<GoPiece> m_pieces;
    const YamlValue &m_root;
    qsizetype m_at = 0;
    int m_steps = 100'000;
    QString m_out;
};

} // namespace

Result<QString> renderGoTemplate(const QString &text, const YamlValue &data)
{
    try {
        return GoRenderer(text, data).render();
    } catch (const GoPiece &piece) {
        return failure(ErrorCode::InvalidInput,
            ImportText::tr("cannot evaluate {{ %2 }} in line %1 of this template; import the "
                           "output of “topf render” instead")
                .arg(piece.line)
                .arg(piece.words.join(u' ')));
    }
}

} // namespace castello
