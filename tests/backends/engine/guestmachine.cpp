// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/engine/guestmachine.h"

#include "backends/lab/guests/etcdcalls.h"
#include "backends/lab/guests/face/kubeconfigarchive.h"
#include "backends/lab/guests/guestlogs.h"
#include "backends/lab/guests/machinecalls.h"
#include "backends/lab/guests/upgradecalls.h"
#include "backends/talos/configdifference.h"
#include "backends/talos/containers.h"
#include "backends/talos/etcddata.h"
#include "backends/talos/kubeconfigarchive.h"
#include "backends/talos/talosresource.h"
#include "backends/talos/talostroubles.h"
#include "model/generate/talos/tokenissuer.h"
#include "tests/backends/engine/guestcaller.h"

#include <QTimeZone>

#include <algorithm>

namespace castello::test {

using namespace Qt::StringLiterals;

namespace {

using lab::GuestPark;
using lab::MachineMethod;

class GuestMachine : public MachineApi, private GuestCaller
{
public:
    GuestMachine(GuestWirePointer wire, SocketAddress endpoint, bool isMaintenance)
        : GuestCaller(std::move(wire), std::move(endpoint), isMaintenance)
    { }

    Async<TalosVersion> version(std::stop_token stop) const override
    {
        return ask<TalosVersion>(
            MachineMethod::Version,
            Effect::Reads,
            u"Version"_s,
            [](GuestPark &, const lab::TalosMachine &machine) -> lab::CallResult<TalosVersion> {
                return TalosVersion {machine.image().version, machine.image().platform};
            },
            stop);
    }
    Async<TalosStage> stage(std::stop_token stop) const override
    {
        return inspect<TalosStage>(talosresource::kMachineStatus, u"machine"_s, toTalosStage, stop);
    }
    Async<QList<Trouble>> troubles(std::stop_token stop) const override
    {
        return findTroubles(std::make_shared<const GuestMachine>(*this), std::move(stop));
    }
    Async<QList<TalosResource>> resources(
        TalosResourceType type, std::stop_token stop) const override
    {
        return list(type, std::move(stop));
    }
    Async<QList<TalosContainer>> containers(std::stop_token stop) const override
    {
        return ask<QList<TalosContainer>>(
            MachineMethod::Containers,
            Effect::Reads,
            u"Containers"_s,
            [](GuestPark &, const lab::TalosMachine &machine) {
                QList<TalosContainer> all;
                for (const lab::GuestContainer &it : lab::staticPodContainers(machine)) {
                    all.append(toTalosContainer(it.id, it.status));
                }
                return all;
            },
            stop);
    }
    Async<QStringList> fileNames(QString folder, std::stop_token stop) const override
    {
        return ask<QStringList>(
            MachineMethod::List,
            Effect::Reads,
            u"List %1"_s.arg(folder),
            [folder](GuestPark &, const lab::TalosMachine &machine) {
                return lab::listFolder(machine, folder);
            },
            stop);
    }

    Async<QList<TalosService>> services(std::stop_token stop) const override
    {
        return ask<QList<TalosService>>(
            MachineMethod::ServiceList,
            Effect::Reads,
            u"ServiceList"_s,
            [](GuestPark &, const lab::TalosMachine &machine) {
                QList<TalosService> all;
                for (const lab::ServiceState &it : lab::services(machine)) {
                    all.append({it.id,
                        it.state,
                        it.isHealthUnknown ? std::nullopt : std::optional(it.isHealthy)});
                    for (const lab::ServiceEvent &event : machine.session().events) {
                        if (event.service == it.id) {
                            const auto time = QDateTime::fromMSecsSinceEpoch(
                                event.time.time_since_epoch().count(), QTimeZone::UTC);
                            all.last().events.append({time, event.state, event.message});
                        }
                    }
                }
                return all;
            },
            stop);
    }

