// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/operations/operations.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "model/plan/volumesteps.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/backends/git/person.h"

#include <QScopedValueRollback>
#include <QTest>

namespace castello::test {

/// A castle with backups, and in Git applications of a person's own: each writes to a claim,
/// `shop/data-1`, `shop/data-2` and so on. The castle's own `page` has none.
class DataStage : public LivingStage
{
public:
    using Contents = QMap<QString, QByteArray>; ///< by claim
    static constexpr QLatin1StringView kTarget {"nfs://nas.lan:/castle"};

    explicit DataStage(
        int claims = 2, const Castle &wanted = dataCastle(1), const QByteArray &size = "1Gi")
        : LivingStage(wanted)
    {
        writeApps(claims, size);
        pass(std::chrono::minutes(3));
        look();
    }
    ~DataStage() override { universe.scheduler.cancel(m_next); }

    [[nodiscard]] static Castle dataCastle(int workers = 1)
    {
        Castle castle = CastleBuilder().controlPlanes(1).workers(workers).castle();
        castle.components = {};
        castle.components.longhorn = Longhorn {workers};
        castle.components.backups = Backups {kTarget};
        castle.apps = {{u"page"_s, App {u"ghcr.io/tazlab/page:1"_s, {}}}};
        return castle;
    }

    void writeApps(int claims, const QByteArray &size)
    {
        QByteArray objects = "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n";
        for (int i = 1; i <= claims; ++i) {
            const QByteArray meta
                = "metadata: {namespace: shop, name: data-" + QByteArray::number(i) + "}";
            objects += "---\n{apiVersion: v1, kind: PersistentVolumeClaim, " + meta
                + ", spec: {resources: {requests: {storage: " + size
                + "}}}}\n"
                  "---\n{apiVersion: apps/v1, kind: Deployment, "
                + meta
                + ", spec: {template: {spec: {containers: [{name: c, image: shop}], "
                  "volumes: [{name: v, persistentVolumeClaim: {claimName: data-"
                + QByteArray::number(i) + "}}]}}}}\n";
        }
        Person(open()->workloads->remote.url)
            .change({{u"apps/tazlab/shop.yaml"_s, objects},
                {u"apps/tazlab/kustomization.yaml"_s, "resources: [shop.yaml]\n"}});
    }

    void makeLonghornObject(const QString &kind, const QString &name, const QJsonObject &spec)
    {
        QVERIFY(cluster().objects.apply(
            lab::objectOf(lab::longhornKey(kind, name), {{u"spec"_s, spec}}),
            u"test"_s,
            true,
            universe.scheduler.now()));
    }

    void pass(std::chrono::seconds time) { universe.scheduler.advance(time); }

    /// Null while there is none.
    [[nodiscard]] lab::TalosCluster *living()
    {
        for (const auto &[vmid, runs] : universe.guests.machines()) {
            if (runs->isApiServerUp() && runs->hardware().publicAddress) {
                return runs->disk().cluster; // it has moved to a cloud
            }
        }
        for (const auto &[vmid, machine] : universe.guests.machines()) {
            if (machine->disk().cluster != nullptr) {
                return machine->disk().cluster;
            }
        }
        return nullptr;
    }

    /// What a person is told of its failure; empty when it is complete.
    QString destroy(std::stop_token stop = {})
    {
        const auto outcome = run(Plan::Purpose::Destroy, std::move(stop)).value();
        if (!outcome) {
            return outcome.error().toString();
        }
        return outcome->isComplete() ? QString() : u"not complete: "_s + outcome->words.join(u'\n');
    }

    bool destroyWithoutData()
    {
        const QScopedValueRollback once(isWithoutData, true);
        return destroy().isEmpty();
    }

    /// The same of an operation, agreed to as it is told.
    QString operate(const Operation &operation, const std::stop_token &stop = {})
    {
        const auto told = wait(planOperation(open(), operation, stop));
        const auto done = told ? wait(performOperation(
                                     open(), operation, *told, [](const QString &) { }, stop))
                               : std::unexpected(told.error());
        return done ? QString() : done.error().toString();
    }

    [[nodiscard]] VolumeList list() { return loadVolumeList(*open()).value(); }
    [[nodiscard]] QList<lab::StoredBackup> &stored() { return universe.guests.backups[kTarget]; }
    [[nodiscard]] qsizetype answering(const QString &space)
    {
        return living() ? std::ranges::count_if(living()->kubernetes.pods(),
                              [&](const lab::Pod &it) { return it.space == space && it.isReady; })
                        : 0;
    }

    Contents last; ///< that each claim was seen with
    Contents first; ///< that a pod found, when it got a volume for the first time
    std::function<void()> everySecond;

private:
    void look()
    {
        for (const auto &[name, data] :
            (living() ? living()->volumes.all() : QMap<QString, lab::VolumeData>())
                .asKeyValueRange()) {
            const QString volume = QString::number(universe.guests.bootstrapCount()) + name;
            if (!data.writers.isEmpty() && !data.claim.isEmpty()) {
                last[data.claim] = data.content;
                first[data.claim] = m_met.contains(volume) ? first[data.claim] : data.content;
                m_met.insert(volume);
            }
        }
        if (everySecond) {
            everySecond();
        }
        m_next = universe.scheduler.after(std::chrono::seconds(1), [this] { look(); });
    }

    QSet<QString> m_met;
    lab::Scheduler::EventId m_next = 0;
};

} // namespace castello::test
