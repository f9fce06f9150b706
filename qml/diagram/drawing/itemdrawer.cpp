// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/itemdrawer.h"

#include "model/base/text.h"
#include "qml/diagram/drawing/marks.h"

#include <QLocale>

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;
using CanvasLook::Hue;
using CanvasLook::Mark;
using CanvasLook::Problem;
using CanvasLook::Shape;
using CanvasLook::Tone;

namespace {

constexpr double kCardRadius = 10;
constexpr double kPanelRadius = 14;
constexpr double kReadable = 12; ///< pixels, for names from afar
constexpr double kIllegible = 6.5; ///< pixels
constexpr double kFarCard = 14; ///< pixels; a lower card is a plain box

QRectF squareAt(const QPointF &center, double side)
{
    return {center - QPointF(side, side) / 2, QSizeF(side, side)};
}

/// A machine says what happens to it, unless it just runs.
QString secondLineOf(const CanvasItem &item)
{
    const bool isAsUsual = item.state == ItemState::Drawn || item.state == ItemState::Running
        || item.state == ItemState::Drifted;
    return item.kind != ItemKind::Machine || isAsUsual ? item.detail : toText(item.state);
}

} // namespace

ItemDrawer::ItemDrawer(Surface &surface, const DrawOptions &options)
    : m_surface(surface)
    , m_options(options)
    , m_colors(options.isDark)
    , m_isDetailed(options.zoom >= kDetailZoom)
{ }

double ItemDrawer::atLeast(double pixels, double length) const
{
    return std::max(length, pixels / m_options.zoom);
}

void ItemDrawer::draw(const CanvasItem &item)
{
    switch (item.shape) {
    case Shape::Area:
        return drawArea(item);
    case Shape::Host:
        return drawHost(item);
    case Shape::Row:
        return drawRow(item);
    case Shape::Network:
        return drawNetwork(item);
    case Shape::Endpoint:
        return drawPill(item.area, m_options.zoom < 0.55 ? u"API"_s : item.title, item.hue);
    case Shape::Note:
        return drawNote(item);
    case Shape::Frame:
        return drawFrame(item);
    case Shape::Machine:
    case Shape::Balancer:
    case Shape::Service:
        return drawCard(item);
    }
}

void ItemDrawer::drawName(const QRectF &room,
    const QString &text,
    Lettering lettering,
    const QColor &color,
    Qt::AlignmentFlag alignment)
{
    if (text.isEmpty()) {
        return;
    }
    if (!m_isDetailed) {
        const double fitting = std::min(
            room.height() * 0.9, lettering.size * room.width() / textWidth(text, lettering));
        lettering.size = std::min(atLeast(kReadable, lettering.size), fitting);
    }
    if (lettering.size * m_options.zoom >= kIllegible) {
        m_surface.text(room, text, lettering, color, alignment);
    }
}

void ItemDrawer::drawDetail(
    const QRectF &room, const QString &text, const QColor &color, Qt::AlignmentFlag alignment)
{
    if (m_isDetailed && !text.isEmpty()) {
        m_surface.text(
            room, elidedText(text, kDetailText, room.width()), kDetailText, color, alignment);
    }
}

void ItemDrawer::drawTile(const QRectF &area, const CanvasItem &item)
{
    const double inset = area.width() * 3 / 16;
    m_surface.box(area,
        area.width() / 4,
        DiagramColors::tile(item.state == ItemState::Planned ? Hue::Violet : item.hue));
    m_surface.icon(area.adjusted(inset, inset, -inset, -inset), item.icon, Qt::white);
}

void ItemDrawer::drawPill(const QRectF &area, const QString &text, Hue hue)
{
    m_surface.box(area, area.height() / 2, m_colors.tint(hue));
    drawName(area.adjusted(6, 0, -6, 0), text, kLabelText, m_colors.ink(hue), Qt::AlignHCenter);
}

