// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/certmanager.h"

#include "backends/lab/guests/objects/conditions.h"

#include <QCryptographicHash>
#include <QJsonArray>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kAnswer = 25s; ///< an order with its challenge
constexpr auto kIssueRetry = 1h;
constexpr auto kValidity = 90 * 24h;
const QString kApi = u"cert-manager.io/v1"_s;
const QString kCertManager = u"cert-manager"_s;
const QString kIssuerName = u"cert-manager.io/issuer-name"_s;

/// Looks like a key and is none; the same one never comes twice.
QString keyText(const QString &seed, Scheduler::Time now)
{
    const QByteArray bytes = QCryptographicHash::hash(
        seed.toUtf8() + QByteArray::number(qint64(now.time_since_epoch().count())),
        QCryptographicHash::Sha512);
    const QByteArray text
        = "-----BEGIN PRIVATE KEY-----\n" + bytes.toBase64() + "\n-----END PRIVATE KEY-----\n";
    return QString::fromLatin1(text.toBase64());
}

QJsonObject secretOf(const ObjectKey &key, const QJsonObject &annotations, const QJsonObject &data)
{
    return {{u"apiVersion"_s, key.apiVersion},
        {u"kind"_s, key.kind},
        {u"metadata"_s,
            QJsonObject {{u"name"_s, key.name},
                {u"namespace"_s, key.space},
                {u"annotations"_s, annotations}}},
        {u"type"_s, data.contains("tls.crt"_L1) ? u"kubernetes.io/tls"_s : u"Opaque"_s},
        {u"data"_s, data}};
}

void registerAccounts(ObjectStore &objects, Scheduler::Time now, const Mishaps &mishaps)
{
    for (const QJsonObject &issuer : objects.list(kApi, u"ClusterIssuer"_s)) {
        if (isTrue(issuer)) {
            continue;
        }
        if (mishaps.hits(Mishap::AcmeAway)) {
            objects.setStatus(keyOf(issuer),
                withCondition(issuer["status"_L1].toObject(),
                    {u"Ready"_s,
                        u"False"_s,
                        u"ErrRegisterACMEAccount"_s,
                        u"Failed to register ACME account: dial tcp: i/o timeout"_s},
                    now));
            continue;
        }
        const QJsonObject acme = issuer["spec"_L1]["acme"_L1].toObject();
        const ObjectKey account {u"v1"_s,
            u"Secret"_s,
            kCertManager,
            acme["privateKeySecretRef"_L1]["name"_L1].toString()};
        if (objects.find(account) == nullptr) {
            const QJsonObject key {{u"tls.key"_s, keyText(account.name, now)}};
            (void)objects.apply(secretOf(account, {}, key), kCertManager, true, now);
        }
        objects.setStatus(keyOf(issuer),
            withCondition({},
                {u"Ready"_s,
                    u"True"_s,
                    u"ACMEAccountRegistered"_s,
                    u"The ACME account was registered with the ACME server"_s},
                now));
    }
}

void followIngresses(ObjectStore &objects, Scheduler::Time now)
{
    for (const QJsonObject &ingress : objects.list(u"networking.k8s.io/v1"_s, u"Ingress"_s)) {
        const QJsonObject meta = ingress["metadata"_L1].toObject();
        const QString issuer
            = meta["annotations"_L1]["cert-manager.io/cluster-issuer"_L1].toString();
        if (issuer.isEmpty()) {
            continue;
        }
        for (const auto wanted : ingress["spec"_L1]["tls"_L1].toArray()) {
            const QString secret = wanted["secretName"_L1].toString();
            const QJsonObject certificate {{u"apiVersion"_s, kApi},
                {u"kind"_s, u"Certificate"_s},
                {u"metadata"_s,
                    QJsonObject {{u"name"_s, secret}, {u"namespace"_s, meta["namespace"_L1]}}},
                {u"spec"_s,
                    QJsonObject {{u"secretName"_s, secret},
                        {u"dnsNames"_s, wanted["hosts"_L1]},
                        {u"issuerRef"_s,
                            QJsonObject {{u"name"_s, issuer}, {u"kind"_s, u"ClusterIssuer"_s}}}}}};
            (void)objects.apply(certificate, kCertManager, true, now);
        }
    }
}

