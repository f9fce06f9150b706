// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

enum class Place {
    Lab, ///< the simulator on this computer
    Providers, ///< the castle's own providers
};

/// Where an operation runs. The command line spells it as the value of `--provider`.
struct Target
{
    Place place = Place::Providers;
    QString provider {}; ///< a key of the castle's providers; empty = where its groups say

    /// Reads `lab`, `lab/NAME`, `NAME` or an empty text.
    [[nodiscard]] static Target parse(const QString &text);
    [[nodiscard]] QString toString() const;
    [[nodiscard]] bool isLab() const { return place == Place::Lab; }

    friend bool operator==(const Target &, const Target &) = default;
};

/// The lab's own folder: `lab` below the state folder.
[[nodiscard]] QString labFolder();
/// Everything that a rehearsal of a castle writes: `infrastructure/`, `workloads/`, `journal/`,
/// `images/`, `flux/` and `git/`.
/// Once a castle has an identity, it shares this with none of its name, and keeps it when renamed.
/// The lab empties it when it starts anew, since the secrets behind it are gone then.
[[nodiscard]] QString rehearsalFolder(const Castle &castle);

/// Site::stateFolder of the castle at that place.
[[nodiscard]] QString journalFolderAt(const Castle &castle, Place place);

} // namespace castello
