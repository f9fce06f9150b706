// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/certificates.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/base/text.h"
#include "model/generate/flux/ingresscomponents.h"
#include "model/health/challenges.h"
#include "model/yaml/yamljson.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QSslCertificate>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// An order that goes well takes half a minute; one that cannot is tried for days.
constexpr auto kLongestCertificateWait = 2min;
const QString kApi = u"cert-manager.io/v1"_s;
const QString kCertManager = u"cert-manager"_s; ///< its namespace

QString pathOf(const Cluster &cluster)
{
    return QDir(cluster.site->filesFolder).absoluteFilePath(kCertificatesFile);
}

KubernetesRef certificatesIn(const QString &space = {})
{
    return {kApi, u"Certificate"_s, space, {}};
}

/// What Let's Encrypt says when it gives no more; empty = it was not refused, or the answer is to
/// what was asked for before.
QString refusalOf(const QJsonObject &certificate)
{
    const QJsonValue now = certificate["metadata"_L1]["generation"_L1];
    for (const auto condition : certificate["status"_L1]["conditions"_L1].toArray()) {
        if (condition["observedGeneration"_L1].toInteger(now.toInteger()) != now.toInteger()) {
            return {};
        }
    }
    const QString words = conditionMessage(certificate, u"Issuing"_s);
    return conditionReason(certificate, u"Issuing"_s) == u"Failed"
            && words.contains("rateLimited"_L1)
        ? words
        : QString();
}

/// The Secrets of the certificates, and the keys of the accounts.
QList<KubernetesRef> secretsOf(
    const QList<QJsonObject> &certificates, const QList<QJsonObject> &issuers)
{
    QList<KubernetesRef> secrets;
    for (const QJsonObject &certificate : certificates) {
        secrets.append({u"v1"_s,
            u"Secret"_s,
            refOf(certificate).space,
            certificate["spec"_L1]["secretName"_L1].toString()});
    }
    for (const QJsonObject &issuer : issuers) {
        const QString account
            = issuer["spec"_L1]["acme"_L1]["privateKeySecretRef"_L1]["name"_L1].toString();
        secrets.append({u"v1"_s, u"Secret"_s, kCertManager, account});
    }
    secrets.removeIf([](const KubernetesRef &secret) { return secret.name.isEmpty(); });
    return secrets;
}

/// Labels or annotations by which cert-manager knows whose a Secret is. Others may hold anything:
/// kubectl writes all of the data into one of them, and only the data is encrypted in the file.
QJsonObject marksOf(const QJsonObject &all)
{
    QJsonObject marks;
    for (auto it = all.constBegin(); it != all.constEnd(); ++it) {
        if (it.key().section(u'/', 0, 0).endsWith("cert-manager.io"_L1)) {
            marks.insert(it.key(), it.value());
        }
    }
    return marks;
}

