// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/face/talosaccess.h"

namespace castello::lab {

/// storage.StorageService of one machine, in maintenance as when it runs.
/// Source: Talos v1.13 machined, v1alpha1_server.go and services/machined.go.
class StorageService final : public storage::StorageService::Service
{
public:
    explicit StorageService(TalosAccess &access)
        : m_access(access)
    { }

    grpc::Status Disks(grpc::ServerContext *context,
        const ::common::Empty *request,
        storage::DisksResponse *response) override;

private:
    TalosAccess &m_access;
};

} // namespace castello::lab