/// Whether the issuer has what it takes to show that a name is ours.
bool canAnswerChallenges(const ObjectStore &objects, const QJsonObject &issuer)
{
    const QJsonObject byDns = issuer["spec"_L1]["acme"_L1]["solvers"_L1][0]["dns01"_L1].toObject();
    if (byDns.isEmpty()) {
        return true;
    }
    const QJsonObject provider = byDns.begin().value().toObject();
    const QJsonValue token = provider.begin().value();
    const QJsonObject *secret
        = objects.find({u"v1"_s, u"Secret"_s, kCertManager, token["name"_L1].toString()});
    return secret != nullptr
        && !(*secret)["data"_L1][token["key"_L1].toString()].toString().isEmpty();
}

/// Keeps the Challenge of a certificate whose HTTP-01 challenge fails, and returns its state:
/// `pending`, `invalid`, or empty if nothing is in its way.
QString runChallenge(ObjectStore &objects,
    const QJsonObject &certificate,
    const QJsonObject &issuer,
    const Mishaps &mishaps,
    Scheduler::Time now)
{
    const ObjectKey key {u"acme.cert-manager.io/v1"_s,
        u"Challenge"_s,
        keyOf(certificate).space,
        keyOf(certificate).name + u"-1"_s};
    const QString host = certificate["spec"_L1]["dnsNames"_L1][0].toString();
    const bool isPending = mishaps.hits(Mishap::NoLoopback, host);
    if (!issuer["spec"_L1]["acme"_L1]["solvers"_L1][0]["http01"_L1].isObject()
        || (!isPending && !mishaps.hits(Mishap::ClosedPort, host))) {
        objects.remove(key);
        return {};
    }
    if (objects.find(key) == nullptr) {
        const QJsonObject spec {{u"type"_s, u"HTTP-01"_s}, {u"dnsName"_s, host}};
        (void)objects.apply(objectOf(key, {{u"spec"_s, spec}}), kCertManager, true, now);
    }
    const QString state = isPending ? u"pending"_s : u"invalid"_s;
    const QString reason = isPending
        ? u"Waiting for HTTP-01 challenge propagation: failed to perform self check GET request 'http://%1/.well-known/acme-challenge/lab': context deadline exceeded"_s
        : u"Error accepting authorization: acme: authorization error for %1: 400 urn:ietf:params:acme:error:connection: Timeout during connect (likely firewall problem)"_s;
    objects.setStatus(key, {{u"state"_s, state}, {u"reason"_s, reason.arg(host)}});
    return state;
}

QString joined(const QJsonValue &list)
{
    QStringList words;
    for (const auto word : list.toArray()) {
        words << word.toString();
    }
    return words.join(u',');
}

} // namespace

