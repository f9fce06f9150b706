// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// How much longer a deploy takes than it must. Everything happens in virtual time, so that neither
// this computer nor what else it does counts: the same castle is deployed by a Castello that looks
// all the time, which tells how long each step takes by itself, and by the one that people use.
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/bench/authorsreplay.h"
#include "tests/bench/measurement.h"
#include "tests/support/castlebuilder.h"

#include <QCoreApplication>

using namespace castello;
using namespace castello::test;
using castello::bench::print;
using namespace Qt::StringLiterals;

namespace {

struct Size
{
    int machines;
    int hosts;
    double bar; ///< of the time that it takes, against the time that it must take
};

Castle castleOf(const Size &size)
{
    Castle castle = CastleBuilder().workers(size.machines - 3).castle();
    castle.networks[u"lan"_s].cidr = parsed<Cidr>(u"192.168.0.0/16"_s);
    castle.groups[1].addresses = {{u"lan"_s, parsed<AddressRange>(u"192.168.2.1-192.168.9.250"_s)}};
    castle.groups[1].proxmox.vmids = {1000, 1999};
    for (Group &group : castle.groups) {
        group.hosts.clear();
        for (int host = 1; host <= size.hosts; ++host) {
            group.hosts.append({u"home"_s, u"pve%1"_s.arg(host)});
        }
    }
    return castle;
}

StageOutcome deploy(const Castle &castle, bool isHasty)
{
    CastleStage stage(castle);
    stage.isHasty = isHasty;
    const auto outcome = stage.run(Plan::Purpose::Deploy);
    if (!outcome || !*outcome || !(*outcome)->isComplete()) {
        qFatal("the deploy did not end well");
    }
    return **outcome;
}

/// The deploy that follows a destroy with a last backup of one volume.
StageOutcome redeploy(bool isHasty)
{
    DataStage stage(1);
    if (!stage.destroy().isEmpty()) {
        qFatal("the destroy failed");
    }
    stage.isHasty = isHasty;
    const auto outcome = stage.run(Plan::Purpose::Deploy);
    if (!outcome || !*outcome || !(*outcome)->isComplete()) {
        qFatal("the redeploy failed");
    }
    return **outcome;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const int only = application.arguments().value(1).toInt(); // 0 = all
    for (const Size &size : {Size {6, 1, 1.05}, Size {50, 4, 1.05}, Size {200, 10, 1.1}}) {
        if (only != 0 && only != size.machines) {
            continue;
        }
        const Castle castle = castleOf(size);
        const StageOutcome ideal = deploy(castle, true);
        const StageOutcome real = deploy(castle, false);
        const double least = double(bench::leastTime(ideal.plan, ideal.times).count());
        const QString name = u"deploy-%1-"_s.arg(size.machines);
        print(name + u"machines"_s, double(real.took.count()) / 1000, u"s"_s, {});
        print(name + u"least"_s, least / 1000, u"s"_s, {});
        print(name + u"overhead"_s, double(real.took.count()) / least, u"ratio"_s, size.bar);
        if (size.machines == 6) {
            const auto replayed = bench::replayAuthorsTimes(ideal);
            print(u"seed-times-there"_s, double(bench::kAuthorsTotal.count()), u"s"_s, {});
            print(u"seed-times-replayed"_s, double(replayed.count()) / 1000, u"s"_s, {});
        }
    }
    if (only == 0) {
        const StageOutcome ideal = redeploy(true);
        const double least = double(bench::leastTime(ideal.plan, ideal.times).count());
        print(u"redeploy-least"_s, least / 1000, u"s"_s, {});
        print(
            u"redeploy-overhead"_s, double(redeploy(false).took.count()) / least, u"ratio"_s, 1.05);
    }
    return 0;
}
