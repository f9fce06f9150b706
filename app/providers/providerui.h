// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/workspace.h"
#include "model/providers/providerkind.h"

#include <QUrl>

class QWidget;

namespace castello {

class ConnectDialog;

/// What the window has of a kind of provider beyond the inspector, which follows the schema. Texts
/// are translated.
struct ProviderUi
{
    const ProviderKind *kind;
    QString connectText; ///< in the Castle menu
    QString connectButton; ///< the same with a letter that no menu has
    QString connectPurpose;
    /// `key`: the provider to begin with; empty = the first of its kind, or a new one.
    ConnectDialog *(*connect)(Workspace *, const QString &key, QWidget *parent);
    QString openText; ///< of the command that opens `page`
    /// Where its own web interface shows a VM, or without an id a host.
    QUrl (*page)(const ProviderSettings &, const VmRef &);
    QUrl (*console)(const ProviderSettings &, const VmRef &); ///< the same of their screens

    /// Of its entry in the Castle menu.
    [[nodiscard]] QString connectCommand() const;
};

/// Of the kinds that have one; the usual kind's comes first.
[[nodiscard]] QList<ProviderUi> providerUis();

/// A further command of one kind of provider, in the Castle menu. Texts are translated.
struct ProviderTool
{
    const ProviderKind *kind;
    QString id;
    QString text;
    QString purpose;
    /// `parent` must end before the workspace. Precondition: the castle has such a provider.
    void (*open)(Workspace *, QWidget *parent);
};
[[nodiscard]] QList<ProviderTool> providerTools();

} // namespace castello
