// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/ingressserver.h"

#include "backends/lab/guests/face/servercertificate.h"
#include "backends/lab/guests/flux/traefik.h"
#include "backends/lab/guests/guestpark.h"

namespace castello::lab {

HttpResponse serveIngress(const QString &host, GuestPark &park, int vmid)
{
    const TalosMachine *machine = park.machine(vmid);
    const TalosCluster *cluster = machine != nullptr ? machine->cluster(park) : nullptr;
    HttpResponse response;

    response.status = cluster != nullptr ? ingressStatus(cluster->objects, host) : 503;
    if (response.status == 200 && park.mishaps.hits(Mishap::FailingWebsite, host)) {
        response.status = 500;
    }
    response.reason = response.status == 200 ? "OK" : "Error";
    if (response.status == 404) { // as Traefik 3.7.1 answers without a router
        response.headers = {
            {"Content-Type", "text/plain; charset=utf-8"}, {"X-Content-Type-Options", "nosniff"}};
        response.body = "404 page not found\n";
    }
    return response;
}

Result<std::unique_ptr<GuestServer>> IngressServer::start(GuestPark &park, const Endpoint &endpoint)
{
    const auto certificate = serverCertificate(endpoint);
    if (!certificate) {
        return std::unexpected(certificate.error());
    }
    HttpServerOptions options;
    options.certificates = QSslCertificate::fromData(certificate->certificate);
    options.key = QSslKey(certificate->key.reveal().toByteArray(), QSsl::Ec);
    auto server = std::make_unique<IngressServer>(park, endpoint.vmid, std::move(options));
    if (const auto listening = server->m_server.listen(); !listening) {
        return std::unexpected(listening.error());
    }
    return server;
}

IngressServer::IngressServer(GuestPark &park, int vmid, HttpServerOptions options)
    : m_server(std::move(options),
          [&park, vmid](const HttpRequest &request, const HttpResponder &respond) {
              respond(serveIngress(
                  QString::fromUtf8(request.header("Host")).section(u':', 0, 0), park, vmid));
          })
{ }

} // namespace castello::lab
