// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/exports.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/pki/pki.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/base/text.h"
#include "model/health/upkeep.h"
#include "model/providers/porting.h"
#include "model/system/files.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSslCertificate>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kExportsFile = "/exports.json"_L1;
constexpr qint64 kYearOfDays = 364;

/// As it stands in the file, in base64.
struct ExportedClient
{
    bool isOfTalos = false;
    QByteArray certificate;
    QByteArray key;

    [[nodiscard]] QByteArray pem() const { return QByteArray::fromBase64(certificate); }
};

/// Those that were given a year.
QList<ExportedClient> clientsIn(const YamlValue &value)
{
    QList<ExportedClient> clients;
    for (const bool isOfTalos : {false, true}) {
        const YamlValue *certificate
            = value.find(isOfTalos ? u"crt"_s : u"client-certificate-data"_s);
        const YamlValue *key = value.find(isOfTalos ? u"key"_s : u"client-key-data"_s);
        if (certificate == nullptr || key == nullptr || key->text().isEmpty()) {
            continue;
        }
        const ExportedClient client {
            isOfTalos, certificate->text().toLatin1(), key->text().toLatin1()};
        const QSslCertificate read(client.pem());
        const qint64 days = read.effectiveDate().daysTo(read.expiryDate());
        if (days >= kYearOfDays && days <= kYearOfDays + 2) {
            clients.append(client);
        }
    }
    for (const YamlValue &item : value.items()) {
        clients += clientsIn(item);
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        clients += clientsIn(entry.value);
    }
    return clients;
}

/// An invalid end forgets the file.
Result<void> noteEnd(const QString &stateFolder, const QString &path, const QDateTime &end)
{
    QMap<QString, QDateTime> ends = exportedConfigs(stateFolder);
    ends.insert(QFileInfo(path).absoluteFilePath(), end);
    QJsonObject json;
    for (const auto &[file, time] : ends.asKeyValueRange()) {
        if (time.isValid()) {
            json.insert(file, time.toUTC().toString(Qt::ISODate));
        }
    }
    return writeWhole(stateFolder + kExportsFile, QJsonDocument(json).toJson());
}

QString keptKubeconfigPath(const Site &site)
{
    return QDir(site.filesFolder)
        .absoluteFilePath(encryptedPath(ownFile(site.castle, kKubeconfigFile)));
}

Async<QByteArray> readExport(SitePointer site, QString path, std::stop_token stop)
{
    if (path != keptKubeconfigPath(*site)) {
        co_return readIfThere(path).value_or(QByteArray());
    }
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    co_return readSopsFile(path, encryption.identities)
        .transform([](const std::optional<YamlValue> &document) {
            return emitYaml(document.value_or(YamlValue()));
        });
}

/// Returns when the first of the castle's certificates in the text ends afterwards; invalid = it
/// has none.
Result<QDateTime> renewClients(
    QByteArray &text, const YamlValue &document, const SecretsBundle &bundle, const QDateTime &now)
{
    QDateTime first;
    for (const ExportedClient &client : clientsIn(document)) {
        const CertificateAndKey &authority = client.isOfTalos ? bundle.os : bundle.kubernetes;
        const QSslCertificate old(client.pem());
        const QString name = old.subjectInfo(QSslCertificate::CommonName).value(0);
        if (!isSignedBy(client.pem(), authority.certificate)
            || (!client.isOfTalos && name != u"admin") || !text.contains(client.certificate)
            || !text.contains(client.key)) {
            continue;
        }
        QDateTime end = old.expiryDate();
        if (now.daysTo(end) <= kRenewalDays) {
            const auto fresh
                = issueCertificate({.organizations = old.subjectInfo(QSslCertificate::Organization),
                                       .commonName = name,
                                       .notBefore = now.addSecs(-3600),
                                       .isClient = true},
                    authority);
            if (!fresh) {
                return std::unexpected(fresh.error());
            }
            text.replace(client.certificate, fresh->certificate.toBase64());
            text.replace(client.key, fresh->key.reveal().toByteArray().toBase64());
            end = QSslCertificate(fresh->certificate).expiryDate();
        }
        first = first.isValid() ? std::min(first, end) : end;
    }
    return first;
}

} // namespace

QMap<QString, QDateTime> exportedConfigs(const QString &stateFolder)
{
    const QJsonObject json
        = QJsonDocument::fromJson(readIfThere(stateFolder + kExportsFile).value_or(QByteArray()))
              .object();
    QMap<QString, QDateTime> ends;
    for (const QString &path : json.keys()) {
        if (QFileInfo::exists(path)) {
            ends.insert(path, QDateTime::fromString(json[path].toString(), Qt::ISODate));
        }
    }
    return ends;
}

Result<void> rememberExport(
    const QString &stateFolder, const QString &path, const QByteArray &config)
{
    const ExportedClient client = clientsIn(readYaml(config).value_or(YamlValue())).value(0);
    return noteEnd(stateFolder, path, QSslCertificate(client.pem()).expiryDate());
}

Result<void> saveExport(const QString &stateFolder, const QString &path, const QByteArray &config)
{
    return replaceFile(path, config, Readers::Owner).and_then([&] {
        return rememberExport(stateFolder, path, config);
    });
}

QStringList dueExports(const Site &site, const QDateTime &now)
{
    QMap<QString, QDateTime> ends = exportedConfigs(site.stateFolder);
    if (const QString kept = keptKubeconfigPath(site);
        !ends.contains(kept) && QFileInfo::exists(kept)) {
        ends.insert(kept, now); // of another computer, or of an earlier release
    }
    ends.removeIf([&now](const auto &entry) { return now.daysTo(entry.value()) > kRenewalDays; });
    return ends.keys();
}

Async<bool> renewExport(SitePointer site, QString path, QDateTime now, std::stop_token stop)
{
    CASTELLO_CO_TRY(before, readExport(site, path, stop));
    const auto document = readYaml(before);
    if (!document) { // whose message may quote a key
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 cannot be read, or has invalid YAML on line %2; correct it, or delete it "
                     "and export it again")
                .arg(QDir::toNativeSeparators(path))
                .arg(document.error().position.line));
    }
    QByteArray text = before;
    const auto end = renewClients(text, *document, site->access().bundle, now);
    Result<void> written = end.transform([](const QDateTime &) { });
    if (end && text != before && path == keptKubeconfigPath(*site)) {
        CASTELLO_CO_CHECK(keepKubeconfig(site, Secret(text), stop));
    } else if (end && text != before) {
        written = replaceFile(path, text, Readers::Owner);
    }
    co_return written.and_then([&] { return noteEnd(site->stateFolder, path, *end); })
        .transform([&] { return text != before; });
}

} // namespace castello
