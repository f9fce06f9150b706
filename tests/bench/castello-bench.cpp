// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/machine.h"
#include "model/document/castledocument.h"
#include "model/edit/newcastle.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/talos/generatetalos.h"
#include "model/plan/planner.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"
#include "tests/bench/measurement.h"
#include "tests/support/fakesecrets.h"
#include "tests/support/places.h"

#include <QCoreApplication>
#include <QFile>

using namespace castello;
using namespace castello::test;
using castello::bench::median;
using castello::bench::milliseconds;
using castello::bench::millisecondsOnce;
using castello::bench::print;
using namespace Qt::StringLiterals;

namespace {

QByteArray sampleText()
{
    QFile file(sourcePath(u"resources/samples/tazlab.castle.yaml"_s));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The sample with its workers spread over several groups, and a network that holds them.
Castle castleWith(int workers)
{
    const CastleDocument document = CastleDocument::fromText(sampleText(), u"sample"_s);
    Castle castle = document.castle().value();
    Group &group = castle.groups.last();
    group.count = workers;
    group.addresses = {{u"lan"_s, *AddressRange::parse(u"10.0.0.1-10.0.255.250")}};
    group.proxmox.vmids = {1000, 9999};
    return castle;
}

void benchPlan()
{
    const ObservedWorld empty;
    const Castle third = castleWith(330); // and three control planes
    const Castle whole = castleWith(997);
    QList<double> few;
    QList<double> many;
    for (int round = 0; round < 9; ++round) { // in turns, so that both meet the same disturbances
        few << millisecondsOnce([&] { (void)planDeploy(third, empty); });
        many << millisecondsOnce([&] { (void)planDeploy(whole, empty); });
    }
    print(u"plan-333-machines"_s, median(few), u"ms"_s, {});
    print(u"plan-1000-machines"_s, median(many), u"ms"_s, {});
    // Three times the machines: quadratic would be 9.
    print(u"plan-1000-against-333"_s, median(many) / median(few), u"ratio"_s, 4);
}

void benchDocument()
{
    const QByteArray text = sampleText();
    print(u"document-open"_s,
        milliseconds([&] { (void)CastleDocument::fromText(text, u"sample"_s); }),
        u"ms"_s,
        {});
    const double edit = milliseconds([&] {
        auto document = CastleDocument::fromText(text, u"sample"_s);
        (void)document.set(u"groups.worker.count"_s, u"4"_s);
    });
    const double open = milliseconds([&] { (void)CastleDocument::fromText(text, u"sample"_s); });
    print(u"document-edit"_s, edit, u"ms"_s, {});
    // An edit re-parses to prove itself: opening, editing and the proof.
    print(u"document-edit-against-open"_s, edit / open, u"ratio"_s, 6);
}

/// A castle of so many machines as a document, in groups as large as they may be.
QByteArray textWith(int machines)
{
    Castle castle = castleWith(0);
    castle.networks.first().cidr = Cidr::parse(u"10.0.0.0/16").value();
    castle.networks.first().gateway = IpAddress::parse(u"10.0.0.1").value();
    castle.networks.first().dhcpRange.reset();
    castle.cluster.endpoint.vip = IpAddress::parse(u"10.0.0.2").value();
    castle.cluster.podSubnet = Cidr::parse(u"10.128.0.0/9").value();
    castle.cluster.serviceSubnet = Cidr::parse(u"172.20.0.0/16").value();
    castle.groups.first().addresses = {{u"lan"_s, *AddressRange::parse(u"10.0.1.1-10.0.1.9")}};
    const Group worker = castle.groups.takeLast();
    int left = machines - castle.groups.first().count;
    for (int i = 0; left > 0; ++i) {
        Group group = worker;
        group.key = group.id = u"worker%1"_s.arg(i);
        group.count = std::min(left, kMaximumGroupCount);
        group.addresses = {{u"lan"_s,
            *AddressRange::parse(u"10.0.%1.0-10.0.%2.255"_s.arg(10 + i * 2).arg(11 + i * 2))}};
        group.proxmox.vmids = {1000 + i * 1000, 1999 + i * 1000};
        castle.groups.append(group);
        left -= group.count;
    }
    return castleText(castle);
}

/// What a person waits for after every edit: the document read and held against the rules, and
/// every file that follows from it.
void benchCastle()
{
    const SecretsBundle secrets = fakeSecrets();
    const QList<int> sizes {10, 100, 1000};
    QMap<int, QList<double>> loads;
    QMap<int, QList<double>> generations;
    for (int round = 0; round < 5; ++round) {
        for (const int machines : sizes) {
            const QByteArray text = textWith(machines);
            CastleDocument document = CastleDocument::fromText({}, u"empty"_s);
            loads[machines] << millisecondsOnce(
                [&] { document = CastleDocument::fromText(text, u"large"_s); });
            if (!document.castle() || hasErrors(document.diagnostics())) {
                qFatal("the castle of the benchmark is wrong");
            }
            generations[machines] << millisecondsOnce([&] {
                if (!generateTalos(*document.castle(), secrets, secrets.os, {})
                    || !generateFlux(*document.castle())) {
                    qFatal("nothing was generated");
                }
            });
        }
    }
    for (const int machines : sizes) {
        print(u"castle-%1-load"_s.arg(machines), median(loads[machines]), u"ms"_s, {});
        print(u"castle-%1-generate"_s.arg(machines), median(generations[machines]), u"ms"_s, {});
    }
    const auto whole = [&](int machines) {
        return (median(loads[machines]) + median(generations[machines])) / machines;
    };
    print(u"castle-machine-1000-against-100"_s, whole(1000) / whole(100), u"ratio"_s, 1.3);
}

void benchYaml()
{
    const auto value = readYaml(sampleText());
    YamlValue list = YamlValue::sequence();
    for (int i = 0; i < 200; ++i) {
        list.append(*value);
    }
    QByteArray text;
    const double emit = milliseconds([&] { text = emitYaml(list); });
    const double read = milliseconds([&] { (void)readYaml(text); });
    print(u"yaml-text"_s, double(text.size()) / 1024, u"KiB"_s, {});
    print(u"yaml-emit-against-read"_s, emit / read, u"ratio"_s, 1);
}

/// Opening a castle validates it.
void benchLimits()
{
    const QByteArray chart = sampleText()
        + "\ncharts:\n  big:\n    repository: https://a.test\n    version: 1.0.0\n    values:\n";
    const auto timeOf = [](const QByteArray &text, bool isValid) {
        return milliseconds([&] {
            if (hasErrors(CastleDocument::fromText(text).diagnostics()) == isValid) {
                qFatal("the castle of the benchmark is wrong");
            }
        });
    };
    const auto withKeys = [&chart](int count) {
        QByteArray text = chart;
        for (int i = 0; i < count; ++i) {
            text += "      key" + QByteArray::number(i) + ": value\n";
        }
        return text;
    };
    print(u"validate-30000-keys-against-3000"_s,
        timeOf(withKeys(30'000), true) / timeOf(withKeys(3'000), true),
        u"ratio"_s,
        12);

    const auto withCharts = [](int count) {
        QByteArray text = sampleText() + "\ncharts:\n";
        for (int i = 0; i < count; ++i) {
            text += "  chart" + QByteArray::number(i)
                + ": {repository: https://a.test, version: 1.0.0}\n";
        }
        return text;
    };
    print(u"validate-50-charts-against-5"_s,
        timeOf(withCharts(50), true) / timeOf(withCharts(5), true),
        u"ratio"_s,
        12);

    // Each level has ten aliases of the level before it.
    const auto withAliases = [&chart](int length, int levels) {
        QByteArray text = chart + "      a0: &a0 " + QByteArray(length, 'x') + '\n';
        for (int i = 1; i <= levels; ++i) {
            text += u"      a%1: &a%1 [%2]\n"_s.arg(i)
                        .arg(u"*a%1,"_s.arg(i - 1).repeated(10))
                        .toUtf8();
        }
        return text;
    };
    print(u"refuse-200MB-of-aliases-against-too-many-values"_s,
        timeOf(withAliases(2000, 5), false) / timeOf(withAliases(1, 12), false),
        u"ratio"_s,
        1.5);
}

struct Bench
{
    QString name;
    void (*run)();
};

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QList<Bench> benches {{u"plan"_s, benchPlan},
        {u"document"_s, benchDocument},
        {u"castle"_s, benchCastle},
        {u"limits"_s, benchLimits},
        {u"yaml"_s, benchYaml}};
    const QString wanted = application.arguments().value(1);
    bool wasFound = false;
    for (const Bench &bench : benches) {
        if (wanted.isEmpty() || wanted == bench.name) {
            bench.run();
            wasFound = true;
        }
    }
    if (!wasFound) {
        std::fputs("castello-bench: there are plan, document, castle, limits and yaml\n", stderr);
    }
    return wasFound ? 0 : 1;
}
