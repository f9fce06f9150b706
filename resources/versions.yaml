# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# The versions of all software that Castello installs; model/versions/catalogue.h reads it.
#   usual       the version for new castles
#   assumed     the version for a castle that sets none. Never change it: that would upgrade deployed clusters
#   releases    the newest known good release of each minor version, ascending, with the oldest and, if there is one,
#               the newest minor version of Kubernetes that it supports. Upgrades step through these releases
#   features    the first release that has each feature
#   advisories  known bugs: starting at `from` (default: all releases), until `fixed`, for castles `with` a feature;
#               `fatal` if such a cluster cannot work

talos: # Source: Talos pkg/machinery/compatibility
  title: Talos
  # Until talosctl v1.14 has accepted our configs, and Longhorn has attached a volume on a real v1.14 machine.
  usual: v1.13.9
  releases:
    v1.9.6: [27, 32]
    v1.10.9: [28, 33]
    v1.11.6: [29, 34]
    v1.12.11: [30, 35]
    v1.13.9: [31, 36]
    v1.14.0: [32, 37]
  advisories:
    - from: v1.13.8
      fixed: v1.13.9
      with: longhorn
      source: siderolabs/extensions#1182
      en: after an upgrade to this version, Longhorn cannot attach volumes, and a rollback does not fix it
      it: dopo l’aggiornamento a questa versione Longhorn non riesce a collegare i volumi, e un rollback non risolve il problema
    - from: v1.12.0
      fixed: v1.12.5
      with: dataDisks
      source: siderolabs/talos#12797
      en: a kubelet that restarts may wait for its data disks until the machine reboots
      it: un kubelet che si riavvia può attendere i dischi dati fino al riavvio della macchina
    - from: v1.12.0
      fixed: v1.13.0 # no commit names the report, so all of v1.12 counts
      with: encryptedUpgrade
      source: siderolabs/talos#12516
      en: users have reported that machines cannot unlock their encrypted STATE partition after an upgrade from v1.11; upgrade one worker first
      it: sono state segnalate macchine che dopo l’aggiornamento da v1.11 non riescono a sbloccare la partizione STATE cifrata; aggiorna prima un solo worker
    - fixed: v1.13.0
      with: diskGrowth
      source: siderolabs/talos#12991
      en: the file system may keep its old size after a data disk is enlarged
      it: il file system può mantenere la vecchia dimensione dopo l’ingrandimento di un disco dati

kubernetes: # Source: Talos pkg/machinery/constants, DefaultKubernetesVersion
  title: Kubernetes
  usual: v1.36.2
  releases: {v1.32.4: [], v1.33.6: [], v1.34.1: [], v1.35.4: [], v1.36.3: [], v1.37.0: []}

flux: # Source: flux2 cmd/flux/check.go
  title: Flux
  usual: v2.9.4
  releases: {v2.5.1: [30], v2.6.4: [31], v2.7.5: [32], v2.8.8: [33], v2.9.4: [33]}
  features:
    postQuantumAge: v2.9.0 # onedr0p/cluster-template#2269
    waitStrategy: v2.8.0 # helm-controller v1.5.0
  advisories:
    - fixed: v2.7.0
      with: charts
      fatal: true
      source: helmreleases.helm.toolkit.fluxcd.io
      en: this version rejects the HelmReleases that Castello generates, because they use spec.install.strategy
      it: questa versione rifiuta le HelmRelease generate da Castello, perché usano spec.install.strategy

longhorn: # Source: the chart's kubeVersion; of 1.12.1 its release notes
  title: Longhorn
  usual: 1.12.1
  releases: {1.9.2: [25], 1.10.2: [25], 1.11.3: [25], 1.12.1: [34]}
  features: {onlyV1beta2: 1.10.0} # longhorn/longhorn#10249

cilium:
  title: Cilium
  usual: 1.20.1
  releases: {1.20.1: []}
  advisories:
    - fixed: 1.18.0
      with: addressPool
      fatal: true
      source: ciliumloadbalancerippools.cilium.io
      en: this version does not support load balancer address pools with the API version cilium.io/v2
      it: questa versione non supporta i pool di indirizzi del load balancer con la versione API cilium.io/v2

# The values in model/generate/flux are written for these.
metallb: {title: MetalLB, usual: 0.16.1, assumed: 0.16.1, releases: {0.16.1: []}}
traefik: {title: Traefik, usual: 41.3.0, assumed: 41.3.0, releases: {41.3.0: []}}
certManager: {title: cert-manager, usual: v1.21.1, assumed: v1.21.1, releases: {v1.21.1: []}}
metricsServer: {title: metrics-server, usual: 3.13.1, assumed: 3.13.1, releases: {3.13.1: []}}
monitoring: {title: kube-prometheus-stack, usual: 88.5.3, assumed: 88.5.3, releases: {88.5.3: []}}
# The one that Traefik's chart names.
gatewayApi: {title: Gateway API, usual: v1.5.1, assumed: v1.5.1, releases: {v1.5.1: []}}
snapshotController: {title: snapshot-controller, usual: 5.2.0, assumed: 5.2.0, releases: {5.2.0: []}}

# The tags of the images in a site's Containerfile. The placeholder of a new blog is nginx in the assumed version: another one
# would replace the image that Flux wrote into the manifest of a running blog.
hugo: {title: Hugo, usual: v0.165.0, releases: {v0.165.0: []}}
nginx: {title: nginx, usual: "1.30", assumed: "1.29", releases: {"1.29": [], "1.30": []}}