    Async<void> log(LogSource source,
        int tail,
        bool follows,
        TakePiece take,
        std::stop_token stop) const override
    {
        return followLog(*this, std::move(source), tail, follows, std::move(take), std::move(stop));
    }

    Async<QString> bootId(std::stop_token stop) const override
    {
        return ask<QString>(
            MachineMethod::Read,
            Effect::Reads,
            u"Read boot_id"_s,
            [](GuestPark &, const lab::TalosMachine &machine) {
                return lab::readFile(machine, u"/proc/sys/kernel/random/boot_id"_s)
                    .transform([](const QByteArray &id) { return QString::fromLatin1(id); });
            },
            stop);
    }
    Async<QUuid> systemUuid(std::stop_token stop) const override
    {
        return inspect<QUuid>(
            talosresource::kSystemInformation, u"systeminformation"_s, toSystemUuid, stop);
    }
    Async<QList<TalosDisk>> disks(std::stop_token stop) const override
    {
        return readDisks(*this, std::move(stop));
    }
    Async<QList<TalosLink>> links(std::stop_token stop) const override
    {
        return readLinks(*this, std::move(stop));
    }
    Async<bool> isTimeSynced(std::stop_token stop) const override
    {
        return holds(talosresource::kTime, u"node"_s, castello::isTimeSynced, stop);
    }
    Async<bool> isServiceHealthy(QString service, std::stop_token stop) const override
    {
        return holds(talosresource::kService, service, castello::isServiceHealthy, stop);
    }
    Async<bool> isVolumeReady(QString volume, std::stop_token stop) const override
    {
        return holds(talosresource::kVolume, volume, castello::isVolumeReady, stop);
    }
    Async<bool> isVolumeEncrypted(QString volume, std::stop_token stop) const override
    {
        return holds(talosresource::kVolume, volume, castello::isVolumeEncrypted, stop);
    }
    Async<InstalledImage> image(std::stop_token stop) const override
    {
        return readImage(*this, std::move(stop));
    }
    Async<AppliedConfig> applyConfiguration(
        Secret config, ApplyTime when, std::stop_token stop) const override
    {
        return withRestartAsAnswer(ask<AppliedConfig>(
            MachineMethod::ApplyConfiguration,
            isDryRun(when) ? Effect::Reads : Effect::Changes,
            isDryRun(when) ? u"ApplyConfiguration, dry run"_s : u"ApplyConfiguration"_s,
            [config, when](GuestPark &, lab::TalosMachine &machine) {
                const auto mode = when == ApplyTime::NextStart ? lab::ApplyMode::Staged
                    : when == ApplyTime::Never                 ? lab::ApplyMode::Try
                                                               : lab::ApplyMode::Auto;
                return lab::applyConfiguration(
                    machine, config.reveal().toByteArray(), mode, isDryRun(when))
                    .transform([](const lab::ApplyOutcome &outcome) {
                        const ConfigDifference difference = readConfigDifference(outcome.details);
                        return AppliedConfig {AppliedConfig::Mode(outcome.mode),
                            {},
                            difference.isNone,
                            difference.keys};
                    });
            },
            stop));
    }
    Async<BootstrapOutcome> bootstrap(std::stop_token stop) const override
    {
        return begin(u"Bootstrap"_s, lab::bootstrap, stop);
    }
    Async<QList<EtcdMember>> etcdMembers(std::stop_token stop) const override
    {
        return ask<QList<EtcdMember>>(
            MachineMethod::EtcdMemberList,
            Effect::Reads,
            u"EtcdMemberList"_s,
            [](GuestPark &, const lab::TalosMachine &machine) {
                return lab::etcdMembers(machine).transform(
                    [](const QList<lab::EtcdMember> &members) {
                        QList<EtcdMember> told;
                        for (const lab::EtcdMember &member : members) {
                            told.append({member.id, member.hostname, member.isLearner});
                        }
                        return told;
                    });
            },
            stop);
    }
    Async<std::optional<bool>> hasEtcdData(std::stop_token stop) const override
    {
        return ask<std::optional<bool>>(
            MachineMethod::List,
            Effect::Reads,
            u"List %1"_s.arg(kEtcdDataFolder),
            [](GuestPark &,
                const lab::TalosMachine &machine) -> lab::CallResult<std::optional<bool>> {
                const auto services = lab::services(machine);
                const auto etcd = std::ranges::find(services, u"etcd"_s, &lab::ServiceState::id);
                const auto files = lab::listFolder(machine, kEtcdDataFolder);
                return castello::hasEtcdData(etcd == services.cend() ? QString() : etcd->state,
                    files ? std::optional(files->size() > 1) : std::nullopt);
            },
            stop);
    }
    Async<void> etcdForfeitLeadership(std::stop_token stop) const override
    {
        return ask<void>(
            MachineMethod::EtcdForfeitLeadership,
            Effect::Changes,
            u"EtcdForfeitLeadership"_s,
            [](GuestPark &, lab::TalosMachine &machine) {
                return lab::forfeitLeadership(machine).transform([](auto) { });
            },
            stop);
    }
    Async<void> etcdLeave(std::stop_token stop) const override
    {
        return ask<void>(
            MachineMethod::EtcdLeaveCluster,
            Effect::Changes,
            u"EtcdLeaveCluster"_s,
            [](GuestPark &, lab::TalosMachine &machine) { return lab::leaveEtcd(machine); },
            stop);
    }
    Async<void> etcdRemoveMember(quint64 id, std::stop_token stop) const override
    {
        return ask<void>(
            MachineMethod::EtcdRemoveMember,
            Effect::Changes,
            u"EtcdRemoveMemberByID"_s,
            [id](GuestPark &, lab::TalosMachine &machine) {
                return lab::removeEtcdMember(machine, id);
            },
            stop);
    }
    Async<void> etcdSnapshot(TakePiece take, std::stop_token stop) const override
    {
        return handOn(ask<QByteArray>(
                          MachineMethod::EtcdSnapshot,
                          Effect::Reads,
                          u"EtcdSnapshot"_s,
                          [](GuestPark &park, const lab::TalosMachine &machine) {
                              return lab::snapshotEtcd(park, machine);
                          },
                          stop),
            std::move(take));
    }
    Async<void> etcdDatabase(TakePiece take, std::stop_token stop) const override
    {
        return handOn(
            ask<QByteArray>(
                MachineMethod::Copy,
                Effect::Reads,
                u"Copy of etcd"_s,
                [](GuestPark &park, const lab::TalosMachine &machine) {
                    const auto asTheClientTells = [](lab::CallError error) {
                        error.code = lab::CallCode::NotFound;
                        return error;
                    };
                    return lab::etcdDatabase(park, machine).transform_error(asTheClientTells);
                },
                stop),
            std::move(take));
    }
    Async<EtcdStatus> etcdStatus(std::stop_token stop) const override
    {
        return ask<EtcdStatus>(
            MachineMethod::EtcdStatus,
            Effect::Reads,
            u"EtcdStatus"_s,
            [](GuestPark &, const lab::TalosMachine &machine) {
                return lab::etcdStatus(machine).transform([](const lab::MemberStatus &status) {
                    return EtcdStatus {status.index, status.leader != 0};
                });
            },
            stop);
    }
    Async<void> uploadEtcd(GivePiece give, std::stop_token stop) const override
    {
        QByteArray snapshot;
        for (auto piece = give();; piece = give()) {
            if (!piece) {
                return refused(piece.error());
            }
            if (piece->isEmpty()) {
                break;
            }
            snapshot += piece->reveal();
        }
        return ask<void>(
            MachineMethod::EtcdRecover,
            Effect::Changes,
            u"EtcdRecover"_s,
            [snapshot](GuestPark &, lab::TalosMachine &machine) {
                return lab::uploadEtcd(machine, snapshot);
            },
            stop);
    }
    Async<BootstrapOutcome> restoreEtcd(std::stop_token stop) const override
    {
        return begin(
            u"Bootstrap from a snapshot"_s,
            [](GuestPark &park, lab::TalosMachine &machine) {
                return lab::restoreEtcd(park, machine, false);
            },
            stop);
    }
    Async<Secret> kubeconfig(std::stop_token stop) const override
    {
        return unpack(ask<Secret>(
            MachineMethod::Kubeconfig,
            Effect::Reads,
            u"Kubeconfig"_s,
            [](GuestPark &, const lab::TalosMachine &machine) {
                return lab::kubeconfigArchive(machine);
            },
            stop));
    }

