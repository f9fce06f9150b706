// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/validate/validate.h"
#include "tests/conformance/talos/anycastle.h"

namespace castello::test {

/// Texts that HCL, its templates or YAML could take for something else; all in composed form.
inline QStringList awkwardTexts()
{
    using namespace Qt::StringLiterals;
    return {u"${1+1}"_s,
        u"$${a}"_s,
        u"$$${a}"_s,
        u"%{ if x }"_s,
        u"%%{a}"_s,
        u"$"_s,
        u"$$"_s,
        u"100%"_s,
        u"a\"b"_s,
        u"a\\b\\"_s,
        u"\\u0041"_s,
        u"a\nb"_s,
        u"a\r\tb"_s,
        u"\x01\x7f"_s,
        u"<<EOT"_s,
        u"# a"_s,
        u"/* a"_s,
        u"for"_s,
        u"null"_s,
        u"no"_s,
        u"0x1F"_s,
        u"1e3"_s,
        u"@a"_s,
        u"@KEY@"_s,
        u"é日本🏰"_s,
        u"a\u2028b\ufeff"_s,
        u" a "_s,
        u"a_b"_s,
        u"camelCase"_s,
        u"{a: b}"_s};
}

/// anyCastle, and any mixture of what only reaches VMs. It validates.
inline Castle anyTofuCastle(const QByteArray &authority, QRandomGenerator &random)
{
    using namespace Qt::StringLiterals;
    const auto maybe = [&random] { return random.bounded(3) == 0; };
    const auto anyOf
        = [&random](const auto &list) { return list.at(random.bounded(int(list.size()))); };
    QList<Release> releases = catalogue(Product::Talos).releases;
    releases.removeIf([](const Release &release) { return minorVersion(release.version) > 13; });
    for (;;) {
        Castle castle = anyCastle(anyOf(releases), authority, random);
        castle.isProtected = maybe();
        if (maybe()) {
            castle.cluster.sysctls.insert(u"kernel.core_pattern"_s, anyOf(awkwardTexts()));
        }
        ProxmoxSettings &home = proxmoxOf(castle.providers.first());
        home.templateVm = anyOf(QStringList {{}, {}, u"talos"_s, u"9000"_s});
        home.linkedClone
            = !home.templateVm.isEmpty() && maybe() ? std::optional(true) : std::nullopt;
        home.image = home.templateVm.isEmpty() && maybe() ? ImagePath::Iso : ImagePath::Auto;
        castle.networks.first().vlan = maybe() ? std::optional(20) : std::nullopt;
        Group &workers = castle.groups.last();
        workers.key = anyOf(QStringList {u"worker"_s, u"for"_s, u"1st"_s, u"x-y"_s});
        workers.id = maybe() ? u"earlier"_s : workers.key;
        workers.count = random.bounded(5);
        workers.memory = {anyOf(QList {1536, 8192, 1048576})};
        workers.proxmox.cpuType = anyOf(QStringList {{}, u"host"_s, u"host,flags=+aes;+pcid"_s});
        if (maybe()) {
            ProxmoxSettings other = home;
            other.url = u"https://192.168.1.11:8006"_s;
            castle.providers.insert(u"2nd"_s, other);
            workers.hosts.append({u"2nd"_s, u"nuc"_s});
        }
        if (maybe()) {
            const auto note = YamlValue::mapping({{u"note"_s, anyOf(awkwardTexts())}});
            workers.patches = {{{YamlValue::mapping(
                {{u"machine"_s, YamlValue::mapping({{u"nodeAnnotations"_s, note}})}})}}};
        }
        if (workers.count > 2 && maybe()) {
            workers.overrides[1].absent = true;
            workers.overrides[3] = {false,
                u"gpu"_s,
                HostRef {u"home"_s, u"big"_s},
                16,
                Mebibytes {65536},
                Mebibytes {50000},
                {{{readYaml("machine: {env: {A: b}}").value()}}}};
        }
        if (!hasErrors(validate(castle))) {
            return castle;
        }
    }
}

} // namespace castello::test
