// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/clustersurvey.h"

#include "backends/async/lanes.h"
#include "backends/talos/talosclient.h"
#include "backends/talos/talosstate.h"
#include "model/base/text.h"
#include "model/yaml/yamlreader.h"

#include <QUrl>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kSurveyLanes = 8;

struct SurveyContext
{
    TalosAccess access;
    QList<SocketAddress> named;
    std::shared_ptr<const AddressMap> addresses {};
    TalosPatience patience {};
};

/// A machine with the addresses at which it may answer.
struct SurveyTarget
{
    QString name;
    QList<SocketAddress> addresses;
};

struct SurveyAnswer
{
    LivingMachine machine;
    QList<SurveyTarget> members;
};

QStringList textsAt(const YamlValue &value, QStringView key)
{
    QStringList texts;
    if (const YamlValue *list = value.find(key)) {
        std::ranges::transform(list->items(), std::back_inserter(texts), &YamlValue::text);
    }
    return texts;
}

SocketAddress socketOf(const QString &written)
{
    if (IpAddress::parse(written)) {
        return {written, kTalosApiPort};
    }
    const QUrl url(written.contains("://"_L1) ? written : u"https://"_s + written);
    return {url.host(), quint16(url.port(kTalosApiPort))};
}

/// Source: Talos v1.13 pkg/machinery/client/config.
Result<SurveyContext> readContext(const Secret &talosconfig)
{
    const auto config = readYaml(talosconfig.reveal());
    const YamlValue *context
        = config ? config->find(u"contexts", textOf(config->find(u"context"))) : nullptr;
    const auto pem = [context](QStringView key) {
        return QByteArray::fromBase64(textOf(context->find(key)).toLatin1());
    };
    if (context == nullptr || pem(u"ca").isEmpty() || pem(u"key").isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the file is not a talosconfig, or its current context lacks ca, crt or key"));
    }
    SurveyContext read {{pem(u"ca"), {pem(u"crt"), Secret(pem(u"key"))}}, {}};
    QStringList named = textsAt(*context, u"endpoints") + textsAt(*context, u"nodes");
    named.removeDuplicates();
    std::ranges::transform(named, std::back_inserter(read.named), socketOf);
    if (named.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the talosconfig names no machine; add one with “talosctl config endpoint”"));
    }
    return read;
}

qint64 sumOf(const QList<TalosResource> &resources, QStringView key)
{
    qint64 sum = 0;
    for (const TalosResource &resource : resources) {
        sum += textOf(resource.spec.find(key)).toInt();
    }
    return sum;
}

void takeDisks(LivingMachine &machine, const QList<TalosDisk> &disks)
{
    for (const TalosDisk &disk : disks) {
        const Mebibytes size {qint64(disk.bytes >> 20)};
        // Loop devices have no transport, and Longhorn's volumes come by iSCSI.
        const bool isBuiltIn = !disk.transport.isEmpty() && disk.transport != u"iscsi";
        if (disk.isSystemDisk) {
            machine.systemDisk = size;
        } else if (isBuiltIn && !disk.isOptical && !disk.isReadOnly) {
            machine.dataDisks.append(size);
        }
    }
}

Async<void> askForNetwork(
    TalosConnectionPointer connection, std::shared_ptr<SurveyAnswer> answer, std::stop_token stop)
{
    using namespace talosresource;
    LivingMachine &machine = answer->machine;
    CASTELLO_CO_TRY(names, inspectAll(connection, kHostname, stop));
    machine.hostname = textOf(names.value(0).spec.find(u"hostname"));
    CASTELLO_CO_TRY(addresses, inspectAll(connection, kAddresses, stop));
    for (const QString &id : {u"default"_s, u"current"_s}) {
        if (const auto it = std::ranges::find(addresses, id, &TalosResource::id);
            it != addresses.end()) {
            machine.addresses += textsAt(it->spec, u"addresses");
        }
    }
    CASTELLO_CO_TRY(routes, inspectAll(connection, kRoute, stop));
    for (const TalosResource &route : std::as_const(routes)) {
        const auto gateway = IpAddress::parse(textOf(route.spec.find(u"gateway")));
        if (gateway && !machine.gateway && textOf(route.spec.find(u"dst")).isEmpty()
            && textOf(route.spec.find(u"table")) == u"main") {
            machine.gateway = *gateway;
        }
    }
    CASTELLO_CO_TRY(members, inspectAll(connection, kMember, stop));
    for (const TalosResource &member : std::as_const(members)) {
        answer->members.append({textOf(member.spec.find(u"hostname")).section(u'.', 0, 0), {}});
        std::ranges::transform(textsAt(member.spec, u"addresses"),
            std::back_inserter(answer->members.last().addresses),
            socketOf);
    }
    co_return {};
}

