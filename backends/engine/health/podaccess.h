// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/health/lookout.h"
#include "backends/kubernetes/podstreams.h"

namespace castello {

/// A shell in a pod, and a way to its ports. Both name it as findContainer does.

/// Errors: those of inspect, findContainer and execInPod.
[[nodiscard]] Async<int> runInPod(SitePointer site,
    QString name,
    QStringList command,
    bool hasTerminal,
    std::function<void(const LogSource &, ChannelSocket *)> use,
    std::stop_token stop);

struct ForwardOrder
{
    QString name;
    quint16 port = 0; ///< nought = the first that the pod declares
    quint16 localPort = 0; ///< nought = any
};

struct ForwardListener
{
    std::function<void(const ForwardOrder &)> onListening; ///< with the ports that it came to be
    std::function<void(const Error &)> onTrouble; ///< of one connection
};

/// Listens on 127.0.0.1 until it is stopped; when the pod goes, connections lead to its successor.
/// Errors: those of inspect and findContainer, InvalidInput (no port is known), Conflict (the local
/// port is taken), Cancelled.
[[nodiscard]] Async<void> forwardPort(
    SitePointer site, ForwardOrder order, ForwardListener listener, std::stop_token stop);

} // namespace castello
