// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/lab/guests/storage/longhornreplicas.h"

#include "backends/lab/guests/objects/conditions.h"

#include <QDateTime>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kRebuildTime = 20s;
/// The setting replica-replenishment-wait-interval: a failed replica may come back meanwhile.
constexpr auto kReplenishmentWait = 600s;

struct Replica
{
    QString name;
    QString machine;
    QString disk;
    QString healthyAt {};
    QString failedAt {};
    QString rebuildingSince {}; ///< the lab's own field

    [[nodiscard]] bool isHealthy() const { return !healthyAt.isEmpty() && failedAt.isEmpty(); }
};

QString settingOf(const ObjectStore &objects, const QString &name)
{
    const QJsonObject *setting = objects.find(longhornKey(u"Setting"_s, name));
    return setting ? (*setting)[u"value"].toString() : QString();
}

/// One pass of the volume controller over one volume.
class VolumePass
{
public:
    VolumePass(
        const StorageWorld &world, const UsableDisks &disks, Timers &timers, QJsonObject volume)
        : m_world(world)
        , m_disks(disks)
        , m_timers(timers)
        , m_volume(std::move(volume))
        , m_wanted(m_volume.value(u"spec")[u"numberOfReplicas"].toInt())
    { }

    void run(const VolumeData &data)
    {
        load();
        if (m_replicas.isEmpty()) {
            createAll();
        }
        const bool isBroken
            = data.hasRestoreFailed || m_world.mishaps.hits(Mishap::LostReplicas, data.claim);
        const bool isAttached
            = !data.attachedTo.isEmpty() || data.bytesToRestore > 0 || isBroken || attachesItself();
        if (isAttached) {
            failUnreachable(isBroken);
        }
        if (!isBroken && healthyCount() == 0) {
            salvage();
        }
        if (isAttached && healthyCount() > 0) {
            rebuild();
            dropSurplus();
        }
        store(isAttached);
    }

private:
    [[nodiscard]] bool isEvicting(const Replica &replica) const
    {
        return m_disks.value(replica.disk).isEvicting;
    }
    [[nodiscard]] qsizetype healthyCount() const
    {
        return std::ranges::count_if(m_replicas, &Replica::isHealthy);
    }
    /// Those that are healthy or being rebuilt, and are to stay.
    [[nodiscard]] qsizetype stayingCount() const
    {
        return std::ranges::count_if(m_replicas,
            [this](const Replica &it) { return it.failedAt.isEmpty() && !isEvicting(it); });
    }
    [[nodiscard]] QStringList freeDisks() const
    {
        QStringList free = m_disks.keys();
        free.removeIf([this](const QString &disk) {
            return !m_disks[disk].takesReplicas
                || std::ranges::contains(m_replicas, disk, &Replica::disk);
        });
        std::ranges::sort(free, {}, [this](const QString &disk) { return m_disks[disk].machine; });
        return free;
    }
    [[nodiscard]] bool attachesItself() const
    {
        const QString own = m_volume[u"spec"][u"offlineRebuilding"].toString();
        const bool rebuildsOffline = own == u"enabled"
            || (own != u"disabled"
                && settingOf(m_world.objects, u"offline-replica-rebuilding"_s) == u"true");
        const auto isGood
            = [this](const Replica &it) { return it.isHealthy() && m_disks.contains(it.disk); };
        return (rebuildsOffline && std::ranges::count_if(m_replicas, isGood) < m_wanted)
            || std::ranges::any_of(
                m_replicas, [this](const Replica &it) { return isEvicting(it); });
    }
    /// Also has the controller run again when the time is over.
    bool hasPassed(const QString &since, std::chrono::seconds duration)
    {
        const Scheduler::Time end {
            std::chrono::seconds(QDateTime::fromString(since, Qt::ISODate).toSecsSinceEpoch())
            + duration};
        m_timers.append(end);
        return m_world.now >= end;
    }

    void load()
    {
        for (const QJsonObject &object : longhornObjects(m_world.objects, u"Replica"_s)) {
            if (const QJsonValue spec = object[u"spec"];
                spec[u"volumeName"] == keyOf(m_volume).name) {
                m_replicas.append({keyOf(object).name,
                    spec[u"nodeID"].toString(),
                    spec[u"diskID"].toString(),
                    spec[u"healthyAt"].toString(),
                    spec[u"failedAt"].toString(),
                    spec[u"rebuildingSince"].toString()});
            }
        }
    }

    Replica &add(const QString &disk)
    {
        return m_replicas.emplace_back(
            keyOf(m_volume).name + u"-r-"_s + disk.left(8), m_disks[disk].machine, disk);
    }

    void createAll()
    {
        if (m_wanted == 0) {
            const int usual = settingOf(m_world.objects, u"default-replica-count"_s).toInt();
            m_wanted = usual > 0 ? usual : 3;
            m_world.objects.patch(
                keyOf(m_volume), {{u"spec"_s, QJsonObject {{u"numberOfReplicas"_s, m_wanted}}}});
        }
        for (const QString &disk : freeDisks().mid(0, m_wanted)) {
            add(disk).healthyAt = timeText(m_world.now);
        }
    }

    void failUnreachable(bool failsAll)
    {
        for (Replica &replica : m_replicas) {
            if (replica.failedAt.isEmpty() && (failsAll || !m_disks.contains(replica.disk))) {
                replica.failedAt = timeText(m_world.now);
            }
        }
    }

