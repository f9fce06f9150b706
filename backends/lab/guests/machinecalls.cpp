// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/machinecalls.h"

#include "backends/lab/guests/etcdcalls.h"
#include "backends/lab/guests/guestpark.h"
#include "backends/lab/guests/upgradecalls.h"
#include "model/text/linediff.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"

#include <QUuid>
#include <QVersionNumber>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kAdmin = u"os:admin"_s;
const QString kOperator = u"os:operator"_s;
const QString kReader = u"os:reader"_s;
const QString kEtcdBackup = u"os:etcd:backup"_s;

QStringList rolesFor(MachineMethod method)
{
    switch (method) {
    case MachineMethod::EtcdMemberList:
    case MachineMethod::EtcdStatus:
        return {kAdmin, kOperator, kReader, kEtcdBackup};
    case MachineMethod::EtcdSnapshot:
        return {kAdmin, kOperator, kEtcdBackup};
    case MachineMethod::ImagePull:
    case MachineMethod::Reboot:
        return {kAdmin, kOperator};
    case MachineMethod::Containers:
    case MachineMethod::Dmesg:
    case MachineMethod::Events:
    case MachineMethod::Hostname:
    case MachineMethod::List:
    case MachineMethod::Logs:
    case MachineMethod::ReadResource:
    case MachineMethod::ServiceList:
    case MachineMethod::Version:
        return {kAdmin, kOperator, kReader};
    default:
        return {kAdmin};
    }
}

std::unexpected<CallError> refuse(CallCode code, const QString &message)
{
    return std::unexpected(CallError {code, message});
}

bool isAtLeast(const QString &version, const QVersionNumber &least)
{
    return QVersionNumber::fromString(QStringView(version).mid(1)) >= least;
}

YamlValue withSortedKeys(const YamlValue &value)
{
    if (value.isScalar()) {
        return value;
    }
    YamlValue sorted = value.isMapping() ? YamlValue::mapping() : YamlValue::sequence();
    QList<YamlValue::Entry> entries = value.entries();
    std::ranges::sort(entries, {}, &YamlValue::Entry::key);
    for (const YamlValue::Entry &entry : std::as_const(entries)) {
        sorted.insert(entry.key, withSortedKeys(entry.value));
    }
    for (const YamlValue &item : value.items()) {
        sorted.append(withSortedKeys(item));
    }
    return sorted;
}

/// Talos writes both anew before it compares them: quotes, comments and the order of keys do not
/// count, that of documents does. Source: Talos v1.13 pkg/machinery/config/configdiff.
QString difference(QByteArrayView before, QByteArrayView after)
{
    const auto anew = [](QByteArrayView text) {
        QList<YamlValue> documents = readYamlDocuments(text).value_or(QList<YamlValue>());
        std::ranges::transform(documents, documents.begin(), withSortedKeys);
        return emitYamlDocuments(documents, {.indent = 4});
    };
    const QByteArray lines
        = before == after ? QByteArray() : unifiedDiff(diffLines(anew(before), anew(after)));
    return lines.isEmpty() ? u"No changes."_s : QString::fromUtf8("--- a\n+++ b\n" + lines);
}

/// What the machine makes of the mode that it is asked for.
/// Source: Talos v1.13 machined, ApplyConfiguration.
CallResult<ApplyOutcome> chooseMode(
    const TalosMachine &machine, const MachineConfig &config, ApplyMode mode)
{
    const bool waits = config.startSettings != machine.disk().config->startSettings
        && !isAtLeast(machine.image().version, {1, 14});
    if (mode == ApplyMode::Staged) {
        return ApplyOutcome {mode, u"Staged configuration to be applied after the next reboot"_s};
    }
    if (waits && (mode == ApplyMode::NoReboot || mode == ApplyMode::Try)) {
        return refuse(CallCode::InvalidArgument,
            u"this config change can't be applied in immediate mode\ndiff:\n"_s
                + difference(emitYaml(machine.disk().config->startSettings),
                    emitYaml(config.startSettings)));
    }
    if (mode == ApplyMode::Reboot || waits) {
        return ApplyOutcome {ApplyMode::Reboot, u"Applied configuration with a reboot"_s};
    }
    return ApplyOutcome {mode == ApplyMode::Try ? mode : ApplyMode::NoReboot,
        u"Applied configuration without a reboot"_s};
}

