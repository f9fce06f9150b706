// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxclient.h"

#include "backends/providers/proxmox/api/drivechange.h"
#include "backends/providers/proxmox/api/proxmoxpower.h"
#include "backends/providers/proxmox/api/vmwire.h"

#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QStringList vmPath(const HostRef &host, int vmid, const QStringList &rest = {})
{
    return QStringList {u"nodes"_s, host.host, u"qemu"_s, QString::number(vmid)} + rest;
}

/// With the digest of the configuration that is meant; an empty one is not sent.
FormParameters ifUnchanged(FormParameters parameters, const QString &digest)
{
    if (!digest.isEmpty()) {
        parameters.append({u"digest"_s, digest});
    }
    return parameters;
}

Async<Upid> toTask(Async<QJsonValue> asked)
{
    CASTELLO_CO_TRY(data, std::move(asked));
    co_return Upid::parse(data.toString());
}

Async<Upid> changeByTask(ProxmoxWire wire,
    QByteArray method,
    QStringList path,
    FormParameters parameters,
    std::stop_token stop)
{
    return toTask(
        wire.change(std::move(method), std::move(path), std::move(parameters), std::move(stop)));
}

Async<void> changeAtOnce(ProxmoxWire wire,
    QByteArray method,
    QStringList path,
    FormParameters parameters,
    std::stop_token stop)
{
    const auto data = co_await wire.change(
        std::move(method), std::move(path), std::move(parameters), std::move(stop));
    if (!data) {
        co_return std::unexpected(data.error());
    }
    co_return {};
}

Async<TaskOutcome> awaitWithHa(ProxmoxWire wire,
    Upid task,
    std::shared_ptr<const Clock> clock,
    std::chrono::seconds patience,
    TaskProgress onProgress,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(
        outcome, awaitProxmoxTask(wire, task, clock, patience, std::move(onProgress), stop));
    if (isHaRequest(task)) {
        CASTELLO_CO_CHECK(awaitHaManager(wire, task, clock, patience, stop));
    }
    co_return outcome;
}

} // namespace

ProxmoxClient::ProxmoxClient(QString provider, ProxmoxWire wire)
    : m_provider(std::move(provider))
    , m_wire(std::move(wire))
{ }

Result<ProxmoxClient> ProxmoxClient::create(QString provider,
    const ProxmoxConnection &connection,
    std::shared_ptr<const AddressMap> addresses)
{
    auto wire = ProxmoxWire::create(connection, std::move(addresses));
    if (!wire) {
        return std::unexpected(std::move(wire).error());
    }
    return ProxmoxClient(std::move(provider), std::move(*wire));
}

Result<ProxmoxClient> ProxmoxClient::create(QString provider,
    const ProxmoxConnection &connection,
    std::shared_ptr<const HttpTransport> http)
{
    auto wire = ProxmoxWire::create(connection, std::move(http));
    if (!wire) {
        return std::unexpected(std::move(wire).error());
    }
    return ProxmoxClient(std::move(provider), std::move(*wire));
}

Async<Upid> ProxmoxClient::downloadImage(
    HostRef host, QString storage, QUrl url, QString fileName, std::stop_token stop) const
{
    return changeByTask(m_wire,
        "POST",
        {u"nodes"_s, host.host, u"storage"_s, storage, u"download-url"_s},
        {{u"content"_s, contentType(imageWay(fileName))},
            {u"filename"_s, fileName},
            {u"url"_s, url.toString(QUrl::FullyEncoded)}},
        std::move(stop));
}

Async<Upid> ProxmoxClient::uploadImage(
    HostRef host, QString storage, QString fileName, HttpFile file, std::stop_token stop) const
{
    return toTask(m_wire.upload({u"nodes"_s, host.host, u"storage"_s, storage, u"upload"_s},
        {{u"content"_s, contentType(imageWay(fileName))}},
        fileName,
        std::move(file),
        std::move(stop)));
}

Async<Upid> ProxmoxClient::removeVolume(HostRef host, QString volumeId, std::stop_token stop) const
{
    const QString storage = volumeId.section(u':', 0, 0);
    return changeByTask(m_wire,
        "DELETE",
        {u"nodes"_s, host.host, u"storage"_s, storage, u"content"_s, volumeId},
        {},
        std::move(stop));
}

Async<Upid> ProxmoxClient::createVm(VmSpec spec, std::stop_token stop) const
{
    return changeByTask(m_wire,
        "POST",
        {u"nodes"_s, spec.host.host, u"qemu"_s},
        createParameters(spec),
        std::move(stop));
}

Async<Upid> ProxmoxClient::cloneVm(CloneSpec spec, std::stop_token stop) const
{
    return changeByTask(m_wire,
        "POST",
        vmPath(spec.host, spec.templateVmid, {u"clone"_s}),
        cloneParameters(spec),
        std::move(stop));
}