/// The icon, the title, the detail and the mark of the state. From afar the icon makes way first.
void ItemDrawer::drawHeading(const CanvasItem &item, QRectF room)
{
    const StateLook look = lookOf(item.state);
    const QRectF whole = room;
    if (look.mark != Mark::None) {
        const double side = std::min(atLeast(9, 12), 20.0);
        // The mark grows around its centre, which keeps it clear of the name.
        const QPointF center(
            room.right() - 14, m_isDetailed ? room.center().y() - 10 : room.center().y());
        drawMark(m_surface,
            look.mark,
            m_colors.tone(look.tone),
            squareAt(center, side),
            m_options.spinnerAngle);
    }
    room.adjust(10, 0, look.mark == Mark::None ? -8 : -kMarkRoom, 0);
    const double needed = textWidth(item.title, {atLeast(kReadable - 1.5, kNameText.size), true});
    if (m_isDetailed || needed + kTextInset - 10 <= room.width()) {
        drawTile(squareAt({room.left() + 16, room.center().y()}, 32), item);
        room.setLeft(whole.left() + kTextInset);
    }
    if (m_isDetailed) {
        room = {room.left(), room.center().y() - 18, room.width(), 18};
        const bool isWarned = item.kind == ItemKind::Machine && item.problem >= Problem::Warning;
        drawDetail({room.left(), room.bottom(), whole.right() - 12 - room.left(), 18},
            secondLineOf(item),
            isWarned ? m_colors.palette.warning : m_colors.palette.textMuted);
    }
    drawName(room, item.title, kNameText, m_colors.palette.text);
}

void ItemDrawer::drawCard(const CanvasItem &item)
{
    const StateLook look = lookOf(item.state);
    if (kCardHeight * m_options.zoom < kFarCard) {
        const bool isLoud = isTrouble(item.state) || m_options.selected.contains(item.path);
        const QColor color
            = look.tone == Tone::Neutral ? DiagramColors::tile(item.hue) : m_colors.tone(look.tone);
        m_surface.box(item.area, 0, isLoud ? color : mixed(m_colors.panel, color, 0.55));
        return;
    }
    const bool isMarked = isTrouble(item.state) || look.tone == Tone::Pending || look.isDashed;
    m_surface.box(item.area,
        kCardRadius,
        isTrouble(item.state) ? mixed(m_colors.card, m_colors.tone(look.tone), 0.08)
                              : m_colors.card,
        {isMarked ? m_colors.tone(look.tone) : m_colors.border,
            isMarked ? 2.0 : 1.0,
            look.isDashed});

    QRectF heading = item.area;
    if (m_isDetailed) {
        heading.setHeight(kCardHeight);
        double right = heading.right() - kMarkRoom - 4;
        for (const Badge &badge : item.badges | std::views::reverse) {
            const double width = pillWidth(badge.text);
            drawPill({right - width, heading.center().y() - kPillHeight / 2, width, kPillHeight},
                badge.text,
                badge.hue);
            right -= width + 8;
        }
        const QRectF footer(heading.left() + 12, heading.bottom() - 4, heading.width() - 24, 20);
        drawDetail(footer,
            item.footer.isEmpty() ? QString() : Text::tr("Longhorn disk"),
            m_colors.palette.textMuted);
        drawDetail(footer, item.footer, m_colors.ink(Hue::Teal), Qt::AlignRight);
    }
    drawHeading(item, heading);
}

void ItemDrawer::drawArea(const CanvasItem &item)
{
    const QRectF &area = item.area;
    if (item.kind == ItemKind::Provider) {
        m_surface.box(area, kPanelRadius, {}, {DiagramColors::tile(item.hue), 1.5});
        drawTile({area.left() + 14, area.top() + 10, 28, 28}, item);
        drawName({area.left() + kTextInset, area.top() + 8, area.width() / 2, 32},
            item.title,
            kNameText,
            m_colors.palette.text);
    } else if (item.kind == ItemKind::Network) {
        m_surface.box(area, kCardRadius, {}, {m_colors.ink(item.hue), 1.5, true});
        const QRectF room(area.left() + 24, area.top() + 16, area.width() / 2, 22);
        drawName(room, item.title, kNameText, m_colors.ink(item.hue));
        drawDetail(room.translated(0, 20), item.detail, m_colors.palette.textMuted);
    } else {
        m_surface.box(area,
            kPanelRadius,
            m_colors.panel,
            {mixed(m_colors.border, m_colors.ink(item.hue), 0.25), 1.5});
        drawName({area.left() + 20, area.bottom() - 28, area.width() - 40, 20},
            item.title,
            kLabelText,
            m_colors.palette.textMuted,
            Qt::AlignRight);
    }
}

