// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/kubeconfigarchive.h"

#include "backends/archive/targz.h"
#include "backends/lab/guests/talosmachine.h"
#include "backends/secrets/pki/pki.h"
#include "model/generate/talos/talosconfig.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

CallResult<Secret> kubeconfigArchive(const TalosMachine &machine)
{
    if (!machine.isControlPlane()) {
        return std::unexpected(CallError {
            CallCode::Unimplemented, u"kubeconfig is only available on control plane nodes"_s});
    }
    const MachineConfig &config = *machine.disk().config;
    CertificateProfile profile;
    profile.organizations = {u"system:masters"_s};
    profile.commonName = u"admin"_s;
    profile.notBefore = QDateTime::currentDateTimeUtc().addSecs(-10);
    profile.isClient = true;
    const auto admin = issueCertificate(profile, config.kubernetesAuthority);
    if (!admin) {
        return std::unexpected(CallError {CallCode::Unavailable, admin.error().message});
    }
    const GeneratedFile file = generateKubeconfig(
        config.clusterName, config.endpoint, config.kubernetesAuthority.certificate, *admin);
    return Secret(tarGzOf({{"kubeconfig", file.content}}));
}

} // namespace castello::lab
