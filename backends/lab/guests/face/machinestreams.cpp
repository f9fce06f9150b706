// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What a machine tells of its services, and its logs and events as they come.
// Source: Talos v1.14 machined, v1alpha1_server.go.
#include "backends/lab/guests/face/machineservice.h"
#include "backends/lab/guests/guestlogs.h"

#include <thread>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace wire = ::machine;

namespace {

constexpr std::chrono::milliseconds kFollowPause {50};
constexpr qsizetype kEventsOfAService = 64;

struct LogWish
{
    MachineMethod method;
    std::function<CallResult<GuestLog>(GuestPark &, const TalosMachine &)> log;
    qint64 tail = -1;
    bool follows = false;
};

/// Ends with Unavailable when the machine goes down. `write` returns whether anybody listens.
grpc::Status followLog(TalosAccess &access,
    const grpc::ServerContext &context,
    const LogWish &wish,
    const std::function<bool(const QByteArrayList &)> &write)
{
    for (std::optional<qint64> next;; std::this_thread::sleep_for(kFollowPause)) {
        const auto log = access.call(context, wish.method, wish.log);
        if (!log) {
            return toStatus(log.error());
        }
        if (!write(log->from(next.value_or(log->startOfTail(wish.tail))))
            || context.IsCancelled()) {
            return grpc::Status::CANCELLED;
        }
        if (!wish.follows) {
            return grpc::Status::OK;
        }
        next = log->end;
    }
}

bool writeData(grpc::ServerWriter<::common::Data> *writer, QByteArrayView bytes)
{
    ::common::Data data;
    data.set_bytes(bytes.data(), size_t(bytes.size()));
    return writer->Write(data);
}

/// Its id is an xid: twenty digits to the base 32.
QByteArray encodedEvent(const ServiceEvent &told, qint64 number)
{
    static const QStringList actions
        = u"Initialized Preparing Waiting Running Stopping Finished Failed"_s.split(u' ');
    wire::ServiceStateEvent state;
    state.set_service(told.service.toStdString());
    state.set_action(quint32(std::max<qsizetype>(actions.indexOf(told.state), 0)));
    state.set_message(told.message.toStdString());
    wire::Event event;
    event.set_id(QByteArray::number(number * 32, 32).rightJustified(20, '0').toStdString());
    event.mutable_data()->set_type_url("talos/runtime/machine.ServiceStateEvent");
    event.mutable_data()->set_value(state.SerializeAsString());
    return QByteArray::fromStdString(event.SerializeAsString());
}

} // namespace

grpc::Status MachineService::Containers(
    Context context, const wire::ContainersRequest *, wire::ContainersResponse *response)
{
    const auto answer = m_access.call(
        *context, MachineMethod::Containers, [](GuestPark &, const TalosMachine &machine) {
            return CallResult<QList<GuestContainer>>(staticPodContainers(machine));
        });
    return reply(answer, [response](const QList<GuestContainer> &containers) {
        auto *message = response->add_messages();
        for (const GuestContainer &container : containers) {
            auto *info = message->add_containers();
            info->set_id(container.id.toStdString());
            info->set_status(container.status.toStdString());
        }
    });
}

grpc::Status MachineService::Logs(
    Context context, const wire::LogsRequest *request, grpc::ServerWriter<::common::Data> *writer)
{
    const auto log = [id = QString::fromStdString(request->id())](GuestPark &park,
                         const TalosMachine &machine) { return machineLog(park, machine, id); };
    return followLog(m_access,
        *context,
        {MachineMethod::Logs, log, request->tail_lines(), request->follow()},
        [writer](const QByteArrayList &lines) {
            constexpr qsizetype kPiece = 1024; // wherever its lines end
            const QByteArray text = lines.join();
            bool isHeard = true;
            for (qsizetype at = 0; isHeard && at < text.size(); at += kPiece) {
                isHeard = writeData(writer, QByteArrayView(text).mid(at, kPiece));
            }
            return isHeard;
        });
}

grpc::Status MachineService::Dmesg(
    Context context, const wire::DmesgRequest *request, grpc::ServerWriter<::common::Data> *writer)
{
    const auto log = [](GuestPark &, const TalosMachine &machine) {
        return CallResult<GuestLog>(kernelLog(machine));
    };
    return followLog(m_access,
        *context,
        {MachineMethod::Dmesg, log, request->tail() ? 0 : -1, request->follow()},
        [writer](const QByteArrayList &lines) {
            return std::ranges::all_of(
                lines, [writer](const QByteArray &line) { return writeData(writer, line); });
        });
}

grpc::Status MachineService::Events(
    Context context, const wire::EventsRequest *request, grpc::ServerWriter<wire::Event> *writer)
{
    constexpr qint64 kKept = 1000;
    const auto log = [](GuestPark &, const TalosMachine &machine) {
        const QList<ServiceEvent> events = machine.session().events;
        return CallResult<GuestLog>({std::max<qint64>(events.size() - kKept, 0),
            events.size(),
            [events](qint64 number) { return encodedEvent(events.at(number), number); }});
    };
    return followLog(m_access,
        *context,
        {MachineMethod::Events, log, request->tail_events(), true},
        [writer](const QByteArrayList &events) {
            return std::ranges::all_of(events, [writer](const QByteArray &bytes) {
                wire::Event event;
                return event.ParseFromString(bytes.toStdString()) && writer->Write(event);
            });
        });
}

grpc::Status MachineService::ServiceList(
    Context context, const Empty *, wire::ServiceListResponse *response)
{
    QList<ServiceEvent> events;
    const auto answer = m_access.call(
        *context, MachineMethod::ServiceList, [&events](GuestPark &park, TalosMachine &machine) {
            noteServiceEvents(machine, park.now());
            events = machine.session().events;
            return CallResult<QList<ServiceState>>(services(machine));
        });
    return reply(answer, [&](const QList<ServiceState> &list) {
        auto *message = response->add_messages();
        for (const ServiceState &service : list) {
            auto *info = message->add_services();
            info->set_id(service.id.toStdString());
            info->set_state(service.state.toStdString());
            info->mutable_health()->set_healthy(service.isHealthy);
            info->mutable_health()->set_unknown(service.isHealthUnknown);
            QList<ServiceEvent> own = events;
            own.removeIf([&service](const ServiceEvent &it) { return it.service != service.id; });
            for (const ServiceEvent &told : own.last(std::min(own.size(), kEventsOfAService))) {
                auto *event = info->mutable_events()->add_events();
                event->set_state(told.state.toStdString());
                event->set_msg(told.message.toStdString());
                event->mutable_ts()->set_seconds(told.time.time_since_epoch().count() / 1000);
            }
        }
    });
}

} // namespace castello::lab
