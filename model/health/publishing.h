// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthitem.h"
#include "model/health/observedcastle.h"

/// How far the newest image of an application that follows a branch has come.
/// Source: the conditions of Flux's image-reflector and image-automation controllers 1.2.4.

namespace castello {

struct Publishing
{
    QString app;
    QString running; ///< the image of its ready pods; empty = none is ready
    QString newest; ///< the newest image that Flux found; empty = none
    bool isPlaceholder = false; ///< `running` is the empty web server
    HealthItem health {};
};

/// One for each such application whose objects are in the cluster. It reads the pods and Flux's
/// three kinds of image objects.
[[nodiscard]] QList<Publishing> publishingOf(const ObservedCastle &seen);

} // namespace castello
