// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/canvaslook.h"

#include "model/base/text.h"

namespace castello {

StateLook lookOf(ItemState state)
{
    using CanvasLook::Mark;
    using CanvasLook::Tone;
    switch (state) {
    case ItemState::Drawn:
        return {};
    case ItemState::Planned:
        return {Mark::Plus, Tone::Pending, true};
    case ItemState::Changing:
        return {Mark::Tilde, Tone::Pending};
    case ItemState::Leaving:
        return {Mark::Minus, Tone::Error, true};
    case ItemState::Working:
        return {Mark::Spinner, Tone::Accent};
    case ItemState::Rebooting:
        return {Mark::Power, Tone::Accent};
    case ItemState::Waiting:
        return {Mark::Dots, Tone::Accent};
    case ItemState::Starting:
        return {Mark::HalfDisc, Tone::Accent};
    case ItemState::Running:
        return {Mark::Disc, Tone::Ok};
    case ItemState::Drifted:
        return {Mark::Diamond, Tone::Warning};
    case ItemState::Failed:
        return {Mark::Square, Tone::Error};
    case ItemState::Degraded:
        return {Mark::Triangle, Tone::Warning};
    case ItemState::Suspended:
        return {Mark::Pause, Tone::Warning};
    case ItemState::Unknown:
        return {Mark::Question, Tone::Warning};
    case ItemState::Stopped:
        return {Mark::Ring, Tone::Neutral};
    case ItemState::Gone:
        return {Mark::Cross, Tone::Neutral, true};
    }
    return {};
}

CanvasLook::Hue hueOf(CanvasLook::Flow flow)
{
    using namespace CanvasLook;
    switch (flow) {
    case Flow::Traffic:
        return Hue::Sky;
    case Flow::GitOps:
        return Hue::Violet;
    case Flow::Storage:
        return Hue::Teal;
    case Flow::Networks:
        break;
    }
    return Hue::Blue;
}

QString titleOf(CanvasLook::Flow flow)
{
    using CanvasLook::Flow;
    switch (flow) {
    case Flow::Traffic:
        return Text::tr("Traffic");
    case Flow::GitOps:
        return QStringLiteral("GitOps");
    case Flow::Storage:
        return Text::tr("Storage", "lines of the diagram");
    case Flow::Networks:
        break;
    }
    return Text::tr("Networks", "lines of the diagram");
}

} // namespace castello
