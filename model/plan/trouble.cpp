// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/trouble.h"

#include "model/validate/clearsecrets.h"

#include <QJsonArray>

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The kubelet sets `lastTimestamp`, and the scheduler `eventTime`.
QDateTime lastTimeOf(const QJsonObject &event)
{
    return QDateTime::fromString(
        event[u"series"][u"lastObservedTime"].toString(
            event[u"lastTimestamp"].toString(event[u"eventTime"].toString())),
        Qt::ISODate);
}

/// A kubelet says why a pull failed once, and then only that it backs off; its event keeps the
/// cause.
QString pullFailureOf(const QJsonObject &pod, const QList<QJsonObject> &events)
{
    for (const QJsonObject &event : events) {
        const QString message = event[u"message"].toString();
        if (event[u"involvedObject"][u"uid"] == pod[u"metadata"][u"uid"]
            && message.startsWith(u"Failed to pull")) {
            return message;
        }
    }
    return {};
}

bool wasOomKilled(const QJsonObject &pod, const QString &container)
{
    return std::ranges::any_of(
        pod[u"status"][u"containerStatuses"].toArray(), [&](const QJsonValue &status) {
            return status[u"name"] == container
                && status[u"lastState"][u"terminated"][u"reason"] == "OOMKilled"_L1;
        });
}

} // namespace

bool Trouble::isUnderWay() const
{
    // etcd is Preparing also while it waits for a bootstrap.
    return state == u"ContainerCreating" || state == u"PodInitializing" || state == u"Installing"
        || (part == u"kubelet" && state == u"Preparing");
}

QString Trouble::toString() const
{
    constexpr qsizetype kLongest = 2000;
    const QString said = withoutClearSecrets(words).simplified().left(kLongest);
    QString line = u"%1 [%2]"_s.arg(part, state) + (said.isEmpty() ? said : u": "_s + said);
    return line.removeIf([](QChar letter) { return letter.category() == QChar::Other_Control; });
}

// One that is started again and again spends most of its time as `Running`: then the error before
// that counts. Source: Talos v1.13.9 machined, system/runner/restart.
std::optional<Trouble> TalosService::trouble() const
{
    const bool isRunning = state == u"Running";
    if (state == u"Finished" || state == u"Skipped" || (isRunning && isHealthy.value_or(false))) {
        return std::nullopt;
    }
    for (const Event &event : events | std::views::reverse | std::views::take(isRunning ? 3 : 1)) {
        if (event.message.startsWith(u"Error running")) {
            return Trouble {id, event.state, event.message};
        }
    }
    if (isRunning && !isHealthy.has_value()) {
        return std::nullopt;
    }
    return Trouble {id, state, events.isEmpty() ? healthMessage : events.last().message};
}

QList<Trouble> containerTroubles(const QJsonObject &podStatus)
{
    QList<Trouble> troubles;
    for (const QStringView list : {u"initContainerStatuses", u"containerStatuses"}) {
        for (const QJsonValue container : podStatus[list].toArray()) {
            const QJsonValue state = container[u"state"];
            const QJsonValue why
                = state[u"waiting"].isObject() ? state[u"waiting"] : state[u"terminated"];
            const QString reason = why[u"reason"].toString(u"NotReady"_s);
            if (!container[u"ready"].toBool() && reason != u"Completed"
                && (reason != u"PodInitializing" || troubles.isEmpty())) {
                troubles.append({container[u"name"].toString(),
                    reason,
                    container[u"lastState"][u"terminated"][u"message"].toString(
                        why[u"message"].toString())});
            }
        }
    }
    return troubles;
}

std::optional<Trouble> newestWarning(
    const QList<QJsonObject> &events, const QString &object, const QString &part)
{
    const QJsonObject *newest = nullptr;
    for (const QJsonObject &event : events) {
        const QJsonValue about = event[u"involvedObject"];
        const bool isMeant
            = about[u"uid"] == object || (about[u"kind"] == "Pod"_L1 && about[u"name"] == object);
        if (isMeant && (newest == nullptr || lastTimeOf(*newest) <= lastTimeOf(event))) {
            newest = &event;
        }
    }
    if (newest == nullptr || (*newest)[u"type"] != "Warning"_L1) {
        return std::nullopt;
    }
    return Trouble {part, (*newest)[u"reason"].toString(), (*newest)[u"message"].toString()};
}

QList<Trouble> podTroubles(const QJsonObject &pod, const QList<QJsonObject> &events)
{
    const QJsonObject status = pod[u"status"].toObject();
    for (const QJsonValue condition : status[u"conditions"].toArray()) {
        if (condition[u"type"] == "PodScheduled"_L1 && condition[u"reason"] == "Unschedulable"_L1) {
            return {{u"pod"_s, u"Unschedulable"_s, condition[u"message"].toString()}};
        }
    }
    QList<Trouble> troubles = containerTroubles(status);
    for (Trouble &trouble : troubles) {
        if (const QString cause
            = trouble.state.contains(u"ImagePull") ? pullFailureOf(pod, events) : QString();
            !cause.isEmpty()) {
            trouble.words = cause;
        } else if (trouble.isUnderWay()) {
            const auto warning
                = newestWarning(events, pod[u"metadata"][u"uid"].toString(), trouble.part);
            trouble = warning && warning->state != u"FailedScheduling" ? *warning : trouble;
        } else if (trouble.state != u"NotReady" && wasOomKilled(pod, trouble.part)) {
            trouble.state = u"OOMKilled"_s;
        }
    }
    return troubles;
}

std::optional<Trouble> troubleOfInstanceManager(
    const QJsonObject &manager, const QList<QJsonObject> &events)
{
    const QString state = manager[u"status"][u"currentState"].toString(u"unknown"_s);
    const QString part = manager[u"spec"][u"nodeID"].toString() + u"/instance-manager"_s;
    if (state == u"running") {
        return std::nullopt;
    }
    return newestWarning(events, manager[u"metadata"][u"name"].toString(), part)
        .value_or(Trouble {part, state == u"starting" ? u"ContainerCreating"_s : state, {}});
}

void sortBySpecificity(QList<Trouble> &troubles)
{
    std::ranges::stable_sort(troubles, {}, [](const Trouble &it) {
        const bool waits = it.words.startsWith(u"Waiting for") || it.state == u"NotReady";
        return waits ? 2 : it.isUnderWay() ? 1 : 0;
    });
}

} // namespace castello