Async<Upid> ProxmoxClient::configureClone(
    VmSpec spec, QStringList tags, ObservedVm clone, std::stop_token stop) const
{
    const auto parameters = [spec, tags, clone](const QStringList &taken) {
        return cloneConfigParameters(spec, tags, clone, taken);
    };
    return changeBesideDrives(
        m_wire, spec.host, spec.vmid, parameters, clone.digest, std::move(stop));
}

Async<Upid> ProxmoxClient::changeVm(
    VmSpec spec, QMap<QString, Mebibytes> disks, ObservedVm vm, std::stop_token stop) const
{
    const auto parameters = [spec, disks, vm](const QStringList &taken) {
        return changeParameters(spec, disks, vm, taken);
    };
    return changeBesideDrives(m_wire, spec.host, spec.vmid, parameters, vm.digest, std::move(stop));
}

Async<void> ProxmoxClient::setTags(
    HostRef host, int vmid, QStringList tags, QString digest, std::stop_token stop) const
{
    return changeAtOnce(m_wire,
        "PUT",
        vmPath(host, vmid, {u"config"_s}),
        ifUnchanged({{u"tags"_s, tags.join(u';')}}, digest),
        std::move(stop));
}

Async<void> ProxmoxClient::setDescription(
    HostRef host, int vmid, QString description, QString digest, std::stop_token stop) const
{
    return changeAtOnce(m_wire,
        "PUT",
        vmPath(host, vmid, {u"config"_s}),
        ifUnchanged({{u"description"_s, description}}, digest),
        std::move(stop));
}

Async<void> ProxmoxClient::ejectIso(
    HostRef host, int vmid, QString digest, std::stop_token stop) const
{
    return changeAtOnce(m_wire,
        "PUT",
        vmPath(host, vmid, {u"config"_s}),
        ifUnchanged({{u"ide0"_s, u"none,media=cdrom"_s}}, digest),
        std::move(stop));
}

Async<Upid> ProxmoxClient::resizeDisk(HostRef host,
    int vmid,
    QString disk,
    Mebibytes size,
    QString digest,
    std::stop_token stop) const
{
    return changeByTask(m_wire,
        "PUT",
        vmPath(host, vmid, {u"resize"_s}),
        ifUnchanged({{u"disk"_s, disk}, {u"size"_s, toDiskSize(size)}}, digest),
        std::move(stop));
}

Async<Upid> ProxmoxClient::migrateVm(
    HostRef host, int vmid, QString target, bool isLive, std::stop_token stop) const
{
    FormParameters parameters {{u"target"_s, target}};
    if (isLive) {
        parameters += FormParameters {{u"online"_s, u"1"_s}, {u"with-local-disks"_s, u"1"_s}};
    }
    return changeByTask(
        m_wire, "POST", vmPath(host, vmid, {u"migrate"_s}), parameters, std::move(stop));
}

Async<Upid> ProxmoxClient::startVm(HostRef host, int vmid, std::stop_token stop) const
{
    return changeByTask(
        m_wire, "POST", vmPath(host, vmid, {u"status"_s, u"start"_s}), {}, std::move(stop));
}

Async<Upid> ProxmoxClient::shutDownVm(
    HostRef host, int vmid, std::chrono::seconds patience, std::stop_token stop) const
{
    return changeByTask(m_wire,
        "POST",
        vmPath(host, vmid, {u"status"_s, u"shutdown"_s}),
        {{u"forceStop"_s, u"1"_s}, {u"timeout"_s, QString::number(patience.count())}},
        std::move(stop));
}

Async<Upid> ProxmoxClient::stopVm(HostRef host, int vmid, Stop how, std::stop_token stop) const
{
    const FormParameters parameters = how == Stop::OverruleShutdown
        ? FormParameters {{u"overrule-shutdown"_s, u"1"_s}}
        : FormParameters {};
    return changeByTask(
        m_wire, "POST", vmPath(host, vmid, {u"status"_s, u"stop"_s}), parameters, std::move(stop));
}

Async<Upid> ProxmoxClient::destroyVm(HostRef host, int vmid, std::stop_token stop) const
{
    // Without destroy-unreferenced-disks: that takes every disk with the VMID on any storage, and
    // on one that another cluster uses too, or from before a reinstall, it may be somebody else's.
    return changeByTask(
        m_wire, "DELETE", vmPath(host, vmid), {{u"purge"_s, u"1"_s}}, std::move(stop));
}

Async<TaskOutcome> ProxmoxClient::await(Upid task,
    std::shared_ptr<const Clock> clock,
    std::chrono::seconds patience,
    TaskProgress onProgress,
    std::stop_token stop) const
{
    return awaitWithHa(m_wire,
        std::move(task),
        std::move(clock),
        patience,
        std::move(onProgress),
        std::move(stop));
}

} // namespace castello
