// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/foundcluster.h"

#include "model/import/importsources.h"
#include "model/validate/patchsecrets.h"

#include <QRegularExpression>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

template <class... Members>
void fillUnsaid(FoundMachine &machine, const FoundMachine &more, Members... members)
{
    const FoundMachine unsaid;
    ((machine.*members = machine.*members == unsaid.*members ? more.*members : machine.*members),
        ...);
}

/// Talos takes what is before the first dot.
QString shortName(const QString &name)
{
    return name.section(u'.', 0, 0).toLower();
}

bool isSameFact(Fact fact, const QString &a, const QString &b)
{
    const bool isVersion = fact == Fact::Talos || fact == Fact::Kubernetes;
    return a == b || fact == Fact::Longhorn || (isVersion && a.startsWith(b + u'.'));
}

} // namespace

std::optional<FoundAddress> FoundAddress::parse(const QString &text)
{
    const auto address = IpAddress::parse(text.section(u'/', 0, 0));
    const int length = text.section(u'/', 1).toInt();
    const bool isLinkLocal
        = text.startsWith(u"169.254.") || text.startsWith(u"fe80:", Qt::CaseInsensitive);
    if (!address || isLinkLocal || length < 1 || length > (text.contains(u':') ? 64 : 30)) {
        return std::nullopt;
    }
    return FoundAddress {*address, length};
}

QString FoundCluster::resolved(const ForeignValue &value)
{
    const QString why = whyUnresolved(value.text());
    if (!why.isEmpty()) {
        leaveOut(value, why);
    }
    return why.isEmpty() ? value.text() : QString();
}

void FoundCluster::leaveOut(const ForeignValue &value, const QString &reason)
{
    report.leaveOut(value.place, value.path, reason);
}

void FoundCluster::tell(Fact fact, const ForeignValue &value)
{
    tell(fact, value, value.text());
}

void FoundCluster::tell(Fact fact, const ForeignValue &value, const QString &text)
{
    if (const QString why = whyUnresolved(text); !why.isEmpty() || text.isEmpty()) {
        if (!why.isEmpty() && !m_facts.contains(fact)) {
            leaveOut(value, why);
        }
        return;
    }
    if (text.contains("://"_L1) && (isSecretText(text) || !QUrl(text).userInfo().isEmpty())) {
        leaveOut(value,
            ImportText::tr("the URL contains credentials, which do not belong in a castle file"));
        return;
    }
    const bool lacksV = (fact == Fact::Talos || fact == Fact::Kubernetes) && text.front().isDigit();
    const Told said {
        lacksV ? u'v' + text : text, value.place, value.value.text().contains(kWasEncrypted)};
    const Told first = m_facts.value(fact, said);
    m_facts.insert(fact, first);
    if (!isSameFact(fact, first.text, said.text)) {
        report.add({ImportNote::Kind::LeftOut,
            value.place,
            value.path,
            ImportText::tr("the import source %1 has a different value for this setting, which "
                           "takes precedence")
                .arg(first.place.toString()),
            said.wasEncrypted ? QString() : said.text,
            first.text});
    }
}

qsizetype FoundCluster::indexOf(const FoundMachine &machine) const
{
    const qsizetype named = m_byName.value(shortName(machine.name), -1);
    return named >= 0 || !machine.address ? named : m_byAddress.value(*machine.address, -1);
}

qsizetype FoundCluster::indexByNameEnding(const FoundMachine &machine, qsizetype count) const
{
    const QString name = u'-' + shortName(machine.name);
    QList<qsizetype> fitting;
    for (qsizetype i = 0; i < count; ++i) {
        const FoundMachine &other = m_machines.at(i);
        if ((machine.address && other.address) || machine.name.isEmpty() || other.name.isEmpty()) {
            continue;
        }
        if (const QString otherName = u'-' + shortName(other.name);
            name.endsWith(otherName) || otherName.endsWith(name)) {
            fitting.append(i);
        }
    }
    return fitting.size() == 1 ? fitting.first() : -1;
}

