// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/upgradeservices.h"

#include "backends/lab/guests/face/machineservice.h"
#include "backends/lab/guests/upgradecalls.h"

namespace castello::lab {

namespace wire = ::machine;

grpc::Status MachineService::ImagePull(
    Context context, const wire::ImagePullRequest *request, wire::Acknowledgements *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::ImagePull, [&](GuestPark &park, TalosMachine &machine) {
            return pullImage(park, machine, QString::fromStdString(request->reference()));
        });
    return reply(answer, [&] { response->add_messages(); });
}

grpc::Status MachineService::Reboot(
    Context context, const wire::RebootRequest *, wire::Acknowledgements *response)
{
    const auto answer
        = m_access.call(*context, MachineMethod::Reboot, [](GuestPark &, TalosMachine &machine) {
              reboot(machine);
              return CallResult<void>();
          });
    return reply(answer, [&] { response->add_messages(); });
}

grpc::Status MachineService::Upgrade(
    Context context, const wire::UpgradeRequest *request, wire::Acknowledgements *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Upgrade, [&](GuestPark &park, TalosMachine &machine) {
            return installAndReboot(park, machine, QString::fromStdString(request->image()));
        });
    return reply(answer, [&] { response->add_messages(); });
}

grpc::Status ImageService::Pull(grpc::ServerContext *context,
    const wire::PullRequest *request,
    grpc::ServerWriter<wire::PullResponse> *writer)
{
    const auto answer = m_access.call(
        *context, MachineMethod::ImagePull, [&](GuestPark &park, TalosMachine &machine) {
            return pullByImageService(park, machine, QString::fromStdString(request->image_ref()));
        });
    return reply(answer, [&](const QString &name) {
        wire::PullResponse last;
        last.set_name(name.toStdString());
        writer->Write(last);
    });
}

grpc::Status LifecycleService::Upgrade(grpc::ServerContext *context,
    const wire::InstallRequest *request,
    grpc::ServerWriter<wire::InstallResponse> *writer)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Upgrade, [&](GuestPark &park, TalosMachine &machine) {
            return install(park, machine, QString::fromStdString(request->source().image_name()));
        });
    return reply(answer, [&](const InstallerRun &run) {
        wire::InstallResponse response;
        response.mutable_progress()->set_text(run.words.toStdString());
        writer->Write(response);
        response.mutable_progress()->set_exit_code(run.exitCode);
        writer->Write(response);
    });
}

} // namespace castello::lab
