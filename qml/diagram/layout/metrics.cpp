// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/layout/metrics.h"

#include <algorithm>
#include <array>

namespace castello {

namespace {

/// In hundredths of the font size.
int characterWidth(QChar character)
{
    static constexpr auto kAscii = [] {
        std::array<int, 128> widths {};
        const auto set = [&widths](std::string_view characters, int width) {
            for (const char it : characters) {
                widths.at(std::size_t(it)) = width;
            }
        };
        widths.fill(63);
        set("ABCDGHNOQRUVXZ&#+<=>^~", 74);
        set("cksvxyz", 57);
        set("frt-()[]/\\!\"", 39);
        set("ijlIJ.,:;'| ", 31);
        set("mwMW@%", 93);
        return widths;
    }();
    constexpr char16_t kFirstWide = 0x2E80; // CJK and emoji
    const char16_t code = character.unicode();
    if (code < kAscii.size()) {
        return kAscii.at(code);
    }
    return character == u'·' || character == u'’' ? 32 : code < kFirstWide ? 70 : 100;
}

/// How many characters fit; at least one.
qsizetype fittingLength(QStringView text, Lettering lettering, double width)
{
    qsizetype length = 1;
    while (length < text.size() && textWidth(text.first(length + 1), lettering) <= width) {
        ++length;
    }
    return length < text.size() && text.at(length).isLowSurrogate() ? length + 1 : length;
}

} // namespace

double textWidth(QStringView text, Lettering lettering)
{
    int sum = 0;
    for (const QChar character : text) {
        sum += characterWidth(character);
    }
    return std::ceil(sum * lettering.size * (lettering.isBold ? 1.1 : 1) / 100);
}

QString elidedText(const QString &text, Lettering lettering, double width)
{
    if (text.isEmpty() || textWidth(text, lettering) <= width) {
        return text;
    }
    return text.first(fittingLength(text, lettering, width - lettering.size)) + u'…';
}

QStringList wrappedText(const QString &text, Lettering lettering, double width)
{
    QStringList lines;
    for (QStringView rest : QStringView(text).split(u'\n')) {
        while (!rest.isEmpty()) {
            const qsizetype fitting = fittingLength(rest, lettering, width);
            const qsizetype space = fitting < rest.size() ? rest.lastIndexOf(u' ', fitting) : -1;
            const qsizetype length = space > 0 ? space : fitting;
            lines.append(rest.first(length).toString());
            rest = rest.sliced(length).trimmed();
        }
    }
    return lines;
}

double lineLabelWidth(const QString &text)
{
    return textWidth(text, kNameText);
}

double pillWidth(const QString &text)
{
    return textWidth(text, kLabelText) + 20;
}

double cardWidth(const CanvasItem &item)
{
    constexpr double kLongestDetail = 240;
    double width = kTextInset
        + std::max(textWidth(item.title, kNameText) + kMarkRoom,
            std::min(textWidth(item.detail, kDetailText), kLongestDetail) + 12);
    for (const Badge &badge : item.badges) {
        width += pillWidth(badge.text) + 8;
    }
    return std::max(
        kSmallestCard, 2 * std::ceil((width + (item.badges.isEmpty() ? 0 : kMarkRoom)) / 2));
}

} // namespace castello