Async<SurveyAnswer> askAt(SurveyContext context, SocketAddress address, std::stop_token stop)
{
    using namespace talosresource;
    const auto connection = std::make_shared<const TalosConnection>(
        TalosConnection {address, context.access, context.addresses, context.patience});
    const auto answer = std::make_shared<SurveyAnswer>();
    LivingMachine &machine = answer->machine;
    machine.askedAt = address.host;
    const TalosClient client(address, context.access, context.addresses, context.patience);
    CASTELLO_CO_TRY(version, client.version(stop));
    machine.talosVersion = version.tag;
    const auto config = co_await inspectConfig(connection, stop);
    if (!config && config.error().code == ErrorCode::PermissionDenied) {
        co_return failure(ErrorCode::PermissionDenied,
            Text::tr("only the role os:admin may read a machine's config; use a talosconfig that "
                     "has this role"));
    }
    if (!config) {
        co_return std::unexpected(config.error());
    }
    machine.config = *config;
    CASTELLO_CO_CHECK(askForNetwork(connection, answer, stop));
    CASTELLO_CO_TRY(processors, inspectAll(connection, kProcessor, stop));
    machine.cores
        = int(std::max(sumOf(processors, u"coreCount"), sumOf(processors, u"threadCount")));
    CASTELLO_CO_TRY(modules, inspectAll(connection, kMemoryModule, stop));
    machine.memory = {sumOf(modules, u"sizeMiB")};
    CASTELLO_CO_TRY(disks, client.disks(stop));
    takeDisks(machine, disks);
    CASTELLO_CO_TRY(extensions, inspectAll(connection, kExtension, stop));
    for (const TalosResource &extension : std::as_const(extensions)) {
        machine.extensions.append(textOf(extension.spec.find(u"metadata", u"name")));
    }
    for (const QString &made : {u"schematic"_s, u"modules.dep"_s, u"embedded-config"_s}) {
        machine.extensions.removeAll(made); // by Talos's imager
    }
    co_return SurveyAnswer(*answer);
}

Async<SurveyAnswer> askTarget(SurveyContext context, SurveyTarget target, std::stop_token stop)
{
    Result<SurveyAnswer> answer
        = failure(ErrorCode::Unreachable, Text::tr("the machine has no address"));
    for (const SocketAddress &address : std::as_const(target.addresses)) {
        answer = co_await askAt(context, address, stop);
        // Among its addresses may be one that the control planes share.
        if (stop.stop_requested() || (answer && answer->machine.hostname == target.name)) {
            break;
        }
    }
    co_return answer;
}

} // namespace

Async<ClusterSurvey> surveyCluster(Secret talosconfig,
    std::shared_ptr<const AddressMap> addresses,
    std::stop_token stop,
    TalosPatience patience)
{
    auto context = readContext(talosconfig);
    if (!context) {
        co_return std::unexpected(context.error());
    }
    context->addresses = addresses;
    context->patience = patience;
    QList<SurveyTarget> targets;
    for (const SocketAddress &address : std::as_const(context->named)) {
        targets.append({address.host, {address}});
    }
    const std::function<Async<SurveyAnswer>(SurveyTarget)> ask
        = [context = *context, stop](
              SurveyTarget target) { return askTarget(context, std::move(target), stop); };
    ClusterSurvey survey;
    QMap<QString, SurveyTarget> members;
    std::optional<Error> firstError;
    for (const bool areNamed : {true, false}) {
        CASTELLO_CO_TRY(answers, inLanes(targets, kSurveyLanes, ask));
        for (qsizetype i = 0; i < targets.size(); ++i) {
            const Result<SurveyAnswer> &answer = answers.at(std::size_t(i));
            if (!answer) {
                firstError = firstError.value_or(Error(answer.error()).within(targets.at(i).name));
                survey.notes.append({ImportNote::Kind::LeftOut,
                    {targets.at(i).name},
                    {},
                    Text::tr("does not respond, so its settings were not imported: %1")
                        .arg(answer.error().message)});
            } else if (!std::ranges::contains(
                           survey.machines, answer->machine.hostname, &LivingMachine::hostname)) {
                survey.machines.append(answer->machine);
                for (const SurveyTarget &member :
                    areNamed ? answer->members : QList<SurveyTarget>()) {
                    members.insert(member.name, member);
                }
            }
        }
        targets = members.values();
        targets.removeIf([&survey](const SurveyTarget &member) {
            return std::ranges::contains(survey.machines, member.name, &LivingMachine::hostname);
        });
    }
    if (firstError && (survey.machines.isEmpty() || stop.stop_requested())) {
        co_return stop.stop_requested()
            ? failure(ErrorCode::Cancelled, Text::tr("The import of the cluster was stopped"))
            : std::unexpected(*firstError);
    }
    if (members.isEmpty()) {
        survey.notes.append({ImportNote::Kind::Assumed,
            {},
            u"machines"_s,
            Text::tr("discovery is off, so only the machines that the talosconfig names are known; "
                     "add the others with “talosctl config node”")});
    }
    co_return survey;
}

} // namespace castello
