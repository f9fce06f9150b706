// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/etcdkeeping.h"

#include "backends/engine/etcd/partfile.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/age/agelongfile.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Where the database is read from; the file is the same.
enum class Source {
    Snapshot, ///< has its SHA-256 behind it
    Disk, ///< gets one here, so that Talos need not be told to skip its check
};

/// A control plane that can be asked; also one that the castle no longer asks for.
struct Member
{
    QString name;
    MachineApiPointer talos;
};

QList<Member> possibleMembers(const Cluster &cluster)
{
    QList<Member> members;
    for (const Machine &machine : cluster.controlPlanes()) {
        members.append({machine.name, cluster.runningTalos(machine)});
    }
    for (const auto &[id, vm] : cluster.vms.asKeyValueRange()) {
        const auto address = cluster.addressOf(id);
        if (cluster.findMachine(id) == nullptr && address) {
            members.append({vm.name, cluster.runningTalos(*address)});
        }
    }
    return members;
}

/// A learner may lack the latest. Who lives by another name than the castle says is asked, too.
Async<bool> isVoter(Member member, std::stop_token stop)
{
    CASTELLO_CO_TRY(members, member.talos->etcdMembers(stop));
    const auto own = std::ranges::find(members, member.name, &EtcdMember::hostname);
    if (own != members.end() && own->isLearner) {
        co_return false;
    }
    CASTELLO_CO_TRY(isHealthy, member.talos->isServiceHealthy(u"etcd"_s, stop));
    co_return isHealthy;
}

/// What comes is sealed and written at once. `brokenBy` is what went wrong here, not there.
class Recorder
{
public:
    Recorder(AgeWriter writer, const QString &machine, EtcdProgress progress)
        : m_writer(std::move(writer))
        , m_machine(machine)
        , m_progress(std::move(progress))
    { }

    Result<void> open(const QString &path) { return m_file.open(path); }
    Result<void> add(QByteArrayView piece)
    {
        m_hash.addData(piece);
        m_received += piece.size();
        auto written = m_writer.add(piece).and_then(
            [this](const QByteArray &sealed) { return m_file.write(sealed); });
        if (!written) {
            m_trouble = written.error();
        } else if (m_received - m_told >= kTellEvery) {
            m_told = m_received;
            m_progress(m_machine, m_received);
        }
        return written;
    }
    /// The SHA-256 that a snapshot has.
    Result<void> addHash() { return add(m_hash.result()); }
    Result<void> finish(EtcdBackup &backup)
    {
        return m_writer.finish()
            .and_then([this](const QByteArray &sealed) { return m_file.write(sealed); })
            .and_then([this] { return m_file.flush(); })
            .and_then([this, &backup] {
                backup.bytes = m_file.size();
                backup.sha256 = QString::fromLatin1(m_file.sha256().toHex());
                return describeEtcdBackup(backup);
            })
            .and_then([this] { return m_file.appear(); });
    }
    [[nodiscard]] const std::optional<Error> &trouble() const { return m_trouble; }

private:
    static constexpr qint64 kTellEvery = 1024 * 1024;
    AgeWriter m_writer;
    PartFile m_file;
    QCryptographicHash m_hash {QCryptographicHash::Sha256};
    QString m_machine;
    EtcdProgress m_progress;
    qint64 m_received = 0;
    qint64 m_told = 0;
    std::optional<Error> m_trouble;
};

/// Reads etcd of one machine into a file. `isOurFault` tells whether another machine would not
/// help.
Async<EtcdBackup> record(ClusterPointer cluster,
    Member member,
    Source source,
    std::optional<QDateTime> run,
    EtcdProgress progress,
    bool *isOurFault,
    std::stop_token stop)
{
    *isOurFault = true;
    CASTELLO_CO_TRY(encryption, encryptionOf(cluster->site, stop));
    auto writer = AgeWriter::create(encryption.recipients);
    if (!writer) {
        co_return std::unexpected(writer.error());
    }
    EtcdBackup backup;
    backup.castle = cluster->castleId;
    backup.castleName = cluster->castle.name;
    backup.takenAt = cluster->now();
    backup.path = newEtcdBackupPath(*cluster->site, backup.takenAt);
    backup.kubernetes = cluster->castle.versions.kubernetes;
    backup.run = run;
    Recorder recorder(*std::move(writer), member.name, progress);
    if (const auto opened = recorder.open(backup.path); !opened) {
        co_return std::unexpected(opened.error());
    }
    progress(member.name, 0);
    const auto take = [&recorder](QByteArrayView piece) { return recorder.add(piece); };
    const auto version = co_await member.talos->version(stop);
    backup.talos = version ? version->tag : QString();
    const auto read = source == Source::Snapshot ? co_await member.talos->etcdSnapshot(take, stop)
                                                 : co_await member.talos->etcdDatabase(take, stop);
    *isOurFault = read || recorder.trouble() || read.error().code == ErrorCode::Cancelled;
    if (!read) {
        co_return std::unexpected(read.error());
    }
    auto finished = source == Source::Disk ? recorder.addHash() : Result<void>();
    finished = finished.and_then([&] { return recorder.finish(backup); });
    if (!finished) {
        co_return std::unexpected(finished.error());
    }
    co_return backup;
}

} // namespace

Async<KeptEtcd> backUpEtcd(ClusterPointer cluster,
    std::optional<QDateTime> run,
    EtcdProgress progress,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(hasSecrets, loadAccess(cluster->site, stop));
    if (!hasSecrets) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("there are no secrets at %1; the first deploy creates them")
                .arg(bundlePath(*cluster->site)));
    }
    if (const auto prepared = prepareEtcdBackupFolder(*cluster->site); !prepared) {
        co_return std::unexpected(prepared.error());
    }
    QStringList reasons;
    for (const Member &member : possibleMembers(*cluster)) {
        const auto isGood = co_await isVoter(member, stop);
        if (stop.stop_requested()) {
            co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
        }
        if (!isGood || !*isGood) {
            reasons.append(member.name + u": "_s
                + (isGood ? Text::tr("not a healthy voting member of etcd")
                          : isGood.error().toString()));
            continue;
        }
        bool isOurFault = false;
        const auto backup
            = co_await record(cluster, member, Source::Snapshot, run, progress, &isOurFault, stop);
        if (backup) {
            co_return KeptEtcd {*backup, pruneEtcdBackups(*cluster->site)};
        }
        if (isOurFault) {
            co_return std::unexpected(backup.error());
        }
        reasons.append(member.name + u": "_s + backup.error().toString());
    }
    co_return failureWithRemedy(ErrorCode::Unreachable,
        Text::tr("no control plane could provide an etcd snapshot"),
        {Text::tr("If more than half of the control planes are permanently lost, recover etcd"),
            cluster->suggest(Suggestion::Recover)},
        reasons.join("; "_L1));
}

Async<KeptEtcd> saveEtcdData(ClusterPointer cluster,
    Machine machine,
    QDateTime run,
    EtcdProgress progress,
    std::stop_token stop)
{
    if (const auto prepared = prepareEtcdBackupFolder(*cluster->site); !prepared) {
        co_return std::unexpected(prepared.error());
    }
    bool isOurFault = false;
    CASTELLO_CO_TRY(backup,
        record(cluster,
            {machine.name, cluster->runningTalos(machine)},
            Source::Disk,
            run,
            progress,
            &isOurFault,
            stop));
    co_return KeptEtcd {backup, pruneEtcdBackups(*cluster->site)};
}

} // namespace castello
