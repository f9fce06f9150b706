// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/review/impactcards.h"

#include "app/widgets/style/icons.h"
#include "qml/theme/palette.h"

#include <QBoxLayout>
#include <QFrame>
#include <QGridLayout>
#include <QLabel>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QWidget *newImpactCard(const Impact &impact)
{
    const Tone tone = toneOf(impact.level);
    const Palette &colors = Palette::light(); // behind a white glyph in both themes
    const QColor color = tone == Tone::Ok ? colors.ok
        : tone == Tone::Warning           ? colors.warning
                                          : colors.error;
    const int topic = int(impact.topic);
    QLabel *headline = newParagraph(impact.headline, u"heading"_s);
    headline->setObjectName(
        u"impact."_s + u"reboots data exposure cost"_s.section(u' ', topic, topic));
    setTone(headline, tone);
    auto *tile = new IconView(
        32, tileIcon(u"power storage globe cost"_s.section(u' ', topic, topic), color));
    QBoxLayout *title
        = newRow({{newLabel(impact.title(), u"overline"_s), 1}, new IconView(16, toneIcon(tone))});
    QFrame *card = newFrame(u"tile"_s,
        newRow(
            {tile,
                {newColumn({title, headline, newParagraph(impact.detail, u"muted"_s), nullptr}, 2),
                    1}},
            12,
            {14, 10, 10, 10}));
    setTone(card, tone);
    return card;
}

} // namespace

Tone toneOf(Impact::Level level)
{
    return level == Impact::Level::None  ? Tone::Ok
        : level == Impact::Level::Danger ? Tone::Error
                                         : Tone::Warning;
}

QWidget *newImpactCards(const QList<Impact> &impacts)
{
    auto *grid = new QGridLayout;
    grid->setContentsMargins({});
    grid->setSpacing(10);
    for (int at = 0; at < impacts.size(); ++at) {
        grid->addWidget(newImpactCard(impacts.at(at)), at / 2, at % 2);
        grid->setColumnStretch(at % 2, 1);
    }
    return newFrame({}, grid);
}

} // namespace castello
