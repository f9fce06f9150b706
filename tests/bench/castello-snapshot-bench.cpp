// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Fetches an etcd snapshot from one server with Castello's client and with talosctl.
#include "backends/secrets/pki/pki.h"
#include "backends/talos/talosclient.h"
#include "machine.pb.h"
#include "tests/bench/measurement.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/loopback.h"
#include "tests/support/scriptedgrpc.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

constexpr qsizetype kMessageBytes = 1024; ///< as Talos sends them

/// A database and its SHA-256, as etcd sends a snapshot.
GrpcReply snapshotOf(qsizetype megabytes)
{
    const auto message = [](const QByteArray &bytes) {
        ::common::Data data;
        data.set_bytes(bytes.toStdString());
        return QByteArray::fromStdString(data.SerializeAsString());
    };
    const QByteArray piece(kMessageBytes, 'e');
    GrpcReply reply {QList<QByteArray>(megabytes * 1024, message(piece))};
    reply.messages.append(message(
        QCryptographicHash::hash(piece.repeated(megabytes * 1024), QCryptographicHash::Sha256)));
    return reply;
}

/// The child process: saves the snapshot, and prints the most resident memory that it had, in KiB.
int fetch(quint16 port, const QString &folder)
{
    const TalosAccess access {contentOf(folder + u"/ca"_s),
        {contentOf(folder + u"/crt"_s), Secret(contentOf(folder + u"/key"_s))}};
    const TalosClient client(
        {u"127.0.0.1"_s, kTalosApiPort}, access, std::make_shared<ToLoopback>(port));
    QFile file(folder + u"/castello.db"_s);
    qint64 most = 0;
    qint64 pieces = 0;
    const TakePiece take = [&](QByteArrayView piece) -> Result<void> {
        file.write(piece.data(), piece.size());
        most = pieces++ % 1000 == 0 ? std::max(most, bench::residentKibibytes()) : most;
        return {};
    };
    if (!file.open(QIODevice::WriteOnly) || !await(client.etcdSnapshot(take, {}))) {
        return 1;
    }
    std::puts(QByteArray::number(most).constData());
    return 0;
}

/// Its standard output. Ends the benchmark unless the program leaves a file of that size.
QByteArray runClient(
    const QString &program, const QStringList &arguments, const QString &file, qsizetype megabytes)
{
    QFile::remove(file);
    QProcess process;
    process.start(program, arguments);
    process.waitForFinished(-1);
    if (QFileInfo(file).size() < megabytes * 1024 * kMessageBytes) {
        qFatal("%s saved no snapshot: %s",
            qPrintable(program),
            process.readAllStandardError().constData());
    }
    return process.readAllStandardOutput();
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() == 3) {
        return fetch(arguments.at(1).toUShort(), arguments.at(2));
    }
    const QString talosctl = QStandardPaths::findExecutable(u"talosctl"_s);
    if (talosctl.isEmpty()) {
        qFatal("talosctl is not in PATH; ./dev conformance installs it");
    }
    const auto notBefore = QDateTime::currentDateTimeUtc().addSecs(-60);
    const auto authority
        = *createAuthority({KeyType::Ed25519, {u"talos"_s}, {}, {}, {}, notBefore});
    CertificateProfile profile {
        KeyType::Ed25519, {u"os:admin"_s}, {}, {}, {*IpAddress::parse(u"127.0.0.1")}, notBefore};
    profile.isServer = profile.isClient = true;
    const auto identity = *issueCertificate(profile, authority);
    const QByteArray key = identity.key.reveal().toByteArray();
    const QTemporaryDir folder;
    const QString config = folder.filePath(u"talosconfig"_s);
    if (!writeFile(folder.filePath(u"ca"_s), authority.certificate)
        || !writeFile(folder.filePath(u"crt"_s), identity.certificate)
        || !writeFile(folder.filePath(u"key"_s), key)
        || !writeFile(config,
            "{context: a, contexts: {a: {ca: " + authority.certificate.toBase64()
                + ", crt: " + identity.certificate.toBase64()
                + ", key: " + QByteArray(key).replace("ED25519 ", "").toBase64() + "}}}")) {
        return 1;
    }

    QList<double> memory;
    for (const qsizetype megabytes : {10, 100}) {
        const ScriptedGrpcServer server(identity,
            authority.certificate,
            [reply = snapshotOf(megabytes)](const auto &, const auto &) { return reply; });
        const QString port = QString::number(server.port());
        const QString theirFile = folder.filePath(u"talosctl.db"_s);
        QByteArray resident;
        const double ours = bench::milliseconds([&] {
            resident = runClient(QCoreApplication::applicationFilePath(),
                {port, folder.path()},
                folder.filePath(u"castello.db"_s),
                megabytes);
        });
        // talosctl fails after the transfer, when it opens the file: this one is no real database.
        const double theirs = bench::milliseconds([&] {
            runClient(talosctl,
                {u"--talosconfig"_s,
                    config,
                    u"-e"_s,
                    u"127.0.0.1:"_s + port,
                    u"-n"_s,
                    u"127.0.0.1"_s,
                    u"etcd"_s,
                    u"snapshot"_s,
                    theirFile},
                theirFile,
                megabytes);
        });
        memory.append(resident.trimmed().toDouble());
        const QString name = u"snapshot-%1MB"_s.arg(megabytes);
        bench::print(name, ours, u"ms"_s, {});
        bench::print(name + u"/talosctl"_s,
            ours / theirs,
            u"ratio"_s,
            megabytes == 100 ? std::optional(2.0) : std::nullopt);
    }
    bench::print(u"memory-100MB/10MB"_s, memory.last() / memory.first(), u"ratio"_s, 1.25);
    return 0;
}