void CertManager::settle(ObjectStore &objects,
    LetsEncrypt &authority,
    const QJsonObject &certificate,
    Scheduler::Time now,
    const Mishaps &mishaps)
{
    const ObjectKey key = keyOf(certificate);
    const QJsonObject spec = certificate["spec"_L1].toObject();
    const QString issuerName = spec["issuerRef"_L1]["name"_L1].toString();
    const ObjectKey secret {u"v1"_s, u"Secret"_s, key.space, spec["secretName"_L1].toString()};
    const QJsonObject *issuer = objects.find({kApi, u"ClusterIssuer"_s, {}, issuerName});
    Order &order = m_orders[key];
    if (const QString request = issuerName + u' ' + joined(spec["dnsNames"_L1]);
        order.request != request) {
        order = {request, Delayed(kAnswer)};
        objects.setStatus(key,
            withCondition({},
                {u"Issuing"_s,
                    u"True"_s,
                    u"DoesNotExist"_s,
                    u"Issuing certificate as Secret does not exist"_s},
                now));
    }
    const QJsonObject annotations {{kIssuerName, issuerName},
        {u"cert-manager.io/alt-names"_s, joined(spec["dnsNames"_L1])},
        {u"cert-manager.io/certificate-name"_s, key.name},
        {u"cert-manager.io/common-name"_s, spec["dnsNames"_L1][0]},
        {u"cert-manager.io/ip-sans"_s, QString()},
        {u"cert-manager.io/issuer-group"_s, u"cert-manager.io"_s},
        {u"cert-manager.io/issuer-kind"_s, u"ClusterIssuer"_s},
        {u"cert-manager.io/uri-sans"_s, QString()}};
    const QJsonObject *held = objects.find(secret);
    const auto agrees = [&](const QString &name) {
        return (*held)["metadata"_L1]["annotations"_L1][name] == annotations[name];
    };
    const bool isTriggered
        = std::ranges::any_of(certificate["status"_L1]["conditions"_L1].toArray(),
            [](const QJsonValue &it) { return it["reason"_L1] == "ManuallyTriggered"_L1; });
    if (isTriggered) {
        order.next = {};
    }
    const bool isHeld = held != nullptr && !isTriggered && agrees(kIssuerName)
        && agrees(u"cert-manager.io/alt-names"_s);
    if (isHeld && isTrue(*objects.find(key))) {
        return;
    }
    if (isHeld) {
        objects.setStatus(key,
            withCondition({{u"notAfter"_s, timeText(now + kValidity)},
                              {u"renewalTime"_s, timeText(now + kValidity * 2 / 3)}},
                {u"Ready"_s,
                    u"True"_s,
                    u"Ready"_s,
                    u"Certificate is up to date and has not expired"_s},
                now));
        return;
    }
    const bool isAnswered = order.answered.update(issuer != nullptr && isTrue(*issuer)
            && canAnswerChallenges(objects, *issuer) && now >= order.next,
        now);
    if (!isAnswered) {
        return;
    }
    order.answered = Delayed(kAnswer);
    const QString server = (*issuer)["spec"_L1]["acme"_L1]["server"_L1].toString();
    const QString challenge
        = runChallenge(objects, certificate, QJsonObject(*issuer), mishaps, now);
    if (challenge == u"pending") {
        return;
    }
    const QString refusal = challenge.isEmpty()
        ? authority.order(server, joined(spec["dnsNames"_L1]).split(u','), now)
        : QString();
    if (refusal.isEmpty() && challenge.isEmpty()) {
        const QJsonObject pair {
            {u"tls.crt"_s, QString::fromLatin1(QByteArray("(rehearsal)").toBase64())},
            {u"tls.key"_s, keyText(key.space + key.name, now)}};
        (void)objects.apply(secretOf(secret, annotations, pair), kCertManager, true, now);
        if (isTriggered) {
            objects.setStatus(key, {});
        }
        return;
    }
    order.next = now + kIssueRetry;
    const QJsonObject missing = withCondition({},
        {u"Ready"_s,
            u"False"_s,
            u"DoesNotExist"_s,
            u"Issuing certificate as Secret does not exist"_s},
        now);
    objects.setStatus(key,
        withCondition(missing,
            {u"Issuing"_s,
                u"False"_s,
                u"Failed"_s,
                u"The certificate request has failed to complete and will be retried: Failed to "
                "wait for order resource \"%1-1\" to become ready: order is in %2"_s.arg(key.name,
                    challenge.isEmpty() ? u"\"errored\" state: Failed to create Order: "_s + refusal
                                        : u"\"invalid\" state: "_s)},
            now));
}

Timers CertManager::timers() const
{
    Timers timers;
    for (const Order &order : m_orders) {
        timers << order.answered.dueAt() << order.next;
    }
    return timers;
}

void CertManager::tick(
    ObjectStore &objects, LetsEncrypt &authority, Scheduler::Time now, const Mishaps &mishaps)
{
    if (!objects.findKind(kApi, u"certificates"_s)) {
        return;
    }
    registerAccounts(objects, now, mishaps);
    followIngresses(objects, now);
    for (const QJsonObject &certificate : objects.list(kApi, u"Certificate"_s)) {
        const ObjectKey key = keyOf(certificate);
        if (!mishaps.hits(Mishap::ExpiredCertificate, key.space + u'/' + key.name)) {
            settle(objects, authority, certificate, now, mishaps);
        } else if (isTrue(certificate)) {
            objects.setStatus(key,
                withCondition({{u"notAfter"_s, timeText(now)}},
                    {u"Ready"_s,
                        u"False"_s,
                        u"Expired"_s,
                        u"Certificate expired on "_s + timeText(now)},
                    now));
        }
    }
}

} // namespace castello::lab
