// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/httpmessage.h"
#include "backends/providers/proxmox/api/upid.h"
#include "model/base/error.h"

#include <QStringList>

namespace castello {

/// What an answer other than 200 means. Proxmox tells its errors in the reason phrase and usually,
/// but not always, in the body too; there is no 404, and 500 stands for almost everything, so the
/// words decide. `server` is how the endpoint is called, `isRead` whether asking again would do no
/// harm.
///
/// Codes: PermissionDenied (401, 403), Conflict (locked, changed meanwhile, exists already,
/// running), NotFound, InvalidInput (a value was refused), Unreachable (595), UnknownOutcome (596
/// and up, when it was no read), Unexpected. Source: pve-http-server, pve-common, qemu-server, as
/// recorded from 9.2.
[[nodiscard]] Error explainProxmoxAnswer(
    const HttpResponse &response, const QString &server, bool isRead);

/// The same for the exit status of a task that failed; `log` are its last lines. UnknownOutcome: it
/// was broken off and its worker is gone. Never Unreachable: a task that has ended can be told.
[[nodiscard]] Error explainTaskFailure(
    const Upid &task, const QString &exitStatus, const QStringList &log);

/// Whether a clone call was refused because nothing can be linked to the template.
[[nodiscard]] bool saysCannotLink(const Error &error);

/// Whether a change was refused because the Proxmox VE cluster has no quorum.
[[nodiscard]] bool saysNoQuorum(const Error &error);

/// Whether a host could not fetch a file from where it was told to.
[[nodiscard]] bool saysCannotFetch(const Error &error);

/// Whether Proxmox did nothing because somebody else held the lock of a VM or of a storage for too
/// long; the same may go well later. Not: a VM that its config says is locked.
[[nodiscard]] bool isLockTimeout(const Error &error);

/// Whether Proxmox did nothing because the VM had just been changed: it runs already, is gone, or
/// has another config than the one that was read. Also when it could not start the task's process.
[[nodiscard]] bool wasOvertaken(const Error &error);

} // namespace castello