/// What another cluster can take.
QJsonObject withoutHistory(const QJsonObject &secret)
{
    const QJsonObject found = secret["metadata"_L1].toObject();
    const QJsonObject meta {{u"name"_s, found["name"_L1]},
        {u"namespace"_s, found["namespace"_L1]},
        {u"labels"_s, marksOf(found["labels"_L1].toObject())},
        {u"annotations"_s, marksOf(found["annotations"_L1].toObject())}};
    return {{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Secret"_s},
        {u"metadata"_s, meta},
        {u"type"_s, secret["type"_L1]},
        {u"data"_s, secret["data"_L1]}};
}

/// And not the key of an account.
bool isCertificate(const QJsonObject &secret)
{
    return secret["data"_L1].toObject().contains("tls.crt"_L1);
}

bool isExpired(const QJsonObject &secret)
{
    const QByteArray text = secret["data"_L1]["tls.crt"_L1].toString().toLatin1();
    const QDateTime end = QSslCertificate(QByteArray::fromBase64(text)).expiryDate();
    return end.isValid() && end < QDateTime::currentDateTimeUtc();
}

/// The Secrets in the file; none without one.
Result<QList<QJsonObject>> keptSecrets(const Cluster &cluster, const QList<AgeIdentity> &identities)
{
    return readSopsFile(pathOf(cluster), identities)
        .transform([](const std::optional<YamlValue> &document) {
            QList<QJsonObject> secrets;
            const QJsonObject list = toJson(document.value_or(YamlValue())).toObject();
            for (const auto item : list["items"_L1].toArray()) {
                secrets.append(item.toObject());
            }
            return secrets;
        });
}

/// With its namespace, which Flux has not made yet.
Async<void> plantSecret(
    ClusterPointer cluster, KubernetesObjects objects, QJsonObject secret, std::stop_token stop)
{
    const QJsonObject space {{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Namespace"_s},
        {u"metadata"_s, QJsonObject {{u"name"_s, refOf(secret).space}}}};
    for (const QJsonObject &object : {space, secret}) {
        CASTELLO_CO_CHECK(
            steps::applyPatiently(cluster, objects, object, steps::kHandedOver, stop));
    }
    co_return {};
}

/// Why an order takes long: the last word of those who check that the name is ours.
Async<QString> challengeWords(
    KubernetesObjects objects, QString space, CommandScope scope, std::stop_token stop)
{
    const KubernetesRef challenges {u"acme.cert-manager.io/v1"_s, u"Challenge"_s, space, {}};
    CASTELLO_CO_TRY(found, objects.list(challenges, stop));
    for (const QJsonObject &challenge : std::as_const(found)) {
        if (const auto diagnosis = diagnoseChallenge(challenge, u"%1/%1-tls"_s.arg(space), scope)) {
            co_return diagnosis->remedy.after(diagnosis->cause);
        }
        if (const QString words = challenge["status"_L1]["reason"_L1].toString();
            !words.isEmpty()) {
            co_return words;
        }
    }
    co_return QString();
}

} // namespace

Async<int> saveCertificates(ClusterPointer cluster, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    CASTELLO_CO_TRY(certificates, objects.list(certificatesIn(), stop));
    CASTELLO_CO_TRY(issuers, objects.list({kApi, u"ClusterIssuer"_s}, stop));
    CASTELLO_CO_TRY(encryption, encryptionOf(cluster->site, stop));
    const auto before = keptSecrets(*cluster, encryption.identities);
    if (!before) {
        co_return std::unexpected(before.error());
    }
    QMap<QString, QJsonObject> kept; // by namespace and name
    const auto keep = [&kept](const QJsonObject &secret) {
        kept.insert(refOf(secret).space + u'/' + refOf(secret).name, secret);
    };
    std::ranges::for_each(*before, keep);
    for (const KubernetesRef &secret : secretsOf(certificates, issuers)) {
        CASTELLO_CO_TRY(found, objects.read(secret, stop));
        if (found && !found->value("data"_L1)["tls.key"_L1].toString().isEmpty()) {
            keep(withoutHistory(*found));
        }
    }
    kept.removeIf([](const auto &entry) { return isExpired(entry.value()); });
    if (kept.isEmpty()) {
        co_return 0;
    }
    QJsonArray items;
    std::ranges::copy(kept, std::back_inserter(items));
    const QJsonObject list {
        {u"apiVersion"_s, u"v1"_s}, {u"kind"_s, u"List"_s}, {u"items"_s, items}};
    const auto written = writeSopsFile(pathOf(*cluster),
        yamlFromJson(list),
        manifestRules(encryption),
        encryption.identities,
        encryption.now);
    if (!written) {
        co_return std::unexpected(written.error());
    }
    co_return int(std::ranges::count_if(kept, isCertificate));
}

Async<void> requireDnsToken(ClusterPointer cluster, std::stop_token stop)
{
    if (!cluster->site->dnsTrouble) {
        co_return {};
    }
    if (const auto kubernetes = cluster->kubernetes()) {
        const KubernetesRef token {u"v1"_s, u"Secret"_s, kCertManager, kDnsTokenSecret};
        const auto planted = co_await kubernetes->objects().read(token, stop);
        if (planted && *planted) {
            co_return {}; // by another of the castle's operators
        }
    }
    co_return std::unexpected(*cluster->site->dnsTrouble);
}

Async<void> plantDnsToken(ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop)
{
    const auto &settings = cluster->castle.components.certManager;
    if (!settings || settings->challenge == AcmeChallenge::Http) {
        co_return {};
    }
    if (cluster->site->dnsTrouble) {
        CASTELLO_CO_CHECK(requireDnsToken(cluster, stop));
        co_return {};
    }
    const QString token = QString::fromUtf8(cluster->site->dnsToken.reveal().trimmed());
    co_return co_await plantSecret(cluster,
        objects,
        {{u"apiVersion"_s, u"v1"_s},
            {u"kind"_s, u"Secret"_s},
            {u"metadata"_s,
                QJsonObject {{u"name"_s, kDnsTokenSecret}, {u"namespace"_s, kCertManager}}},
            {u"stringData"_s, QJsonObject {{kDnsTokenKey, token}}}},
        stop);
}

Async<int> plantCertificates(
    ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop)
{
    if (!cluster->castle.components.certManager || !QFileInfo::exists(pathOf(*cluster))) {
        co_return 0;
    }
    CASTELLO_CO_TRY(encryption, encryptionOf(cluster->site, stop));
    const auto kept = keptSecrets(*cluster, encryption.identities);
    if (!kept) {
        co_return std::unexpected(kept.error());
    }
    int planted = 0;
    for (const QJsonObject &secret : *kept) {
        CASTELLO_CO_TRY(found, objects.read(refOf(secret), stop));
        if (found) {
            continue;
        }
        CASTELLO_CO_CHECK(plantSecret(cluster, objects, secret, stop));
        planted += isCertificate(secret) ? 1 : 0;
    }
    co_return planted;
}

Async<QString> awaitCertificate(ClusterPointer cluster,
    KubernetesObjects objects,
    QString kustomization,
    steps::Say say,
    std::stop_token stop)
{
    const QString app = kustomization.startsWith("app-"_L1) ? kustomization.sliced(4) : QString();
    const QString host = cluster->castle.apps.value(app).host;
    if (!cluster->castle.components.certManager || host.isEmpty()) {
        co_return QString();
    }
    const auto end = cluster->clock->now() + kLongestCertificateWait;
    for (int attempt = 0; cluster->clock->now() < end; ++attempt) {
        const auto found = co_await objects.list(certificatesIn(app), stop);
        if (!found && !steps::mayPass(found.error())) {
            co_return std::unexpected(found.error());
        }
        for (const QJsonObject &certificate : found.value_or(QList<QJsonObject>())) {
            if (const QString words = refusalOf(certificate); !words.isEmpty()) {
                co_return failure(ErrorCode::Conflict,
                    Text::tr("Let's Encrypt has rate-limited %1 because too many certificates were "
                             "requested recently. For tests, set components.certManager.issuer to "
                             "staging. Otherwise the request is retried after the time that Let's "
                             "Encrypt specifies")
                        .arg(host),
                    words);
            }
        }
        const auto isReady
            = [](const QJsonObject &certificate) { return hasCondition(certificate, u"Ready"_s); };
        if (found && !found->isEmpty() && std::ranges::all_of(*found, isReady)) {
            co_return QString();
        }
        say(Text::tr("waiting for the certificate of %1").arg(host));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(steps::kPoll.after(attempt), stop));
    }
    CASTELLO_CO_TRY(words, challengeWords(objects, app, cluster->site->scope, stop));
    const bool byDns = cluster->castle.components.certManager->challenge != AcmeChallenge::Http;
    co_return words.isEmpty()
        ? (byDns ? Text::tr("%1 has no certificate yet. It is issued when the challenge record is "
                            "visible in your DNS, which can take a few minutes")
                 : Text::tr("%1 has no certificate yet. It is issued when the host name points to "
                            "the ingress and port 80 is reachable too"))
              .arg(host)
        : Text::tr("%1 has no certificate yet: %2").arg(host, words);
}

Async<void> markRefusedCertificates(ClusterPointer cluster,
    KubernetesObjects objects,
    QList<ObservedKustomization> *parts,
    std::stop_token stop)
{
    if (!cluster->castle.components.certManager) {
        co_return {};
    }
    CASTELLO_CO_TRY(certificates, objects.list(certificatesIn(), stop));
    for (const QJsonObject &certificate : std::as_const(certificates)) {
        const QString words = refusalOf(certificate);
        const auto part = std::ranges::find(
            *parts, u"app-"_s + refOf(certificate).space, &ObservedKustomization::name);
        if (!words.isEmpty() && part != parts->end()) {
            part->isReady = false;
            part->message = words;
        }
    }
    co_return {};
}

} // namespace castello
