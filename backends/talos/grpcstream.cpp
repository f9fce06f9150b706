// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/grpcstream.h"

#include <grpc/support/log.h>
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/security/tls_credentials_options.h>

#include <algorithm>
#include <array>
#include <mutex>

namespace castello {

namespace {

constexpr std::size_t kLargestBatch = 1 << 20;

/// Without roots of its own, gRPC loads the system's and fails if there are none, even when it
/// verifies nothing. This certificate is never used, and its key was discarded.
constexpr const char *kUnusedRoot = R"(-----BEGIN CERTIFICATE-----
MIHcMIGPAhRUI8zGYDACHd6ZLat/Qgsan983ITAFBgMrZXAwETEPMA0GA1UEAwwG
dW51c2VkMB4XDTI2MTIzMTE4NTUzM1oXDTI3MDEwMTE4NTUzM1owETEPMA0GA1UE
AwwGdW51c2VkMCowBQYDK2VwAyEA4a9rZBza2/MPLepS04eXwXQ3xsaz3xw86eRP
ZBtKFhQwBQYDK2VwA0EAjhtIPdQyqcAs/elzZrU/MzLpiqyXi7Wo4MojDcvf7jzH
ZX/pQh3O/zfr6qg64lzF6t15FqcieaGwZj9eBUYIDw==
-----END CERTIFICATE-----
)";

void initializeGrpc()
{
    static std::once_flag once;
    std::call_once(once, [] {
        grpc_init(); // never shut down: each call would otherwise start and stop its threads
#if GRPC_CPP_VERSION_MAJOR == 1 && GRPC_CPP_VERSION_MINOR >= 65
        qputenv("GRPC_VERBOSITY", "NONE");
#else
        gpr_set_log_function([](gpr_log_func_args *) { }); // it prints each failed handshake
#endif
    });
}

std::shared_ptr<grpc::ChannelCredentials> credentialsFor(const TalosEntry &entry)
{
    if (const auto *access = std::get_if<TalosAccess>(&entry)) {
        const QByteArrayView key = access->client.key.reveal();
        return grpc::SslCredentials({access->ca.toStdString(),
            {key.data(), std::size_t(key.size())},
            access->client.certificate.toStdString()});
    }
    grpc::experimental::TlsChannelCredentialsOptions options;
    options.set_verify_server_certs(false); // see TalosMaintenance
    options.set_certificate_provider(
        std::make_shared<grpc::experimental::StaticDataCertificateProvider>(kUnusedRoot));
    options.watch_root_certs();
    options.set_check_call_host(false);
    options.set_certificate_verifier(
        std::make_shared<grpc::experimental::NoOpCertificateVerifier>());
    return grpc::experimental::TlsCredentials(options);
}

std::shared_ptr<grpc::Channel> openChannel(const TalosEntry &entry, const SocketAddress &server)
{
    grpc::ChannelArguments arguments;
    arguments.SetInt(GRPC_ARG_ENABLE_RETRIES, 0); // a change is sent once
    arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
    arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1); // no shared connection or backoff
    arguments.SetInt(GRPC_ARG_ENABLE_CHANNELZ, 0);
    arguments.SetInt(GRPC_ARG_SERVICE_CONFIG_DISABLE_RESOLUTION, 1);
    // A fixed window: grpc++ would otherwise buffer more the faster the server sends.
    arguments.SetInt(GRPC_ARG_HTTP2_BDP_PROBE, 0);
    arguments.SetInt(GRPC_ARG_HTTP2_STREAM_LOOKAHEAD_BYTES, int(kLargestBatch));
    const QString host = server.host.contains(u':') ? u'[' + server.host + u']' : server.host;
    const QString target = QStringLiteral("dns:///%1:%2").arg(host).arg(server.port);
    return grpc::CreateCustomChannel(target.toStdString(), credentialsFor(entry), arguments);
}

/// The messages with which grpc++ itself ends a call whose socket broke.
bool describesBrokenSocket(const std::string &message)
{
    constexpr std::array kPhrases {"Socket closed",
        "recvmsg",
        "sendmsg",
        "Connection reset",
        "Broken pipe",
        "Secure read failed",
        "End of TCP stream", // this and the next on Windows
        "WSA Error"};
    return std::ranges::any_of(
        kPhrases, [&message](const char *phrase) { return message.contains(phrase); });
}

} // namespace

struct GrpcStream::Private
{
    /// Waits for the one operation that is pending. True if it succeeded.
    bool wait()
    {
        void *tag = nullptr;
        bool hasSucceeded = false;
        return queue.Next(&tag, &hasSucceeded) && hasSucceeded;
    }

    grpc::CompletionQueue queue;
    std::shared_ptr<grpc::Channel> channel;
    grpc::ClientContext context;
    std::unique_ptr<grpc::GenericClientAsyncReaderWriter> call;
    grpc::ByteBuffer incoming;
    bool isReadPending = false;
    bool hasReadAll = false;
};

GrpcStream::GrpcStream()
{
    initializeGrpc();
    d = std::make_unique<Private>();
}

GrpcStream::~GrpcStream() = default;

bool GrpcStream::start(
    const TalosEntry &entry, const SocketAddress &server, const std::string &method)
{
    d->channel = openChannel(entry, server);
    d->call = grpc::GenericStub(d->channel).PrepareCall(&d->context, method, &d->queue);
    d->call->StartCall(this);
    return d->wait();
}

bool GrpcStream::write(const std::string &message)
{
    const grpc::Slice slice(message);
    d->call->Write(grpc::ByteBuffer(&slice, 1), this);
    return d->wait();
}

void GrpcStream::endWriting()
{
    d->call->WritesDone(this);
    d->wait();
}

std::vector<std::string> GrpcStream::read()
{
    std::vector<std::string> batch;
    for (std::size_t bytes = 0; !d->hasReadAll && bytes < kLargestBatch;) {
        if (!std::exchange(d->isReadPending, true)) {
            d->call->Read(&d->incoming, this);
        }
        void *tag = nullptr;
        bool hasMessage = false;
        const gpr_timespec deadline = batch.empty() ? gpr_inf_future(GPR_CLOCK_MONOTONIC)
                                                    : gpr_inf_past(GPR_CLOCK_MONOTONIC);
        if (d->queue.AsyncNext(&tag, &hasMessage, deadline) == grpc::CompletionQueue::TIMEOUT) {
            break;
        }
        d->isReadPending = false;
        d->hasReadAll = !hasMessage;
        if (hasMessage) {
            grpc::Slice slice;
            (void)d->incoming.DumpToSingleSlice(&slice);
            batch.emplace_back(slice.begin(), slice.end());
            bytes += slice.size() + sizeof(std::string);
        }
    }
    return batch;
}

GrpcStream::End GrpcStream::finish()
{
    if (d->isReadPending) {
        d->wait();
    }
    grpc::Status status;
    d->call->Finish(&status, this);
    d->wait();
    // grpc++ reports a broken connection as Unavailable, which a server can also answer. The
    // channel's state alone does not tell them apart, because it can change after the call ends.
    const bool isBroken = status.error_code() == grpc::UNAVAILABLE
        && (describesBrokenSocket(status.error_message())
            || d->channel->GetState(false) != GRPC_CHANNEL_READY);
    // On Windows, it gives a reset connection no status: on_read in tcp_windows.cc.
    const bool isReset
        = status.error_code() == grpc::UNKNOWN && status.error_message() == "Stream removed";
    return {GrpcStatus(int(status.error_code())),
        QString::fromStdString(status.error_message()),
        isBroken || isReset};
}

void GrpcStream::cancel()
{
    d->context.TryCancel();
}

} // namespace castello
