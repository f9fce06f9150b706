# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_engine)
target_sources(castello_engine PRIVATE
    adoption.cpp
    castleage.cpp
    cluster.cpp
    engine.cpp
    etcd/etcdbackups.cpp
    etcd/etcdfile.cpp
    etcd/etcdkeeping.cpp
    etcd/partfile.cpp
    etcd/recovery.cpp
    etcd/recoverystate.cpp
    executor.cpp
    files/filewriter.cpp
    files/generate.cpp
    files/generatedfolder.cpp
    files/infrastructure.cpp
    files/registrylogins.cpp
    files/rekey.cpp
    files/sitesecrets.cpp
    flux/alerts.cpp
    flux/certificates.cpp
    flux/examination.cpp
    flux/fluxcomparison.cpp
    flux/fluxcontrol.cpp
    flux/fluxkeys.cpp
    flux/fluxstate.cpp
    flux/inventory.cpp
    flux/longhorn.cpp
    flux/workloads.cpp
    folders.cpp
    keystores.cpp
    lease.cpp
    machines/clusteraccess.cpp
    machines/configdrift.cpp
    machines/cutoffhosts.cpp
    machines/machineaddresses.cpp
    machines/machinenetwork.cpp
    machines/machineobserver.cpp
    machines/machinereadiness.cpp
    observer.cpp
    preflight/addresscheck.cpp
    preflight/imagecheck.cpp
    preflight/preflight.cpp
    preflight/secretscheck.cpp
    report/bugreport.cpp
    report/redaction.cpp
    site.cpp
    stepdurations.cpp
    steps/etcdsnapshot.cpp
    steps/etcdsteps.cpp
    steps/fluxrequests.cpp
    steps/fluxsteps.cpp
    steps/kubernetessteps.cpp
    steps/layerbelow.cpp
    steps/longhornremoval.cpp
    steps/machineidentity.cpp
    steps/providersteps.cpp
    steps/secretsteps.cpp
    steps/talossteps.cpp
    verdict.cpp
    verify.cpp
)
target_link_libraries(castello_engine PUBLIC
    castello_flux castello_git castello_imagefactory castello_kubernetes castello_providers castello_run
    castello_secrets castello_talos)
