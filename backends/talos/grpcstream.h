// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/talos/grpcstatus.h"
#include "backends/talos/talosaccess.h"

#include <memory>
#include <string>
#include <vector>

namespace castello {

/// One gRPC call on a connection of its own, with serialized messages. This is the client's only
/// use of grpc++. All functions but cancel() block, and only one of them may run at a time.
class GrpcStream
{
public:
    struct End
    {
        GrpcStatus status = GrpcStatus::Ok;
        QString message {};
        bool isConnectionLost = false; ///< then the status is not the server's
    };

    GrpcStream();
    ~GrpcStream();
    Q_DISABLE_COPY_MOVE(GrpcStream)

    /// Connects and starts the call. False if the server has seen nothing of it. The client's key
    /// must be in PKCS #8 form.
    [[nodiscard]] bool start(
        const TalosEntry &entry, const SocketAddress &server, const std::string &method);
    /// False if the call has ended.
    [[nodiscard]] bool write(const std::string &message);
    void endWriting();
    /// Waits for a message, and also returns those that have arrived after it, up to about 1 MiB.
    /// Empty at the end of the call.
    [[nodiscard]] std::vector<std::string> read();
    /// Must follow every start(). A call that was not read to its end must be cancelled first.
    [[nodiscard]] End finish();
    /// Makes the other functions return at once. May be called from any thread.
    void cancel();

private:
    struct Private;
    std::unique_ptr<Private> d;
};

} // namespace castello