    Async<void> wipeEphemeral(std::stop_token stop) const override
    {
        return ask<void>(
            MachineMethod::Reset,
            Effect::Changes,
            u"Reset of EPHEMERAL"_s,
            [](GuestPark &park, lab::TalosMachine &machine) {
                return lab::reset(park,
                    machine,
                    false,
                    {.reboots = true, .wipesEverything = false, .wipesState = false});
            },
            stop);
    }

    Async<void> pullImage(QString image, ImageSpace, std::stop_token stop) const override
    {
        return ask<void>(
            MachineMethod::ImagePull,
            Effect::Changes,
            u"ImagePull"_s,
            [image](GuestPark &park, lab::TalosMachine &machine) {
                return lab::pullImage(park, machine, image);
            },
            stop);
    }
    Async<QString> pullInstaller(QString image, std::stop_token stop) const override
    {
        return ask<QString>(
            MachineMethod::ImagePull,
            Effect::Reads,
            u"Pull"_s,
            [image](GuestPark &park, lab::TalosMachine &machine) {
                return lab::pullByImageService(park, machine, image);
            },
            stop);
    }
    Async<InstallerOutcome> install(QString pulled, std::stop_token stop) const override
    {
        return ask<InstallerOutcome>(
            MachineMethod::Upgrade,
            Effect::Reads /* as every stream */,
            u"Install"_s,
            [pulled](GuestPark &park, lab::TalosMachine &machine) {
                return lab::install(park, machine, pulled)
                    .transform([](const lab::InstallerRun &run) {
                        return InstallerOutcome {run.exitCode, run.words};
                    });
            },
            stop);
    }
    Async<void> installAndReboot(QString image, std::stop_token stop) const override
    {
        return ask<void>(
            MachineMethod::Upgrade,
            Effect::Changes,
            u"Upgrade"_s,
            [image](GuestPark &park, lab::TalosMachine &machine) {
                return lab::installAndReboot(park, machine, image);
            },
            stop);
    }
    Async<void> reboot(std::stop_token stop) const override
    {
        return ask<void>(
            MachineMethod::Reboot,
            Effect::Changes,
            u"Reboot"_s,
            [](GuestPark &, lab::TalosMachine &machine) {
                lab::reboot(machine);
                return lab::CallResult<void>();
            },
            stop);
    }
    Async<KubernetesVersions> kubernetesVersions(std::stop_token stop) const override
    {
        return inspect<KubernetesVersions>(
            talosresource::kMachineConfig,
            u"v1alpha1"_s,
            [](const TalosResource &config) -> Result<KubernetesVersions> {
                return kubernetesVersionsIn(config.spec.text());
            },
            stop);
    }
    Async<QString> tokenIssuer(std::stop_token stop) const override
    {
        return inspect<QString>(
            talosresource::kMachineConfig,
            u"v1alpha1"_s,
            [](const TalosResource &config) -> Result<QString> {
                return tokenIssuerIn(config.spec.text());
            },
            stop);
    }
    Async<QList<QJsonObject>> bootstrapManifests(std::stop_token stop) const override
    {
        return readManifests(list(talosresource::kManifest, std::move(stop)));
    }

private:
    static Async<QList<QJsonObject>> readManifests(Async<QList<TalosResource>> asked)
    {
        CASTELLO_CO_TRY(resources, std::move(asked));
        co_return ownManifests(resources);
    }

