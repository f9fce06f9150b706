// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/formats.h"

#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

QJsonObject describe(const Task &task)
{
    QJsonObject object {{u"upid"_s, task.upid},
        {u"node"_s, task.host},
        {u"type"_s, task.type},
        {u"id"_s, task.subject},
        {u"user"_s, task.owner.user},
        {u"pid"_s, task.pid},
        {u"pstart"_s, task.processStart},
        {u"starttime"_s, task.startTime}};
    if (!task.owner.tokenId.isEmpty()) {
        object[u"tokenid"_s] = task.owner.tokenId;
    }
    return object;
}

bool maySee(const ApiCall &call, const Task &task)
{
    return task.owner == call.who
        || (call.who.tokenId.isEmpty() && task.owner.user == call.who.user)
        || call.may(u"/nodes/"_s + task.host, u"Sys.Audit"_s);
}

/// The task of a call; answers and gives nothing when there is none to see.
const Task *taskOf(ApiCall &call)
{
    static const QRegularExpression syntax(
        u"^UPID:[a-zA-Z0-9-]+:[0-9A-F]{8}:[0-9A-F]{8,9}:[0-9A-F]{8}:[^:/\\s]+:[^:/\\s]*:[^:/\\s]+:$"_s);
    const QString upid = call.value(u"upid"_s);
    if (!syntax.match(upid).hasMatch()) {
        call.respond(verificationResponse({{u"upid"_s, u"unable to parse worker upid"_s}}));
        return nullptr;
    }
    const Task *task = call.world->tasks.find(upid);
    if (task == nullptr) {
        call.respond(verificationResponse({{u"upid"_s, u"no such task"_s}}));
    } else if (!maySee(call, *task)) {
        call.respond(refusal(u"/nodes/"_s + task->host, u"Sys.Audit"_s));
        return nullptr;
    }
    return task;
}

void getTaskStatus(ApiCall &call)
{
    if (const Task *task = taskOf(call)) {
        QJsonObject object = describe(*task);
        object[u"status"_s] = task->isRunning() ? u"running"_s : u"stopped"_s;
        if (!task->isRunning()) {
            object[u"exitstatus"_s] = QString(task->exitStatus).replace(u'\n', u' ');
        }
        call.respond(dataResponse(object));
    }
}

void log(ApiCall &call)
{
    const Task *task = call.world->tasks.find(call.value(u"upid"_s));
    QStringList lines {u"unable to open file - No such file or directory"_s};
    if (task != nullptr) {
        if (taskOf(call) == nullptr) {
            return;
        }
        lines = task->log.isEmpty() ? QStringList {u"no content"_s} : task->log;
    }
    const int start = call.value(u"start"_s, u"0"_s).toInt();
    const int limit = call.value(u"limit"_s, u"50"_s).toInt();
    QJsonArray list;
    for (int i = start; i < lines.size() && (limit == 0 || i < start + limit); i++) {
        list << QJsonObject {{u"n"_s, i + 1}, {u"t"_s, lines[i]}};
    }
    call.respond(listResponse(list, lines.size()));
}

void deleteTask(ApiCall &call)
{
    if (const Task *task = taskOf(call)) {
        call.world->tasks.stop(task->upid);
        call.respond(dataResponse({}));
    }
}

