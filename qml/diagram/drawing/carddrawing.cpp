// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "qml/diagram/drawing/itemdrawer.h"
#include "qml/diagram/drawing/marks.h"

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;
using CanvasLook::Hue;
using CanvasLook::Mark;
using CanvasLook::Problem;
using CanvasLook::Tone;

namespace {

/// A machine says what happens to it, unless it just runs. Other items say it only in trouble.
QString secondLineOf(const CanvasItem &item, double width)
{
    if (isTrouble(item.state) && !item.symptom.isEmpty()) {
        return item.symptom;
    }
    if (item.kind == ItemKind::Machine) {
        const bool isAsUsual = item.state == ItemState::Drawn || item.state == ItemState::Running
            || item.state == ItemState::Drifted;
        return isAsUsual ? item.detail : toText(item.state);
    }
    if (!isTrouble(item.state)) {
        return item.detail;
    }
    const QString both = toText(item.state) + u" · "_s + item.detail;
    // The detail of an application can name the fault.
    return textWidth(both, kDetailText) <= width ? both
        : item.kind == ItemKind::App             ? item.detail
                                                 : toText(item.state);
}

} // namespace

void ItemDrawer::drawSecondLine(const CanvasItem &item, const QRectF &room)
{
    QString text = secondLineOf(item, room.width());
    QColor color = m_colors.palette.textMuted;
    if (!item.remark.isEmpty() && !remarkArea(item)) {
        text = item.remark;
        color = m_colors.tone(item.remarkTone);
    } else if (isTrouble(item.state)) {
        color = m_colors.tone(lookOf(item.state).tone);
    } else if (item.kind == ItemKind::Machine && item.problem >= Problem::Warning) {
        color = m_colors.palette.warning;
    }
    drawDetail(room, text, color);
}

/// The icon, the title, the detail and the mark of the state. From afar the icon shrinks, and then
/// makes way for the title.
void ItemDrawer::drawHeading(const CanvasItem &item, QRectF room)
{
    const StateLook look = lookOf(item.state);
    const QRectF whole = room;
    if (look.mark != Mark::None && !hasTroubleSign(item)) {
        const double side
            = std::min(isTrouble(item.state) ? atLeast(13, 15) : atLeast(9, 12), 20.0);
        // The mark grows around its centre, which keeps it clear of the name.
        const QPointF center(room.right() - std::max(14.0, side / 2 + 6),
            m_isDetailed ? room.center().y() - 10 : room.center().y());
        drawMark(m_surface,
            look.mark,
            m_colors.tone(look.tone),
            squareAt(center, side),
            m_options.spinnerAngle);
    }
    room.adjust(10,
        0,
        look.mark == Mark::None ? -10
            : m_isDetailed      ? -kMarkRoom
                                : -kMarkRoom - (isTrouble(item.state) ? 6 : 3),
        0);
    const bool isNear = m_options.zoom >= 0.75; // from farther away, the texts need the room
    const double tile = isNear ? 32 : 28;
    const double inset = isNear ? kTextInset - 10 : tile + 6;
    const double needed = textWidth(item.title, {atLeast(kReadable - 2, kNameText.size), true});
    if (m_isDetailed || needed + inset <= room.width()) {
        drawTile(squareAt({room.left() + tile / 2, room.center().y()}, tile), item);
        room.setLeft(room.left() + inset);
    }
    if (m_isDetailed) {
        const double height = std::max(19.0, atLeast(kReadable, 0));
        room = {room.left(), room.center().y() - height, room.width(), height};
        double right = whole.right() - 12 - (hasMeters(item) ? kMeterWidth + 16 : 0);
        for (const Badge &badge : item.badges) {
            right -= pillWidth(badge.text) + 8;
        }
        right -= item.badges.isEmpty() ? 0 : kMarkRoom - 12;
        drawSecondLine(item, {room.left(), room.bottom(), right - room.left(), 18});
    }
    drawName(room, item.title, kNameText, m_colors.palette.text);
    if (!m_isDetailed && !item.symptom.isEmpty()) {
        const double title = textWidth(item.title, {atLeast(kReadable, kNameText.size), true});
        room.setLeft(room.left() + title + 10);
        for (const Badge &badge : m_options.zoom >= kPillZoom ? item.badges : QList<Badge>()) {
            room.setRight(room.right() - pillWidth(badge.text) - 8);
        }
        drawIfReadable(room, item.symptom, m_colors.tone(look.tone));
    }
}