    Async<BootstrapOutcome> begin(
        const QString &name, const Work<void> &work, std::stop_token stop) const
    {
        return ask<BootstrapOutcome>(
            MachineMethod::Bootstrap,
            Effect::Changes,
            name,
            [work](
                GuestPark &park, lab::TalosMachine &machine) -> lab::CallResult<BootstrapOutcome> {
                const auto begun = work(park, machine);
                if (!begun && begun.error().code != lab::CallCode::AlreadyExists) {
                    return std::unexpected(begun.error());
                }
                return begun ? BootstrapOutcome::Started : BootstrapOutcome::AlreadyDone;
            },
            std::move(stop));
    }

    static Async<void> handOn(Async<QByteArray> asked, TakePiece take)
    {
        CASTELLO_CO_TRY(bytes, std::move(asked));
        co_return take(bytes);
    }

    static Async<void> followLog(GuestMachine self,
        LogSource source,
        int tail,
        bool follows,
        TakePiece take,
        std::stop_token stop)
    {
        const Work<lab::GuestLog> read
            = [source](GuestPark &park, const lab::TalosMachine &machine) {
                  return source.kind == LogSource::Kind::Kernel
                      ? lab::kernelLog(machine)
                      : lab::machineLog(park, machine, talosLogId(source));
              };
        for (std::optional<qint64> next;;) {
            CASTELLO_CO_TRY(log,
                self.ask<lab::GuestLog>(MachineMethod::Logs, Effect::Reads, u"Logs"_s, read, stop));
            const qint64 start = next.value_or(
                log.startOfTail(source.kind == LogSource::Kind::Kernel && tail != 0 ? -1 : tail));
            const auto taken = take(log.from(start).join());
            if (!follows || !taken) {
                co_return taken;
            }
            next = log.end;
            co_await Nap(self.scheduler(), std::chrono::seconds(1), stop);
        }
    }