void FoundCluster::addTo(qsizetype index, const FoundMachine &more)
{
    using M = FoundMachine;
    FoundMachine &machine = m_machines[index];
    const auto differs = [&](const QString &subject, const QString &first, const QString &second) {
        const bool isOther = !first.isEmpty() && !second.isEmpty() && first != second;
        if (isOther) {
            report.add({ImportNote::Kind::LeftOut,
                more.place,
                subject,
                ImportText::tr("the import source %1 has a different value for this setting, which "
                               "takes precedence")
                    .arg(machine.place.toString()),
                second,
                first});
        }
        return isOther;
    };
    const auto text
        = [](const std::optional<IpAddress> &it) { return it ? it->toString() : QString(); };
    const auto length = [](const M &it) {
        return it.prefixLength > 0 ? u"/%1"_s.arg(it.prefixLength) : QString();
    };
    differs(u"hostname"_s, shortName(machine.name), shortName(more.name));
    if (!differs(u"address"_s, text(machine.address), text(more.address))) {
        differs(u"cidr"_s, length(machine), length(more));
        differs(u"gateway"_s, text(machine.gateway), text(more.gateway));
        machine.isAddressLent = machine.address ? machine.isAddressLent : more.isAddressLent;
        fillUnsaid(machine, more, &M::address, &M::prefixLength, &M::gateway);
    }
    if (!machine.config.isEmpty() && !more.config.isEmpty()) {
        report.leaveOut(more.place,
            u"patches"_s,
            ImportText::tr("the config of these machines is taken from other imported files"));
    }
    fillUnsaid(machine, more, &M::place, &M::name, &M::role, &M::likelyRole);
    fillUnsaid(machine, more, &M::dns, &M::ntp, &M::mtu, &M::vlan, &M::bridge);
    fillUnsaid(machine, more, &M::host, &M::vmid, &M::cores, &M::cpuType, &M::memory);
    fillUnsaid(machine, more, &M::systemDisk, &M::dataDisks, &M::storage, &M::dataStorages);
    fillUnsaid(machine,
        more,
        &M::pciDevices,
        &M::usbDevices,
        &M::hasSecureBoot,
        &M::image,
        &M::ipv6,
        &M::otherNetworks);
    for (FoundAddress &own : machine.otherNetworks) {
        const auto same
            = std::ranges::find(more.otherNetworks, own.address, &FoundAddress::address);
        if (same != more.otherNetworks.end() && own.bridge.isEmpty()) {
            own.bridge = same->bridge;
            own.vlan = std::max(own.vlan, same->vlan);
        }
    }
    if (machine.config.isEmpty()) {
        machine.config = more.config;
        fillUnsaid(
            machine, more, &M::volumes, &M::labels, &M::taints, &M::sysctls, &M::kernelModules);
    }
    if (machine.address && !m_byAddress.contains(*machine.address)) {
        m_byAddress.insert(*machine.address, index);
    }
    if (!machine.name.isEmpty()) {
        m_byName.insert(shortName(machine.name), index);
    }
}

void FoundCluster::addMachines(const QList<FoundMachine> &machines)
{
    const qsizetype earlier = m_machines.size();
    QSet<qsizetype> matched;
    for (FoundMachine machine : machines) {
        qsizetype index = indexOf(machine);
        if (const qsizetype alike = index < 0 ? indexByNameEnding(machine, earlier) : -1;
            alike >= 0 && !matched.contains(alike)) {
            index = alike;
            QString &name = m_machines[index].name;
            report.add({ImportNote::Kind::Assumed,
                machine.place,
                machine.name,
                ImportText::tr("this machine is treated as the same machine as %1, because their "
                               "names end the same way")
                    .arg(name)});
            name = machine.name = machine.role && !m_machines.at(index).role
                ? machine.name
                : name; // Talos knows the host name
        }
        if (index < 0 || index >= earlier || matched.contains(index)) {
            if (m_isClosed) {
                report.leaveOut(machine.place,
                    machine.name,
                    ImportText::tr("this machine is not in the running cluster"));
                continue;
            }
            if (machine.address && m_byAddress.contains(*machine.address)) {
                report.add({ImportNote::Kind::LeftOut,
                    machine.place,
                    machine.name,
                    ImportText::tr("the machine %1 has the same IP address as this machine")
                        .arg(m_machines.at(m_byAddress.value(*machine.address)).name),
                    machine.address->toString()});
                machine.address.reset();
            }
            index = m_machines.size();
            m_machines.append(FoundMachine());
        }
        matched.insert(index);
        addTo(index, machine);
    }
}

void FoundCluster::dropUnmatchedVms()
{
    const auto isUnmatched
        = [](const FoundMachine &machine) { return !machine.role && !machine.address; };
    if (std::ranges::all_of(m_machines, isUnmatched)) {
        return;
    }
    for (const FoundMachine &machine : std::as_const(m_machines)) {
        if (isUnmatched(machine)) {
            report.leaveOut(machine.place,
                machine.name,
                ImportText::tr("this VM matches no node by name or address"));
        }
    }
    m_machines.removeIf(isUnmatched);
    m_byAddress.clear();
    m_byName.clear();
}

std::unexpected<Error> severalClusters(const QStringList &places)
{
    return failure(ErrorCode::InvalidInput,
        ImportText::tr(
            "The files describe several clusters: %1. Specify the files of only one cluster")
            .arg(places.join(", "_L1)));
}

std::unexpected<Error> tooManyMachines()
{
    return failure(ErrorCode::InvalidInput,
        ImportText::tr("The files describe more than %1 machines; import fewer machines")
            .arg(kMostImportedMachines));
}

std::optional<MachineRole> roleOfName(const QString &name)
{
    static const QRegularExpression words(
        uR"((?<![a-z])(?:(control(?:ler|plane)?|ctrl|master|cp)|work(?:er)?|wk|wrk|agent)s?(?![a-z]))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto match = words.match(name);
    if (!match.hasMatch()) {
        return std::nullopt;
    }
    return match.hasCaptured(1) ? MachineRole::ControlPlane : MachineRole::Worker;
}

} // namespace castello
