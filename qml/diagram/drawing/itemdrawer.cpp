// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/itemdrawer.h"

#include "model/base/text.h"
#include "qml/diagram/drawing/marks.h"

#include <QLocale>

namespace castello {

using namespace Qt::StringLiterals;
using CanvasLook::Hue;
using CanvasLook::Mark;
using CanvasLook::Problem;
using CanvasLook::Shape;
using CanvasLook::Tone;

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

Lettering ItemDrawer::readableDetail() const
{
    return {atLeast(kReadableDetail, kDetailText.size)};
}

QRectF ItemDrawer::squareAt(const QPointF &center, double side)
{
    return {center - QPointF(side, side) / 2, QSizeF(side, side)};
}

bool ItemDrawer::hasMeters(const CanvasItem &item)
{
    return item.capacity.size() > 1 && item.capacity.first().isKnown;
}

bool ItemDrawer::hasTroubleSign(const CanvasItem &item) const
{
    return isTrouble(item.state) && (item.shape == Shape::Endpoint || m_options.zoom < 0.5);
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
        return drawPill(item.area, m_options.zoom < kPillZoom ? u"API"_s : item.title, item.hue);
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
    const double fitting
        = std::min(room.height() * 0.9, lettering.size * room.width() / textWidth(text, lettering));
    const bool isSmallPrint = m_isDetailed && lettering.size < kNameText.size;
    lettering.size = std::min(atLeast(isSmallPrint ? kReadableDetail : kReadable, lettering.size),
        m_isDetailed ? std::max(fitting, lettering.size) : fitting);
    if (lettering.size * m_options.zoom >= kIllegible) {
        m_surface.text(room, text, lettering, color, alignment);
    }
}

void ItemDrawer::drawDetail(
    const QRectF &room, const QString &text, const QColor &color, Qt::AlignmentFlag alignment)
{
    if (!m_isDetailed || text.isEmpty()) {
        return;
    }
    const QString shown = elidedText(text, kDetailText, room.width());
    const double fitting
        = kDetailText.size * std::max(1.0, room.width() / textWidth(shown, kDetailText));
    m_surface.text(room, shown, {std::min(readableDetail().size, fitting)}, color, alignment);
}

void ItemDrawer::drawIfReadable(const QRectF &room, const QString &text, const QColor &color)
{
    if (!text.isEmpty() && textWidth(text, readableDetail()) <= room.width()) {
        m_surface.text(room, text, readableDetail(), color);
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
    const QColor used = capacity.isExceeded || capacity.percent > kTightPercent
        ? m_colors.palette.warning
        : m_colors.palette.ok;
    const Lettering lettering = readableDetail();
    const QString percent = Text::tr("%L1 %").arg(capacity.percent);
    m_surface.text(room, label, lettering, m_colors.palette.textMuted);
    m_surface.text(room,
        percent,
        lettering,
        capacity.isExceeded        ? used
            : capacity.planned > 0 ? m_colors.palette.pending
                                   : m_colors.palette.textMuted,
        Qt::AlignRight);
    const double before = textWidth(u"RAM", lettering) + 4;
    const double after = std::max(textWidth(u"00 %", lettering), textWidth(percent, lettering)) + 5;
    QRectF bar(room.left() + before, room.center().y() - 3, room.width() - before - after, 6);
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
    if (item.state == ItemState::Failed) {
        drawFailureBanner(item);
        return;
    }
    const QRectF header(item.area.left() + 2, item.area.top(), item.area.width() - 4, kHostHeader);
    drawHeading(item, header);
    if (m_options.zoom >= kLiveZoom && hasMeters(item)) {
        drawMeters(item, header);
    }
}

/// From afar they grow with their text, and are left out if they would reach the host's name.
void ItemDrawer::drawMeters(const CanvasItem &item, const QRectF &header)
{
    const double textSize = readableDetail().size;
    const double width = std::max(kMeterWidth - 10, 7.2 * textSize);
    const double height = std::max(18.0, 1.15 * textSize);
    const QRectF meter(
        header.right() - kMarkRoom - 2 - width, header.center().y() - height, width, height);
    const double name = textWidth(item.title, {atLeast(kReadable, kNameText.size), true});
    if (m_isDetailed || header.left() + kTextInset + name <= meter.left()) {
        drawMeter(meter, u"CPU"_s, item.capacity.at(0));
        drawMeter(meter.translated(0, height), u"RAM"_s, item.capacity.at(1));
    }
}

/// Replaces the heading of a host, whose figures are outdated then.
void ItemDrawer::drawFailureBanner(const CanvasItem &item)
{
    const QColor fill = m_colors.palette.error;
    const QColor ink = m_colors.palette.onAccent;
    QRectF room(item.area.topLeft(), QSizeF(item.area.width(), kHostHeader - 8));
    m_surface.box(room, kPanelRadius, fill);
    m_surface.box(room.adjusted(0, kPanelRadius, 0, 0), 0, fill);
    const QRectF tile = squareAt({room.left() + 28, room.center().y()}, 32);
    m_surface.box(tile, 8, ink);
    m_surface.icon(tile.adjusted(6, 6, -6, -6), u"power"_s, fill);
    room.adjust(kTextInset + 2, 0, -14, 0);
    const QString state = item.symptom.isEmpty() ? toText(item.state) : item.symptom;
    const double stateWidth = textWidth(state, {atLeast(kReadable, kLabelText.size), true});
    if (m_options.zoom >= kLiveZoom) {
        drawName(room, state, kLabelText, ink, Qt::AlignRight);
        room.setRight(room.right() - stateWidth - 8);
    }
    drawName(room, item.title, kNameText, ink);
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
    drawName(area.adjusted(24, 2, -24, -2),
        QLocale().toString(*item.count),
        kNameText,
        m_colors.palette.text,
        Qt::AlignHCenter);
}

void ItemDrawer::drawRow(const CanvasItem &item)
{
    m_surface.box(item.extent, kCardRadius, m_colors.wash(item.hue));
    const QRectF room(item.area.left() + 12, item.area.top() + 9, item.area.width() - 18, 18);
    const bool hasRemark = !item.remark.isEmpty();
    const bool isRemarkSecond = hasRemark && item.footer.isEmpty();
    drawName(m_isDetailed    ? room
            : isRemarkSecond ? room.adjusted(0, -6, 0, 0)
                             : room.adjusted(0, -2, 0, 12),
        item.title,
        kNameText,
        item.hue == Hue::Slate ? m_colors.palette.text : m_colors.ink(item.hue));
    const auto drawLine = [&](double y, const QString &text, Tone tone) {
        drawName(room.translated(0, y),
            text,
            kDetailText,
            tone == Tone::Neutral ? m_colors.palette.textMuted : m_colors.tone(tone));
    };
    // A remark takes the place of the last line above the counter.
    if (isRemarkSecond) {
        drawLine(18, item.remark, item.remarkTone);
    } else {
        drawDetail(room.translated(0, 18), item.detail, m_colors.palette.textMuted);
    }
    if (!item.footer.isEmpty()) {
        drawLine(m_isDetailed ? 35 : 32,
            hasRemark ? item.remark : item.footer,
            hasRemark ? item.remarkTone : item.footerTone);
    }
    if (item.count) {
        drawCounter(item);
    }
}

void ItemDrawer::drawNetwork(const CanvasItem &item)
{
    const double y = item.area.center().y();
    m_surface.box({item.area.left(), y - 2, item.area.width(), 4}, 2, m_colors.ink(item.hue));
    QRectF room(item.extent.left(), y - 26, item.extent.width(), 22);
    drawName(room, item.title, kNameText, m_colors.ink(item.hue));
    room.setLeft(room.left() + textWidth(item.title, {atLeast(kReadable, kNameText.size), true})
        + kNetworkLabelGap);
    if (m_isDetailed && textWidth(item.detail, kDetailText) <= room.width()) {
        drawDetail(room, item.detail, m_colors.palette.textMuted);
    } else { // its first fact stays
        drawName(room.adjusted(0, 2, 0, -2),
            item.detail.section(u" · "_s, 0, 0),
            kDetailText,
            m_colors.palette.textMuted);
    }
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

void ItemDrawer::drawSelection(const CanvasItem &item)
{
    const QColor &accent = m_colors.palette.accent;
    if (item.shape == Shape::Network) { // a ring would run through its labels
        const QRectF line(item.area.left(), item.area.center().y() - 4, item.area.width(), 8);
        m_surface.box(line.adjusted(-4, -4, 4, 4),
            8,
            QColor(accent.red(), accent.green(), accent.blue(), 64));
        m_surface.box(line, 4, accent);
        return;
    }
    const double width = atLeast(2, 2) * (item.path == m_options.current ? 1.25 : 0.75);
    const double gap = width + 1;
    m_surface.box(item.area.adjusted(-gap, -gap, gap, gap), kCardRadius + gap, {}, {accent, width});
}

void ItemDrawer::drawSigns(const CanvasItem &item)
{
    if (m_options.selected.contains(item.path)) {
        drawSelection(item);
    }
    const bool isFarTrouble = hasTroubleSign(item);
    if (item.problem == Problem::None && !isFarTrouble) {
        return;
    }
    const QRectF sign = squareAt(item.area.topRight()
            + (item.shape == Shape::Endpoint ? QPointF(2, -4)
                                             : QPointF(-4, item.shape == Shape::Network ? 24 : 2)),
        atLeast(15, 18));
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