CallResult<ApplyOutcome> changeRunning(
    TalosMachine &machine, MachineConfig config, ApplyMode mode, bool isDryRun)
{
    MachineDisk &disk = machine.disk();
    if (config.isControlPlane != disk.config->isControlPlane) {
        return refuse(CallCode::InvalidArgument, u"the type of a machine cannot be changed"_s);
    }
    auto outcome = chooseMode(machine, config, mode);
    if (!outcome) {
        return outcome;
    }
    if (isDryRun) {
        outcome->details = u"Dry run summary:\n%1 (skipped in dry-run).\nConfig diff:\n\n%2"_s.arg(
            outcome->details, difference(disk.config->text.reveal(), config.text.reveal()));
        return outcome;
    }
    if (mode == ApplyMode::Try) {
        machine.session().beforeTrial = std::exchange(disk.config, std::move(config));
        return outcome;
    }
    if (outcome->mode == ApplyMode::NoReboot) {
        disk.config = std::move(config);
        disk.nextConfig.reset();
        return outcome;
    }
    disk.nextConfig = std::move(config);
    if (outcome->mode == ApplyMode::Reboot) {
        reboot(machine);
    }
    return outcome;
}

} // namespace

CallResult<void> authorize(MachineMethod method, const QStringList &roles, bool isMaintenance)
{
    if (isMaintenance && method == MachineMethod::ApplyConfiguration) {
        return {};
    }
    const QStringList allowed = rolesFor(method);
    const QStringList has = isMaintenance ? QStringList {kReader} : roles;
    const bool isAllowed
        = std::ranges::any_of(has, [&](const QString &role) { return allowed.contains(role); });
    if (!isAllowed) {
        return refuse(CallCode::PermissionDenied, u"not authorized"_s);
    }
    return {};
}

CallResult<ApplyOutcome> applyConfiguration(
    TalosMachine &machine, const QByteArray &text, ApplyMode mode, bool isDryRun)
{
    const bool isRunning = machine.stage() == TalosMachine::Stage::Running;
    if (isRunning && mode == ApplyMode::Reboot && isAtLeast(machine.image().version, {1, 14})) {
        return refuse(CallCode::Unimplemented, u"apply mode REBOOT is not supported"_s);
    }
    if (mode != ApplyMode::Try) { // before anything is looked at, `dry_run` too
        machine.session().beforeTrial.reset();
    }
    auto config = parseMachineConfig(text, machine.image().version);
    if (!config) {
        return std::unexpected(config.error());
    }
    if (auto runs = requireRunnableKubernetes(machine, *config); !runs) {
        return std::unexpected(runs.error());
    }
    if (isRunning) {
        return changeRunning(machine, std::move(*config), mode, isDryRun);
    }
    if (isDryRun) {
        return ApplyOutcome {ApplyMode::NoReboot, u"Dry run summary: the configuration is valid"_s};
    }
    if (machine.session().isApplying) {
        return refuse(CallCode::FailedPrecondition, u"a configuration is being applied already"_s);
    }
    machine.disk().isEncrypted = config->hasEncryptedDisk;
    machine.disk().config = std::move(*config);
    machine.session().isApplying = true;
    return ApplyOutcome {ApplyMode::NoReboot, u"Applied configuration without a reboot"_s};
}