void ItemDrawer::drawMeter(const QRectF &room, const QString &label, const Capacity &capacity)
{
    const QColor used = capacity.isExceeded || capacity.percent > 85 ? m_colors.palette.warning
                                                                     : m_colors.palette.ok;
    drawDetail(room, label, m_colors.palette.textMuted);
    drawDetail(room,
        Text::tr("%L1 %").arg(capacity.percent),
        capacity.isExceeded ? used : m_colors.palette.textMuted,
        Qt::AlignRight);
    QRectF bar(room.left() + 32, room.center().y() - 3, room.width() - 76, 6);
    const double whole = bar.width();
    m_surface.box(bar, 3, m_colors.border);
    bar.setWidth(whole * (capacity.others + capacity.ours + capacity.planned));
    m_surface.box(bar, 3, m_colors.palette.pending);
    bar.setWidth(whole * (capacity.others + capacity.ours));
    m_surface.box(bar, 3, used);
}

void ItemDrawer::drawHost(const CanvasItem &item)
{
    const bool isUnwell = isTrouble(item.state);
    m_surface.box(item.area,
        kPanelRadius,
        isUnwell ? mixed(m_colors.panel, m_colors.tone(lookOf(item.state).tone), 0.12)
                 : m_colors.panel,
        {isUnwell ? m_colors.tone(lookOf(item.state).tone) : m_colors.border,
            isUnwell ? 2.0 : 1.0,
            item.path.isEmpty()});
    const QRectF header(item.area.left() + 2, item.area.top(), item.area.width() - 4, kHostHeader);
    drawHeading(item, header);
    if (m_isDetailed && item.capacity.size() > 1 && item.capacity.first().isKnown) {
        const QRectF meter(
            header.right() - kMarkRoom - kMeterWidth + 8, header.top() + 13, kMeterWidth - 10, 18);
        drawMeter(meter, u"CPU"_s, item.capacity.at(0));
        drawMeter(meter.translated(0, 18), u"RAM"_s, item.capacity.at(1));
    }
}

void ItemDrawer::drawCounter(const CanvasItem &item)
{
    const QRectF area = item.counterArea();
    if (!m_options.isEditable) {
        drawPill({area.topLeft(), QSizeF(pillWidth(u"× %1"_s.arg(*item.count)), kPillHeight)},
            u"× %1"_s.arg(*item.count),
            item.hue);
        return;
    }
    m_surface.box(area, 8, m_colors.card, {m_colors.border});
    drawMark(m_surface,
        Mark::Minus,
        m_colors.palette.textMuted,
        squareAt({area.left() + 15, area.center().y()}, 11));
    drawMark(m_surface,
        Mark::Plus,
        m_colors.palette.textMuted,
        squareAt({area.right() - 15, area.center().y()}, 11));
    drawName(area.adjusted(24, 0, -24, 0),
        QLocale().toString(*item.count),
        kNameText,
        m_colors.palette.text,
        Qt::AlignHCenter);
}

void ItemDrawer::drawRow(const CanvasItem &item)
{
    m_surface.box(item.extent, kCardRadius, m_colors.wash(item.hue));
    const QRectF room(item.area.left() + 12, item.area.top() + 9, item.area.width() - 14, 18);
    drawName(m_isDetailed ? room : room.adjusted(0, -2, 0, 12),
        item.title,
        kNameText,
        item.hue == Hue::Slate ? m_colors.palette.text : m_colors.ink(item.hue));
    drawDetail(room.translated(0, 18), item.detail, m_colors.palette.textMuted);
    drawName(room.translated(0, m_isDetailed ? 35 : 32),
        item.footer,
        kDetailText,
        item.footerTone == Tone::Neutral ? m_colors.palette.textMuted
                                         : m_colors.tone(item.footerTone));
    if (item.count) {
        drawCounter(item);
    }
}

