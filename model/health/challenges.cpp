// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/challenges.h"

#include "model/base/printable.h"
#include "model/base/text.h"

namespace castello {

// Source: cert-manager 1.21, pkg/controller/acmechallenges/sync.go; RFC 8555, section 6.7.
std::optional<Diagnosis> diagnoseChallenge(
    const QJsonObject &challenge, const QString &certificate, const CommandScope &scope)
{
    if (challenge[u"spec"][u"type"].toString() != u"HTTP-01") {
        return std::nullopt;
    }
    const QString host = printable(challenge[u"spec"][u"dnsName"].toString());
    const QString reason = challenge[u"status"][u"reason"].toString();
    if (reason.contains(u"failed to perform self check")) {
        return Diagnosis {
            Text::tr(
                "The cluster cannot connect to %1 on port 80, so cert-manager has not asked Let’s "
                "Encrypt yet. The DNS record may be missing, or the router may lack NAT loopback.")
                .arg(host),
            Text::tr("Make the name resolve to Traefik's address inside your network; cert-manager "
                     "retries by itself. Or use DNS-01: set components.certManager.challenge.")};
    }
    const bool isUnreached
        = reason.contains(u"acme:error:connection") || reason.contains(u"acme:error:dns");
    if (!isUnreached && !reason.contains(u"acme:error:unauthorized")) {
        return std::nullopt;
    }
    return Diagnosis {
        (isUnreached
                ? Text::tr(
                      "The cluster reaches %1, but Let’s Encrypt cannot connect to it from the "
                      "internet. cert-manager waits at least an hour before the next attempt.")
                : Text::tr("At %1, Let’s Encrypt reached a server that is not this cluster. "
                           "cert-manager waits at least an hour before the next attempt."))
            .arg(host),
        {Text::tr("Correct the public DNS record and forward port 80 to Traefik, or use DNS-01 "
                  "with components.certManager.challenge. Then retry"),
            SuggestedCommand {Suggestion::RenewCertificate, scope, {certificate}}}};
}

} // namespace castello
