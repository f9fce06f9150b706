// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/workspace.h"

#include <QUrl>

class QWidget;

namespace castello {

enum class ProviderPage { Summary, Console };

/// Where a provider's own web interface shows a machine's VM or a host. Errors: InvalidInput (no
/// such item), NotFound (there is none, or not yet); the message says why, as a reason for a
/// command.
[[nodiscard]] Result<QUrl> providerPage(
    const Workspace &workspace, const QString &path, ProviderPage which = ProviderPage::Summary);

/// What the command that opens it is called.
[[nodiscard]] QString providerPageText(const Workspace &workspace, const QString &path);

/// Opens it in the person's browser; nothing when there is no such page. Where no browser opens the
/// address is shown.
void openProviderPage(const Workspace &workspace, const QString &path, QWidget *parent);

} // namespace castello