void ItemDrawer::drawNetwork(const CanvasItem &item)
{
    const double y = item.area.center().y();
    m_surface.box({item.area.left(), y - 2, item.area.width(), 4}, 2, m_colors.ink(item.hue));
    const QRectF room(item.extent.left(), y - 24, item.extent.width(), 22);
    drawName(room, item.title, kNameText, m_colors.ink(item.hue));
    const QRectF beside = room.adjusted(textWidth(item.title, kNameText) + 10, 0, 0, 0);
    const bool fitsBeside = textWidth(item.detail, kDetailText) <= beside.width();
    drawDetail(
        fitsBeside ? beside : room.translated(0, 25), item.detail, m_colors.palette.textMuted);
}

void ItemDrawer::drawNote(const CanvasItem &item)
{
    m_surface.box(item.area,
        6,
        m_colors.palette.caution,
        {mixed(m_colors.palette.caution, m_colors.ink(item.hue), 0.35)});
    QRectF room(item.area.left() + kNoteInset,
        item.area.top() + kNoteInset,
        item.area.width() - 2 * kNoteInset,
        kNoteLine);
    if (kNoteText.size * m_options.zoom < kIllegible) {
        return;
    }
    for (const QString &line : wrappedText(item.title, kNoteText, room.width())) {
        m_surface.text(room, line, kNoteText, m_colors.palette.text);
        room.translate(0, kNoteLine);
    }
}

void ItemDrawer::drawFrame(const CanvasItem &item)
{
    const QColor ink = m_colors.ink(item.hue);
    m_surface.box(item.area, kCardRadius, m_colors.wash(item.hue), {ink, 1.5, true});
    drawName({item.area.left() + kNoteInset,
                 item.area.top() + 2,
                 item.area.width() - 2 * kNoteInset,
                 24},
        item.title,
        kNameText,
        ink);
    if (m_options.isEditable) {
        m_surface.box(squareAt(item.area.bottomRight() - QPointF(3, 3), atLeast(8, 10)),
            2,
            m_colors.card,
            {ink, 1.5});
    }
}

void ItemDrawer::drawSigns(const CanvasItem &item)
{
    if (m_options.selected.contains(item.path)) {
        const double width = atLeast(2, 2) * (item.path == m_options.current ? 1.25 : 0.75);
        const double gap = width + 1;
        m_surface.box(item.area.adjusted(-gap, -gap, gap, gap),
            kCardRadius + gap,
            {},
            {m_colors.palette.accent, width});
    }
    const bool isFarTrouble
        = isTrouble(item.state) && (item.shape == Shape::Endpoint || m_options.zoom < 0.5);
    if (item.problem == Problem::None && !isFarTrouble) {
        return;
    }
    const QRectF sign = squareAt(
        item.area.topRight() + QPointF(-4, item.shape == Shape::Network ? 24 : 2), atLeast(15, 18));
    if (isFarTrouble) {
        const StateLook look = lookOf(item.state);
        m_surface.box(sign, sign.width() / 2, m_colors.card);
        drawMark(m_surface,
            look.mark,
            m_colors.tone(look.tone),
            squareAt(sign.center(), sign.width() * 0.8));
        return;
    }
    const Tone tone = item.problem == Problem::Error ? Tone::Error
        : item.problem == Problem::Warning           ? Tone::Warning
                                                     : Tone::Accent;
    m_surface.box(sign,
        sign.width() / (item.problem == Problem::Error ? 5 : 2),
        m_colors.tone(tone),
        {m_colors.card, 1.5});
    m_surface.text(sign,
        item.problem == Problem::Hint ? u"i"_s : u"!"_s,
        {sign.height() * 0.66, true},
        m_colors.palette.onAccent,
        Qt::AlignHCenter);
}

} // namespace castello
