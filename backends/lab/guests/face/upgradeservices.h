// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/face/talosaccess.h"

namespace castello::lab {

/// machine.ImageService of one machine.
class ImageService final : public ::machine::ImageService::Service
{
public:
    explicit ImageService(TalosAccess &access)
        : m_access(access)
    { }

    grpc::Status Pull(grpc::ServerContext *context,
        const ::machine::PullRequest *request,
        grpc::ServerWriter<::machine::PullResponse> *writer) override;

private:
    TalosAccess &m_access;
};

/// machine.LifecycleService of one machine.
class LifecycleService final : public ::machine::LifecycleService::Service
{
public:
    explicit LifecycleService(TalosAccess &access)
        : m_access(access)
    { }

    grpc::Status Upgrade(grpc::ServerContext *context,
        const ::machine::InstallRequest *request,
        grpc::ServerWriter<::machine::InstallResponse> *writer) override;

private:
    TalosAccess &m_access;
};

} // namespace castello::lab
