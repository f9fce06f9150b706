// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/widgets/segments.h"
#include "backends/opening/target.h"

class QMenu;

namespace castello {

struct Workspace;

/// Chooses where Deploy and Destroy work. The lab and the castle's own provider have a segment
/// each; a third one has a menu of all targets, including the clouds. Simulated targets are amber.
class TargetSwitch : public Segments
{
    Q_OBJECT
public:
    /// `workspace` must outlive it.
    explicit TargetSwitch(Workspace *workspace);

    /// Shows only the segment with the menu.
    void setCompact(bool isCompact);

Q_SIGNALS:
    /// The user chose a real target that this computer has never deployed the castle to.
    void setupWanted();

private:
    [[nodiscard]] QStringList clouds() const;
    [[nodiscard]] QString nameOf(const Target &target) const;
    void choose(const Target &target);
    void fillMenu();
    void refresh();

    Workspace *m_workspace;
    QMenu *m_menu;
    bool m_isCompact = false;
};

} // namespace castello
