// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/workspace/livestate.h"

#include <QColor>

/// The vocabulary of the diagram: shapes, marks and what colours mean.
namespace castello::CanvasLook {

enum class Shape {
    Area, ///< the Kubernetes frame, a cloud region or its network
    Host,
    Row, ///< a group; its area is the label at the left of its band
    Machine,
    Network,
    Endpoint,
    Balancer, ///< the load balancer of a cloud
    Service,
    Note,
    Frame, ///< drawn by the user
};

/// The sign of a state. No two states share one, so that none is told by its colour alone.
enum class Mark {
    None,
    Plus,
    Tilde,
    Minus,
    Spinner,
    Power,
    Dots,
    HalfDisc,
    Disc,
    Diamond,
    Ring,
    Cross,
    Square, ///< this and the following are those of trouble
    Triangle,
    Pause,
    Question,
};

/// What a colour means.
enum class Tone { Neutral, Accent, Ok, Warning, Error, Pending };

/// The colour of a kind of item or line.
enum class Hue { Slate, Blue, Sky, Violet, Teal, Pink, Orange, Amber };

/// The kinds of lines. Each can be hidden.
enum class Flow { Traffic = 1, GitOps = 2, Storage = 4, Networks = 8 };
Q_DECLARE_FLAGS(Flows, Flow)
inline constexpr Flows kAllFlows = Flows::fromInt(15);

/// How bad the worst problem of an item is.
enum class Problem { None, Hint, Warning, Error };

} // namespace castello::CanvasLook

namespace castello {

/// Colour, shape and border of a state.
struct StateLook
{
    CanvasLook::Mark mark = CanvasLook::Mark::None;
    CanvasLook::Tone tone = CanvasLook::Tone::Neutral;
    bool isDashed = false; ///< does not exist yet, or not for much longer
    friend bool operator==(const StateLook &, const StateLook &) = default;
};

[[nodiscard]] StateLook lookOf(ItemState state);

[[nodiscard]] CanvasLook::Hue hueOf(CanvasLook::Flow flow);
/// Translated.
[[nodiscard]] QString titleOf(CanvasLook::Flow flow);

} // namespace castello