    static Async<void> refused(Error error) { co_return std::unexpected(std::move(error)); }

    static Async<Secret> unpack(Async<Secret> asked)
    {
        CASTELLO_CO_TRY(archive, std::move(asked));
        co_return readKubeconfigArchive(archive.reveal());
    }

    static Async<QList<TalosDisk>> readDisks(GuestMachine self, std::stop_token stop)
    {
        CASTELLO_CO_TRY(resources, self.list(talosresource::kDisk, stop));
        const auto system = co_await self.get(talosresource::kSystemDisk, u"system-disk"_s, stop);
        const QString systemDisk = system ? textOf(system->spec.find(u"diskID")) : QString();
        QList<TalosDisk> disks;
        for (const TalosResource &resource : std::as_const(resources)) {
            disks.append(toTalosDisk(resource, systemDisk).value());
        }
        co_return disks;
    }

    static Async<QList<TalosLink>> readLinks(GuestMachine self, std::stop_token stop)
    {
        CASTELLO_CO_TRY(resources, self.list(talosresource::kLink, stop));
        QList<TalosLink> links;
        for (const TalosResource &resource : std::as_const(resources)) {
            links.append(toTalosLink(resource).value());
        }
        co_return links;
    }

    static Async<InstalledImage> readImage(GuestMachine self, std::stop_token stop)
    {
        CASTELLO_CO_TRY(extensions, self.list(talosresource::kExtension, stop));
        co_return imageOf(extensions);
    }
};

} // namespace

MachineApiPointer guestMachine(GuestWirePointer wire, SocketAddress endpoint, bool isMaintenance)
{
    return std::make_shared<const GuestMachine>(
        std::move(wire), std::move(endpoint), isMaintenance);
}

} // namespace castello::test