/// The room between the title and the mark.
QRectF ItemDrawer::roomForPills(const CanvasItem &item) const
{
    const double title = textWidth(item.title, {atLeast(kReadable, kNameText.size), true});
    return {QPointF(item.area.left() + kTextInset + title + 8, item.area.top()),
        QPointF(item.area.right() - kMarkRoom - 4, item.area.top() + kCardHeight)};
}

/// On the title's line, left of the badges; nothing if the card is too narrow.
std::optional<QRectF> ItemDrawer::remarkArea(const CanvasItem &item) const
{
    const QRectF room = roomForPills(item);
    double right = room.right();
    for (const Badge &badge : item.badges) {
        right -= pillWidth(badge.text) + 8;
    }
    const double width = pillWidth(item.remark);
    const QRectF area(right - width, room.center().y() - (m_isDetailed ? 20 : 10), width, 20);
    return item.remark.isEmpty() || area.left() < room.left() ? std::nullopt : std::optional(area);
}

void ItemDrawer::drawPills(const CanvasItem &item)
{
    const QRectF room = roomForPills(item);
    double right = room.right();
    for (const Badge &badge : item.badges | std::views::reverse) {
        const double width = pillWidth(badge.text);
        if (m_isDetailed || right - width >= room.left()) {
            drawPill({right - width, room.center().y() - kPillHeight / 2, width, kPillHeight},
                badge.text,
                badge.hue);
        }
        right -= width + 8;
    }
    if (const auto area = remarkArea(item)) {
        drawPill(*area, item.remark, Hue::Violet);
    }
}

/// From afar only the bar and its name remain, or the symptom of a machine in trouble.
void ItemDrawer::drawDisk(const CanvasItem &item)
{
    const QRectF line(
        item.area.left() + 12, item.area.top() + kCardHeight - 6, item.area.width() - 24, 18);
    if (!m_isDetailed && isTrouble(item.state)) {
        const QRectF room = line.adjusted(0, 0, 6, 6);
        const bool fits = textWidth(item.symptom, readableDetail()) <= room.width();
        drawIfReadable(
            room, fits ? item.symptom : toText(item.state), m_colors.tone(lookOf(item.state).tone));
        return;
    }
    const QString label = Text::tr("Longhorn disk");
    const bool fits = textWidth(label + item.footer, readableDetail()) + 6 <= line.width();
    drawDetail(line, fits ? label : Text::tr("Disk"), m_colors.palette.textMuted);
    drawDetail(line, item.footer, m_colors.ink(Hue::Teal), Qt::AlignRight);
    QRectF bar(line.left(), line.bottom() + (m_isDetailed ? 2 : -6), line.width(), 5);
    if (!m_isDetailed) {
        const QString name = Text::tr("Disk");
        drawIfReadable(line.adjusted(0, 2, 0, 8), name, m_colors.palette.textMuted);
        bar.setLeft(bar.left() + textWidth(name, readableDetail()) + 8);
    }
    m_surface.box(bar, 2.5, m_colors.border);
    if (item.diskPercent) {
        bar.setWidth(std::max(bar.height(), bar.width() * *item.diskPercent / 100));
        m_surface.box(bar,
            2.5,
            *item.diskPercent > kTightPercent ? m_colors.palette.warning : m_colors.ink(Hue::Teal));
    }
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
        !isTrouble(item.state)
            ? m_colors.card
            : mixed(m_colors.card,
                  look.tone == Tone::Error ? m_colors.palette.removed : m_colors.palette.caution,
                  0.6),
        {isMarked ? m_colors.tone(look.tone) : m_colors.border,
            isMarked ? 2.0 : 1.0,
            look.isDashed});

    QRectF heading = item.area;
    const bool hasDisk = !item.footer.isEmpty()
        && (m_isDetailed
            || (m_options.zoom >= kLiveZoom && (item.diskPercent || !item.symptom.isEmpty())));
    if (m_isDetailed || hasDisk) {
        heading.setHeight(kCardHeight);
    }
    if (hasDisk) {
        drawDisk(item);
    }
    if (m_options.zoom >= kPillZoom && (!item.badges.isEmpty() || !item.remark.isEmpty())) {
        drawPills(item);
    }
    drawHeading(item, heading);
}

} // namespace castello
