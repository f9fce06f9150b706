// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/kubernetes/channelsocket.h"
#include "model/health/loglines.h"

class QTcpSocket;

namespace castello {

/// Into a pod, through the API server. Errors of both calls: those of openChannels.
/// Source: k8s.io/kubelet 0.34 pkg/cri/streaming, remotecommand and portforward.

struct ExecOrder
{
    LogSource container;
    QStringList command;
    bool hasTerminal = false; ///< then everything comes as output
};

/// The channels of a command in a container. Resize takes `{"Width": 80, "Height": 24}`, End the
/// number of the channel on which nothing more comes.
struct ExecChannel
{
    enum : quint8 { Input, Output, ErrorOutput, Status, Resize, End = 255 };
};

/// Returns the command's exit code. Errors: also InvalidInput (it could not be started),
/// Unreachable (the connection ended before it did).
[[nodiscard]] Async<int> execInPod(KubernetesRoute route,
    ExecOrder order,
    std::function<void(ChannelSocket *)> use,
    std::stop_token stop);

/// Joins a connection, which outlives the call, to a port of a pod until one of them ends. Errors:
/// also Unreachable, when nothing listens there.
[[nodiscard]] Async<void> forwardConnection(KubernetesRoute route,
    LogSource pod,
    quint16 port,
    QTcpSocket *connection,
    std::stop_token stop);

} // namespace castello
