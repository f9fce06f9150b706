// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/drill.h"

#include "model/base/duration.h"
#include "model/base/text.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// A sample stands for the time until the next one.
QString courseOf(const QList<Vitals> &samples, qsizetype which)
{
    Gauge lowest = samples.first().gauges.at(which);
    std::chrono::milliseconds reduced {0};
    std::chrono::milliseconds down {0};
    for (qsizetype at = 0; at < samples.size(); ++at) {
        const Gauge gauge = samples.at(at).gauges.value(which, lowest);
        const auto span = samples.value(at + 1, samples.last()).time - samples.at(at).time;
        reduced += gauge.isWhole() ? decltype(span)(0) : span;
        down += gauge.isServing() ? decltype(span)(0) : span;
        lowest = gauge.up < lowest.up ? gauge : lowest;
    }
    if (lowest.isWhole()) {
        return Text::tr("the simulated failure caused no downtime.");
    }
    const QString low = Text::tr("%1 of %2 were up at the worst point; degraded for %3.")
                            .arg(lowest.up)
                            .arg(lowest.wanted)
                            .arg(durationText(reduced));
    const QString verdict = lowest.kind == Gauge::Kind::Etcd
        ? (lowest.isServing() ? Text::tr("quorum held")
                              : Text::tr("no quorum for %1").arg(durationText(down)))
        : lowest.kind == Gauge::Kind::Application
        ? (lowest.isServing()
                  ? Text::tr("the application stayed available")
                  : Text::tr("the application was unavailable for %1").arg(durationText(down)))
        : QString();
    if (lowest.kind == Gauge::Kind::Application && !lowest.isServing() && down == reduced) {
        return verdict + u'.';
    }
    return verdict.isEmpty() ? low : verdict + u"; "_s + low;
}

QString addressesLine(const Vitals &before, const Vitals &after)
{
    QStringList moved = after.byDhcp;
    for (const auto &[machine, address] : before.addresses.asKeyValueRange()) {
        if (after.addresses.value(machine) != address && !moved.contains(machine)) {
            moved.append(machine);
        }
    }
    return moved.isEmpty()
        ? Text::tr("Addresses: all %n machine(s) kept their static addresses. With new DHCP "
                   "leases, the etcd members would have lost contact with each other.",
              nullptr,
              int(before.addresses.size()))
        : Text::tr("Addresses: these machines depend on DHCP, or did not keep their address: %1")
              .arg(moved.join(", "_L1));
}

bool wasDown(const QList<Vitals> &samples, qsizetype which)
{
    return std::ranges::any_of(
        samples, [which](const Vitals &sample) { return !sample.gauges.value(which).isServing(); });
}

QString unavailableLine(const QList<Vitals> &samples)
{
    QStringList names;
    for (qsizetype which = 0; which < samples.first().gauges.size(); ++which) {
        if (wasDown(samples, which)) {
            names << samples.first().gauges.at(which).title();
        }
    }
    return names.isEmpty()
        ? Text::tr("Result: every listed component stayed available.")
        : Text::tr("Result: unavailable for some time: %1.").arg(names.join(", "_L1));
}

QStringList outageLines(const QList<Vitals> &samples)
{
    QStringList waiting;
    QStringList replaced;
    for (qsizetype which = 0; which < samples.first().gauges.size(); ++which) {
        const Gauge &gauge = samples.first().gauges.at(which);
        if (gauge.kind == Gauge::Kind::Application && wasDown(samples, which)) {
            (gauge.hasOwnVolume ? waiting : replaced) << gauge.name;
        }
    }
    QStringList lines;
    if (!waiting.isEmpty()) {
        lines << Text::tr("Reason for the downtime of %1: a pod with a ReadWriteOnce volume waits "
                          "for its failed machine.")
                     .arg(waiting.join(", "_L1));
    }
    if (!replaced.isEmpty()) {
        lines << Text::tr("Reason for the downtime of %1: all pods of a Deployment were on the "
                          "failed machines. Kubernetes replaces such pods after five minutes.")
                     .arg(replaced.join(", "_L1));
    }
    return lines;
}

} // namespace

QString Gauge::title() const
{
    return kind == Kind::Etcd    ? Text::tr("etcd members")
        : kind == Kind::Machines ? Text::tr("Machines ready")
        : kind == Kind::Longhorn ? Text::tr("Longhorn replicas")
                                 : name;
}

