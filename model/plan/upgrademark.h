// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// What an upgrade notes on a machine's Kubernetes node, where every operator's Castello finds it:
/// neither Talos nor Kubernetes tells it. It goes when the upgrade is finished.
struct UpgradeMark
{
    enum class State {
        None,
        Begun, ///< no more than that the bootstrap manifests are due
        Installing, ///< Talos's installer may have run
        Installed, ///< it has: the next start is one of `version`
    };
    State state = State::None;
    QString version {};
    QString bootId {}; ///< of the machine when the installer was called
    friend bool operator==(const UpgradeMark &, const UpgradeMark &) = default;

    /// What cannot be read counts as Begun.
    [[nodiscard]] static UpgradeMark parse(const QString &text);
    [[nodiscard]] QString toString() const; ///< `installed v1.13.9 BOOT-ID`; empty for None
    /// Another install in this boot would overwrite the Talos that runs.
    [[nodiscard]] bool awaitsReboot(const QString &boot) const
    {
        return state >= State::Installing && bootId == boot;
    }
    /// Whether a machine that is still older than `target` has started since it was installed.
    [[nodiscard]] bool hasRolledBack(const QString &target, const QString &boot) const
    {
        return state == State::Installed && version == target && bootId != boot;
    }
};

} // namespace castello