CallResult<void> mayBootstrap(const TalosMachine &machine)
{
    if (machine.stage() != TalosMachine::Stage::Running) {
        return refuse(CallCode::FailedPrecondition, u"bootstrap is not available yet"_s);
    }
    if (!machine.isControlPlane()) {
        return refuse(CallCode::FailedPrecondition,
            u"bootstrap can only be performed on a control plane node"_s);
    }
    if (!machine.session().time.isOn()) {
        return refuse(CallCode::FailedPrecondition, u"time is not in sync yet"_s);
    }
    if (machine.disk().hasEtcdData) {
        return refuse(CallCode::AlreadyExists, u"etcd data directory is not empty"_s);
    }
    if (!machine.session().cri.isOn()) {
        return refuse(CallCode::FailedPrecondition, u"bootstrap is not available yet"_s);
    }
    return {};
}

CallResult<void> bootstrap(GuestPark &park, TalosMachine &machine)
{
    auto may = mayBootstrap(machine);
    if (may) {
        park.bootstrap(machine);
    }
    return may;
}

CallResult<QByteArray> readFile(const TalosMachine &machine, const QString &path)
{
    if (path != u"/proc/sys/kernel/random/boot_id") {
        return refuse(CallCode::Unknown, u"stat %1: no such file or directory"_s.arg(path));
    }
    // With the time of the boot: a VM that is made anew repeats no id.
    const QString start
        = u"%1 %2"_s.arg(machine.boot())
              .arg(machine.session().events.value(0).time.time_since_epoch().count());
    return QUuid::createUuidV5(machine.hardware().smbiosUuid, start)
               .toByteArray(QUuid::WithoutBraces)
        + '\n';
}

CallResult<void> reset(
    GuestPark &park, TalosMachine &machine, bool isGraceful, const ResetOrder &order)
{
    if (isGraceful && machine.disk().hasEtcdData) {
        if (auto left = leaveEtcd(machine); !left) {
            return refuse(CallCode::FailedPrecondition, left.error().message);
        }
    }
    TalosCluster *cluster = machine.cluster(park);
    if (isGraceful && cluster && cluster->kubernetes.setUnschedulable(machine.hostname(), true)) {
        const QList<Pod> pods = cluster->kubernetes.pods();
        for (const Pod &pod : pods) {
            if (pod.kubernetesNode == machine.hostname() && pod.owner == Pod::Owner::ReplicaSet) {
                cluster->kubernetes.evict(pod.name);
            }
        }
    }
    machine.session().resetOrder = order;
    return {};
}

QList<ServiceState> services(const TalosMachine &machine)
{
    const auto running
        = [](const QString &id) { return ServiceState {id, u"Running"_s, true, false}; };
    QList<ServiceState> list {running(u"apid"_s), running(u"containerd"_s), running(u"machined"_s)};
    if (machine.stage() != TalosMachine::Stage::Running) {
        return list;
    }
    const MachineSession &s = machine.session();
    const auto add = [&](const QString &id, bool isHealthy) {
        list.append(isHealthy ? running(id) : ServiceState {id, u"Waiting"_s, false, true});
    };
    add(u"cri"_s, s.cri.isOn());
    add(u"kubelet"_s, s.kubelet.isOn());
    if (machine.isControlPlane()) {
        add(u"trustd"_s, s.trustd.isOn());
        const QString before = s.cri.isOn() && s.time.isOn() ? u"Preparing"_s : u"Waiting"_s;
        list.append(machine.isEtcdHealthy() ? running(u"etcd"_s)
                : s.etcd.isOn()             ? ServiceState {u"etcd"_s, u"Running"_s, false, false}
                                            : ServiceState {u"etcd"_s, before, false, true});
    }
    if (machine.image().extensions.contains(u"siderolabs/iscsi-tools")) {
        list.append({u"ext-iscsid"_s, s.cri.isOn() ? u"Running"_s : u"Waiting"_s, false, true});
    }
    for (ServiceState &service : list) {
        if (const auto trouble = s.troubles.constFind(service.id); trouble != s.troubles.cend()) {
            service = {service.id, trouble->state, false, false, trouble->words};
        }
    }
    return list;
}

} // namespace castello::lab