    /// Takes the replicas that failed last among those on usable disks, even if an unusable disk
    /// has newer data. Source: longhorn-manager, volume_controller.go, ReconcileVolumeState.
    void salvage()
    {
        const auto isUsable = [this](const Replica &it) {
            return !it.healthyAt.isEmpty() && m_disks.contains(it.disk);
        };
        QString last;
        for (const Replica &replica : std::as_const(m_replicas)) {
            last = isUsable(replica) ? std::max(last, replica.failedAt) : last;
        }
        for (Replica &replica : m_replicas) {
            if (isUsable(replica) && replica.failedAt == last) {
                replica.failedAt.clear();
            }
        }
    }

    void rebuild()
    {
        bool waitsForFailed = false;
        for (Replica &replica : m_replicas) {
            if (replica.failedAt.isEmpty()) {
                if (replica.healthyAt.isEmpty() && !m_world.mishaps.hits(Mishap::StuckRebuild)
                    && hasPassed(replica.rebuildingSince, kRebuildTime)) {
                    replica.healthyAt = timeText(m_world.now);
                }
            } else if (stayingCount() < m_wanted && m_disks.value(replica.disk).takesReplicas) {
                replica
                    = {replica.name, replica.machine, replica.disk, {}, {}, timeText(m_world.now)};
            } else if (isDiskKnown(replica) && !hasPassed(replica.failedAt, kReplenishmentWait)) {
                waitsForFailed = true;
            }
        }
        if (const QStringList free = freeDisks();
            stayingCount() < m_wanted && !waitsForFailed && !free.isEmpty()) {
            add(free.first()).rebuildingSince = timeText(m_world.now);
        }
    }

    /// Whether the disk can come back: its Node still records it.
    [[nodiscard]] bool isDiskKnown(const Replica &replica) const
    {
        const QJsonObject *object = m_world.objects.find(longhornKey(u"Node"_s, replica.machine));
        const QJsonObject disks
            = object ? (*object)[u"status"][u"diskStatus"].toObject() : QJsonObject();
        return std::any_of(disks.begin(), disks.end(), [&replica](const QJsonValue &disk) {
            return disk[u"diskUUID"] == replica.disk;
        });
    }

    void dropSurplus()
    {
        const auto stays = [this](const Replica &it) { return it.isHealthy() && !isEvicting(it); };
        if (std::ranges::count_if(m_replicas, stays) < m_wanted) {
            return;
        }
        m_replicas.removeIf([&](const Replica &replica) {
            return !stays(replica)
                && m_world.objects.remove(longhornKey(u"Replica"_s, replica.name));
        });
    }

    void store(bool isAttached)
    {
        for (const Replica &replica : std::as_const(m_replicas)) {
            const ObjectKey key = longhornKey(u"Replica"_s, replica.name);
            const QJsonObject fields {{u"spec"_s,
                QJsonObject {{u"volumeName"_s, keyOf(m_volume).name},
                    {u"nodeID"_s, replica.machine},
                    {u"diskID"_s, replica.disk},
                    {u"healthyAt"_s, replica.healthyAt},
                    {u"failedAt"_s, replica.failedAt},
                    {u"rebuildingSince"_s, replica.rebuildingSince},
                    {u"evictionRequested"_s, isEvicting(replica)}}}};
            const QJsonObject *known = m_world.objects.find(key);
            if (known == nullptr || known->value(u"spec") != fields[u"spec"]) {
                (void)m_world.objects.apply(
                    objectOf(key, fields), u"longhorn-manager"_s, true, m_world.now);
            }
        }
        const qsizetype healthy = healthyCount();
        const QString robustness = healthy == 0 && !m_replicas.isEmpty() ? u"faulted"_s
            : !isAttached                                                ? u"unknown"_s
            : healthy < m_wanted                                         ? u"degraded"_s
                                                                         : u"healthy"_s;
        QJsonObject status = m_volume.value(u"status").toObject();
        if (robustness == u"degraded" && status.value(u"robustness") != robustness) {
            status[u"lastDegradedAt"] = timeText(m_world.now);
        }
        status[u"robustness"] = robustness;
        status[u"state"] = isAttached && healthy > 0 ? u"attached"_s : u"detached"_s;
        const bool lacksDisks = robustness == u"degraded" && freeDisks().isEmpty()
            && std::ranges::count_if(
                   m_replicas, [this](const Replica &it) { return isDiskKnown(it); })
                < m_wanted;
        m_world.objects.setStatus(keyOf(m_volume),
            withCondition(status,
                lacksDisks ? Condition {u"Scheduled"_s,
                                 u"False"_s,
                                 u"ReplicaSchedulingFailure"_s,
                                 u"precheck new replica failed: disks are unavailable"_s}
                           : Condition {u"Scheduled"_s, u"True"_s, {}, {}},
                m_world.now));
    }

    const StorageWorld &m_world;
    const UsableDisks &m_disks;
    Timers &m_timers;
    QJsonObject m_volume;
    int m_wanted;
    QList<Replica> m_replicas;
};

} // namespace

void LonghornReplicas::tick(
    const StorageWorld &world, const LonghornVolumes &volumes, const UsableDisks &disks)
{
    m_timers.clear();
    for (const QJsonObject &replica : longhornObjects(world.objects, u"Replica"_s)) {
        if (!volumes.all().contains(replica[u"spec"][u"volumeName"].toString())) {
            world.objects.remove(keyOf(replica));
        }
    }
    for (const auto &[name, data] : volumes.all().asKeyValueRange()) {
        if (const QJsonObject *volume = world.objects.find(longhornKey(u"Volume"_s, name))) {
            VolumePass(world, disks, m_timers, *volume).run(data);
        }
    }
}

} // namespace castello::lab