QString Gauge::stateText() const
{
    const QString count = Text::tr("%1 of %2", "how many are up").arg(up).arg(wanted);
    if (kind == Kind::Etcd) {
        return (isServing() ? Text::tr("%1, quorum") : Text::tr("%1, no quorum")).arg(count);
    }
    return kind != Kind::Application
        ? count
        : (isServing() ? Text::tr("%1, available") : Text::tr("%1, unavailable")).arg(count);
}

Vitals vitalsFromJson(const QJsonObject &json)
{
    static const QStringList kinds {u"etcd"_s, u"machines"_s, u"longhorn"_s, u"application"_s};
    Vitals vitals {std::chrono::milliseconds(json[u"time"].toInteger())};
    for (const QJsonValue gauge : json[u"gauges"].toArray()) {
        if (const qsizetype kind = kinds.indexOf(gauge[u"kind"].toString()); kind >= 0) {
            vitals.gauges.append({Gauge::Kind(kind),
                gauge[u"name"].toString(),
                gauge[u"up"].toInt(),
                gauge[u"wanted"].toInt(),
                gauge[u"hasOwnVolume"].toBool()});
        }
    }
    for (const QJsonValue machine : json[u"machines"].toArray()) {
        vitals.addresses.insert(machine[u"name"].toString(), machine[u"address"].toString());
        if (!machine[u"static"].toBool()) {
            vitals.byDhcp.append(machine[u"name"].toString());
        }
    }
    return vitals;
}

QString stableName(Drill::Kind kind)
{
    constexpr std::array kNames {"power-cut", "crash", "full-disk", "dhcp", "lost-etcd"};
    return QString::fromLatin1(kNames.at(size_t(kind)));
}

QString titleOf(const Drill &drill)
{
    switch (drill.kind) {
    case Drill::Kind::PowerCut:
        return Text::tr("Failure drill: power cut on %1, for %2 of lab time")
            .arg(drill.target, durationText(drill.duration));
    case Drill::Kind::Crash:
        return Text::tr("Failure drill: crash of %1, for %2 of lab time")
            .arg(drill.target, durationText(drill.duration));
    case Drill::Kind::FullDisk:
        return Text::tr("Failure drill: full system disk on %1, for %2 of lab time")
            .arg(drill.target, durationText(drill.duration));
    case Drill::Kind::LostEtcd:
        return Text::tr(
            "Failure drill: etcd is lost on every control plane, and recovered from a snapshot");
    case Drill::Kind::Dhcp:
        break;
    }
    return Text::tr("Failure drill: every host reboots, with new DHCP leases");
}

QStringList drillReport(const Drill &drill,
    const QList<Vitals> &samples,
    std::optional<std::chrono::milliseconds> named)
{
    QStringList lines;
    if (drill.kind < Drill::Kind::Dhcp) {
        lines << unavailableLine(samples);
    }
    if (drill.isEndedEarly) {
        lines << Text::tr("Duration: you ended the failure early, so its effects may be smaller.");
    }
    if (drill.kind == Drill::Kind::Dhcp) {
        lines << addressesLine(samples.first(), samples.last());
    }
    if (drill.kind == Drill::Kind::LostEtcd) {
        lines << Text::tr("Recovery: etcd was restored as by the “recover” command, %1 after it "
                          "was lost. A real recovery loses all changes since the last snapshot.")
                     .arg(durationText(drill.duration));
    }
    for (qsizetype which = 0; which < samples.first().gauges.size(); ++which) {
        lines << samples.first().gauges.at(which).title() + u": "_s + courseOf(samples, which);
    }
    if (drill.kind <= Drill::Kind::Crash) {
        lines << outageLines(samples);
    }
    lines << (named
            ? Text::tr("Health check: reported the simulated failure after %1.")
                  .arg(durationText(*named))
            : Text::tr("Health check: reported no new problem during the simulated failure."));
    auto end = samples.crbegin();
    while (end->isWhole() && end + 1 != samples.crend() && (end + 1)->isWhole()) {
        ++end;
    }
    const QString whole = durationText(end->time - samples.first().time);
    return lines << (samples.last().isWhole()
                   ? Text::tr("End of the failure drill: everything was up %1 after it started, in "
                              "simulated time.")
                   : Text::tr("End of the failure drill: not everything was up %1 after it "
                              "started; see Health."))
                        .arg(whole);
}

} // namespace castello
