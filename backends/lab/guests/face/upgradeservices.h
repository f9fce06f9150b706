// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/face/talosaccess.h"

namespace castello::lab {

/// machine.ImageService of one machine.
class ImageService final : public castello_lab_machine::ImageService::Service
{
public:
    explicit ImageService(TalosAccess &access)
        : m_access(access)
    { }

    grpc::Status Pull(grpc::ServerContext *context,
        const castello_lab_machine::PullRequest *request,
        grpc::ServerWriter<castello_lab_machine::PullResponse> *writer) override;

private:
    TalosAccess &m_access;
};

/// machine.LifecycleService of one machine.
class LifecycleService final : public castello_lab_machine::LifecycleService::Service
{
public:
    explicit LifecycleService(TalosAccess &access)
        : m_access(access)
    { }

    grpc::Status Upgrade(grpc::ServerContext *context,
        const castello_lab_machine::InstallRequest *request,
        grpc::ServerWriter<castello_lab_machine::InstallResponse> *writer) override;

private:
    TalosAccess &m_access;
};

} // namespace castello::lab
