# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# All that a castle is made of; model/versions/catalogue.h reads it.
#   usual       what new castles get
#   assumed     what a castle has that names none. Never another: that would upgrade living castles
#   releases    the newest good release known of each minor version, upwards, with the oldest and, if there is one,
#               the newest minor version of Kubernetes that it takes. Upgrades go over these
#   features    the first release that has something
#   advisories  known faults: from a release on (else in all), until `fixed`, for castles `with` something;
#               `fatal` where such a castle cannot work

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
      en: after an upgrade to it Longhorn attaches no volume, and going back does not help
      it: dopo l’aggiornamento Longhorn non collega più alcun volume, e tornare indietro non serve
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
      en: machines were reported unable to open their encrypted STATE after an upgrade from v1.11; try one worker first
      it: sono state segnalate macchine che dopo l’aggiornamento da v1.11 non aprono più lo STATE cifrato; prova prima un solo worker
    - fixed: v1.13.0
      with: diskGrowth
      source: siderolabs/talos#12991
      en: the file system may stay small on a data disk that grew
      it: il file system può restare piccolo su un disco dati ingrandito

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
      en: it refuses the castle’s HelmReleases, which have spec.install.strategy
      it: rifiuta le HelmRelease del castello, che hanno spec.install.strategy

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
      en: it has no address pool of cilium.io/v2
      it: non ha il pool di indirizzi di cilium.io/v2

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