/// Whether a task is among those that a list is asked for.
bool isWanted(const ApiCall &call, const Task &task)
{
    const QString source = call.value(u"source"_s, u"archive"_s);
    const QString outcome = task.isRunning()     ? u"unknown"_s
        : task.exitStatus == u"OK"               ? u"ok"_s
        : task.exitStatus.startsWith(u"WARNING") ? u"warning"_s
                                                 : u"error"_s;
    const QStringList outcomes = call.value(u"statusfilter"_s).split(u',', Qt::SkipEmptyParts);
    const qint64 since = call.value(u"since"_s, u"0"_s).toLongLong();
    const qint64 until = call.value(u"until"_s, u"0"_s).toLongLong();
    return task.host == call.host() && maySee(call, task)
        && (source == u"all" || task.isRunning() == (source == u"active"))
        && (!call.has(u"vmid"_s) || task.subject == call.value(u"vmid"_s))
        && (!call.has(u"typefilter"_s) || task.type == call.value(u"typefilter"_s))
        && (!call.has(u"userfilter"_s)
            || task.owner.toString().contains(call.value(u"userfilter"_s)))
        && (!call.isSet(u"errors"_s) || (outcome != u"ok" && outcome != u"warning"))
        && (outcomes.isEmpty() || outcomes.contains(outcome)) && task.startTime >= since
        && (until == 0 || task.startTime <= until);
}

/// Running tasks are told in other words than ended ones.
QJsonObject activeEntry(const Task &task)
{
    QJsonObject entry = taskEntry(task);
    entry[u"status"_s] = u"RUNNING"_s;
    entry[u"user"_s] = task.owner.toString();
    entry[u"saved"_s] = u"0"_s;
    entry.remove(u"tokenid"_s);
    entry.remove(u"endtime"_s);
    return entry;
}

void getTasks(ApiCall &call)
{
    QJsonArray entries;
    const int start = call.value(u"start"_s, u"0"_s).toInt();
    const int limit = call.value(u"limit"_s, u"50"_s).toInt();
    int count = 0;
    for (const Task *task : call.world->tasks.all()) {
        if (isWanted(call, *task)) {
            if (count >= start && (limit == 0 || entries.size() < limit)) {
                entries << (task->isRunning() ? activeEntry(*task) : taskEntry(*task));
            }
            count++;
        }
    }
    call.respond(count == 0 ? dataResponse(entries) : listResponse(entries, count));
}

void index(ApiCall &call)
{
    if (taskOf(call) != nullptr) {
        call.respond(dataResponse(QJsonArray {
            QJsonObject {{u"name"_s, u"log"_s}}, QJsonObject {{u"name"_s, u"status"_s}}}));
    }
}

} // namespace

QJsonObject taskEntry(const Task &task)
{
    QJsonObject entry = describe(task);
    entry[u"status"_s] = task.isRunning() ? u"RUNNING"_s : task.exitStatus;
    if (!task.isRunning()) {
        entry[u"endtime"_s] = task.endTime;
    }
    return entry;
}

QList<ApiEndpoint> taskEndpoints()
{
    const ParameterRule start {.name = u"start"_s, .type = ParameterType::Integer, .minimum = 0};
    const ParameterRule limit {.name = u"limit"_s, .type = ParameterType::Integer, .minimum = 0};
    return {
        {"GET",
            u"/nodes/{node}/tasks"_s,
            false,
            {},
            ruleMap({start,
                limit,
                {.name = u"vmid"_s, .type = ParameterType::Integer, .format = checkVmid},
                {.name = u"typefilter"_s},
                {.name = u"userfilter"_s},
                {.name = u"statusfilter"_s},
                {.name = u"errors"_s, .type = ParameterType::Boolean},
                {.name = u"source"_s, .choices = {u"archive"_s, u"active"_s, u"all"_s}},
                {.name = u"since"_s, .type = ParameterType::Integer},
                {.name = u"until"_s, .type = ParameterType::Integer}}),
            getTasks},
        {"GET", u"/nodes/{node}/tasks/{upid}"_s, false, {}, {}, index},
        {"GET", u"/nodes/{node}/tasks/{upid}/status"_s, true, {}, {}, getTaskStatus},
        {"GET",
            u"/nodes/{node}/tasks/{upid}/log"_s,
            true,
            {},
            ruleMap({start, limit, {.name = u"download"_s, .type = ParameterType::Boolean}}),
            log},
        {"DELETE", u"/nodes/{node}/tasks/{upid}"_s, true, {}, {}, deleteTask},
    };
}

} // namespace castello::lab
