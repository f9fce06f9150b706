// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/guestlogs.h"

#include "backends/lab/guests/machinecalls.h"
#include "backends/lab/guests/objects/conditions.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qint64 kServiceLogBytes = 1 << 20;
constexpr qint64 kContainerLogBytes = 10 << 20; ///< containerLogMaxSize
const QString kExitedId = u"0f109b3b5494"_s;
const QString kRunningId = u"9a711830e24e"_s;

struct LogWriter
{
    QString who;
    Scheduler::Time start;
    bool isNoisy = false;
    bool withTimes = true;
};

/// RFC 3339 with all nine digits, as a kubelet writes it.
QByteArray stampOf(Scheduler::Time time)
{
    const auto milliseconds
        = QByteArray::number(1000 + time.time_since_epoch().count() % 1000).sliced(1);
    return timeText(time).chopped(1).toLatin1() + '.' + milliseconds + "000000Z";
}

GuestLog steadyLog(const LogWriter &writer, qint64 capacity, Scheduler::Time now)
{
    const std::chrono::milliseconds pause = writer.isNoisy ? 2ms : 10s;
    const auto line = [writer, pause](qint64 number) -> QByteArray {
        return (writer.withTimes ? stampOf(writer.start + number * pause) + ' ' : QByteArray())
            + "info " + writer.who.toUtf8() + ": rehearsal line "
            + QByteArray::number(number).rightJustified(9, '0') + '\n';
    };
    const qint64 end = (now - writer.start) / pause + 1;
    return {std::max<qint64>(end - capacity / line(0).size(), 0), end, line};
}

GuestLog lastWords(const QByteArray &words)
{
    return {0, 1, [words](qint64) -> QByteArray { return words + '\n'; }};
}

/// Source: Talos v1.14 machined, system/service_runner.go.
QString messageOf(const ServiceState &service)
{
    if (!service.lastEvent.isEmpty() || service.state != u"Running") {
        return service.lastEvent;
    }
    return service.isHealthy      ? u"Health check successful"_s
        : service.isHealthUnknown ? u"Started task "_s + service.id
                                  : u"Health check failed: context deadline exceeded"_s;
}

/// Talos passes the file of the container runtime on: `TIME STREAM TAG TEXT`.
CallResult<GuestLog> containerLog(
    const GuestPark &park, const TalosMachine &machine, const QString &id)
{
    const QList<GuestContainer> containers = staticPodContainers(machine);
    const auto container = std::ranges::find_if(containers,
        [&id](const GuestContainer &it) { return it.id == id || it.id.startsWith(id + u':'); });
    if (container == containers.cend()) {
        return std::unexpected(
            CallError {CallCode::Unknown, u"container \"%1\" not found"_s.arg(id)});
    }
    const QString name = id.section(u':', 1, 1);
    const Scheduler::Time start = machine.session().events.value(0).time;
    if (container->id.endsWith(kExitedId)) {
        const auto trouble = machine.session().troubles.constFind(name);
        const QString line = trouble == machine.session().troubles.cend() ? u"command failed"_s
            : trouble->lastLogLine.isEmpty()                              ? trouble->words
                                                                          : trouble->lastLogLine;
        return lastWords(stampOf(start) + " stderr F " + line.toUtf8());
    }
    GuestLog log = steadyLog(
        {name, start, park.mishaps.hits(Mishap::NoisyLog, name)}, kContainerLogBytes, park.now());
    log.line = [line = log.line](qint64 number) -> QByteArray {
        QByteArray text = line(number);
        return text.insert(text.indexOf(' '), " stderr F");
    };
    return log;
}

} // namespace

qint64 GuestLog::startOfTail(qint64 lines) const
{
    return lines < 0 ? first : std::max(first, end - lines);
}

QByteArrayList GuestLog::from(qint64 start) const
{
    QByteArrayList lines;
    for (qint64 number = std::max(start, first); number < end; ++number) {
        lines.append(line(number));
    }
    return lines;
}

void noteServiceEvents(TalosMachine &machine, Scheduler::Time now)
{
    if (machine.stage() == TalosMachine::Stage::Off) {
        return;
    }
    MachineSession &session = machine.session();
    for (const ServiceState &service : services(machine)) {
        ServiceEvent &last = session.lastEvents[service.id];
        if (const QString message = messageOf(service);
            last.state != service.state || last.message != message) {
            last = {now, service.id, service.state, message};
            session.events.append(last);
        }
    }
}

QList<GuestContainer> staticPodContainers(const TalosMachine &machine)
{
    QList<GuestContainer> containers;
    const MachineSession &session = machine.session();
    const bool hasKubeletRun = session.kubelet.isOn() || session.hasReachedApi;
    if (!hasKubeletRun || !machine.disk().hasEtcdData) {
        return containers;
    }
    for (const QString &name : session.podSettings.keys()) {
        const QString prefix = u"kube-system/%1-%2:%1:"_s.arg(name, machine.hostname());
        const QString state = session.troubles.value(name).state;
        const bool crashes = state == u"CrashLoopBackOff" || state == u"Error";
        containers.append({prefix.section(u':', 0, 0), u"SANDBOX_READY"_s});
        if (crashes || (state.isEmpty() && name != u"kube-apiserver")) {
            containers.append({prefix + kExitedId, u"CONTAINER_EXITED"_s});
        }
        if (state.isEmpty()) {
            containers.append({prefix + kRunningId, u"CONTAINER_RUNNING"_s});
        }
    }
    return containers;
}

CallResult<GuestLog> machineLog(
    const GuestPark &park, const TalosMachine &machine, const QString &id)
{
    if (id.contains(u'/')) {
        return containerLog(park, machine, id);
    }
    // Source: Talos v1.13.9 internal/pkg/containers/image/image.go, which logs each failed attempt.
    if (id == u"machined" && park.mishaps.hits(Mishap::RegistryAway)) {
        return lastWords("retrying error: " + pullTrouble(park, machine, u"installer"_s).toUtf8());
    }
    const MachineSession &session = machine.session();
    const auto trouble = session.troubles.constFind(id);
    if (trouble != session.troubles.cend() && !trouble->lastLogLine.isEmpty()) {
        return lastWords(trouble->lastLogLine.toUtf8());
    }
    const auto started = std::ranges::find_if(session.events, [&id](const ServiceEvent &event) {
        return event.service == id && event.state == u"Running";
    });
    if (trouble == session.troubles.cend() && started != session.events.cend()) {
        return steadyLog({id, started->time, park.mishaps.hits(Mishap::NoisyLog, id)},
            kServiceLogBytes,
            park.now());
    }
    return std::unexpected(
        CallError {CallCode::Unknown, u"log \"%1\" was not registered"_s.arg(id)});
}

GuestLog kernelLog(const TalosMachine &machine)
{
    const QList<ServiceEvent> events = machine.session().events;
    return {0, events.size(), [events](qint64 number) -> QByteArray {
                const ServiceEvent &event = events.at(number);
                return "user: warning: [" + stampOf(event.time) + "]: "
                    + u"[talos] service[%1](%2): %3\n"_s
                          .arg(event.service, event.state, event.message)
                          .toUtf8();
            }};
}

GuestLog podLog(const Pod &pod, bool withTimes, Scheduler::Time now)
{
    if (pod.failure == Pod::Failure::Crashing) {
        return lastWords((withTimes ? stampOf(pod.readySince) + ' ' : QByteArray()) + "fatal "
            + pod.container.toUtf8() + ": told to crash in this rehearsal");
    }
    return steadyLog({pod.container, pod.created, pod.isNoisy, withTimes}, kContainerLogBytes, now);
}

} // namespace castello::lab
