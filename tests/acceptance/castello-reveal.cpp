// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/client/labpaths.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/target.h"
#include "backends/secrets/keystores/keystore.h"
#include "backends/secrets/processsecurity.h"
#include "backends/secrets/sops/sopsfile.h"

#include <QCoreApplication>
#include <QDirIterator>
#include <QFileInfo>
#include <QTimer>

#include <cstdio>
#include <cstdlib>

// Prints what a rehearsal of the sample must keep to itself, NAME<TAB>VALUE a line, so that a test
// can look for it where it must not be. For tests only; never installed.

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

void print(const QString &name, QByteArrayView value)
{
    std::printf("%s\t%.*s\n", qPrintable(name), int(value.size()), value.data());
}

/// Of a text with several lines one from the middle: where the secret part of a key lies.
QByteArray someLine(const QString &text)
{
    const QByteArrayList lines = text.toUtf8().split('\n');
    return lines.at(lines.size() / 2);
}

/// Every scalar of the bundle, and of keys the first lines of their PEM bodies.
void printValues(const QString &path, const YamlValue &value)
{
    for (const YamlValue::Entry &entry : value.entries()) {
        printValues(path + u'.' + entry.key, entry.value);
    }
    const bool isPublic = path.endsWith(".crt"_L1) || path.endsWith(".id"_L1)
        || path.contains("certificate"_L1) || path.endsWith(".name"_L1);
    // The secrets in a machine config are those of the bundle; its other lines are in any preview.
    if (!value.isScalar() || isPublic || value.text().contains(u"\nmachine:\n")) {
        return;
    }
    print(path, someLine(value.text()));
    const QByteArray pem = QByteArray::fromBase64(value.text().toUtf8());
    if (pem.startsWith("-----BEGIN ")) {
        print(path + ".pem"_L1, pem.split('\n').value(1));
    }
}

/// What the manifests of Kubernetes Secrets hold.
void printSecrets(const QString &path, const YamlValue &manifest)
{
    const YamlValue *items = manifest.find(u"items");
    for (const YamlValue &item : items ? items->items() : QList<YamlValue>()) {
        printSecrets(path + u'/' + item.find(u"metadata", u"name")->text(), item);
    }
    for (const QString &section : {u"data"_s, u"stringData"_s}) {
        const YamlValue *values = manifest.find(section);
        for (const YamlValue::Entry &entry :
            values ? values->entries() : QList<YamlValue::Entry>()) {
            static const QStringList open {
                u"tls.crt"_s, u"identity.pub"_s, u"known_hosts"_s, u"username"_s};
            if (!open.contains(entry.key)) {
                print(path + u'.' + entry.key, someLine(entry.value.text()));
            }
        }
    }
}

/// Every file of the castle that is encrypted.
Result<void> printFiles(const QString &folder, const QList<AgeIdentity> &identities)
{
    QDirIterator files(folder, {u"*.sops.yaml"_s}, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString path = files.next();
        const auto document = readSopsFile(path, identities);
        if (!document) {
            return std::unexpected(document.error());
        }
        const QString name = QFileInfo(path).fileName();
        if ((*document)->find(u"apiVersion")) {
            printSecrets(name, **document);
        } else {
            printValues(name, **document);
        }
    }
    return {};
}

Async<void> reveal()
{
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), {}));
    CASTELLO_CO_TRY(credentials, lab.credentials({}));
    print(u"token"_s, credentials.token.reveal().toByteArray().split('=').last());
    print(u"password"_s, credentials.password.reveal());
    CASTELLO_CO_TRY(identity, lab.readSecret(kOperatorIdentityName, {}));
    print(u"identity"_s, identity->reveal());
    const auto identities = AgeIdentity::parseFile(*identity);
    if (!identities) {
        co_return std::unexpected(identities.error());
    }
    Castle sample;
    sample.name = u"tazlab"_s;
    co_return printFiles(rehearsalFolder(sample) + "/infrastructure"_L1, *identities);
}

QCoro::Task<void> run()
{
    const auto done = co_await reveal();
    if (!done) {
        std::fprintf(stderr, "%s\n", qPrintable(done.error().toString()));
    }
    QCoreApplication::exit(done ? 0 : 1);
}

} // namespace

int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    if (application.arguments().contains("--abort"_L1)) {
        if (hardenProcess()) {
            std::abort();
        }
        return 1;
    }
    QTimer::singleShot(0, &application, [] { run(); });
    return QCoreApplication::exec();
}
