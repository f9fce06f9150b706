// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/etcdcalls.h"

#include "backends/talos/archivedfile.h"
#include "backends/talos/etcdsnapshot.h"
#include "backends/talos/grpccall.h"
#include "machine.pb.h"
#include "model/base/text.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using common::Data;

/// Source: Talos v1.9 to v1.14 pkg/machinery/constants, EtcdDataPath; etcd server/storage/datadir.
constexpr QLatin1StringView kDatabase("/var/lib/etcd/member/snap/db");

} // namespace

Async<void> fetchEtcdSnapshot(
    TalosConnectionPointer connection, TakePiece take, std::stop_token stop)
{
    EtcdSnapshotCheck check;
    const auto pass = [&check, &take](const Data &piece) {
        check.add(piece.bytes());
        return take(piece.bytes());
    };
    CASTELLO_CO_CHECK(callLongStream<Data>(connection,
        "/machine.MachineService/EtcdSnapshot",
        machine::EtcdSnapshotRequest(),
        pass,
        stop));
    if (!check.isWhole()) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("%1 sent an incomplete etcd snapshot; try again.")
                .arg(connection->endpoint.host),
            QStringLiteral("%1 bytes").arg(check.size()));
    }
    co_return {};
}

Async<void> fetchEtcdDatabase(
    TalosConnectionPointer connection, TakePiece take, std::stop_token stop)
{
    ArchivedFile file("db", std::move(take));
    const auto unpack = [&file](const Data &piece) { return file.add(piece.bytes()); };
    machine::CopyRequest request;
    request.set_root_path(kDatabase.data());
    const auto sent = co_await callLongStream<Data>(
        connection, "/machine.MachineService/Copy", request, unpack, stop);
    if (!sent && sent.error().error.detail.contains("no such file"_L1)) { // a status without a code
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no etcd data.").arg(connection->endpoint.host),
            sent.error().error.detail);
    }
    if (!sent) {
        co_return std::unexpected(sent.error().error);
    }
    co_return file.finish();
}

Async<void> sendEtcdSnapshot(
    TalosConnectionPointer connection, GivePiece give, std::stop_token stop)
{
    const auto next = [&give] {
        return give().transform([](const Secret &piece) {
            Data data;
            data.set_bytes(piece.reveal().data(), std::size_t(piece.reveal().size()));
            return piece.isEmpty() ? std::nullopt : std::optional(data.SerializeAsString());
        });
    };
    const auto ignore = [](const std::string &) { return Result<void>(); };
    const GrpcCall call {
        "/machine.MachineService/EtcdRecover", Effect::Changes, next, ignore, true};
    CASTELLO_CO_CHECK(runGrpcCall(connection, call, stop));
    co_return {};
}

} // namespace castello
