# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# Set-ups that people asked for in public issues, as edits of base.castle.yaml. `has` and `lacks` are
# regular expressions, by the end of a generated file's path. "lab" is the deployed VMs, and "image"
# is the extensions that the worker runs. tst_fieldcases has the two reports about shared repositories.
onedr0p/cluster-template 1248, Tailscale:
  set:
    cluster.extensions: [siderolabs/tailscale]
    cluster.patches:
      - {apiVersion: v1alpha1, kind: ExtensionServiceConfig, name: tailscale, environment: [TS_AUTHKEY=$(secret:patch-ts)]}
  has: {image: tailscale, worker-1.yaml: TS_AUTHKEY=rehearsal}
o-be-one/kubernetes-at-home 45, iSCSI without Longhorn:
  set:
    groups.worker.extensions: [siderolabs/iscsi-tools]
    charts.democratic-csi: {repository: "https://democratic-csi.github.io/charts", version: 0.15.0, privileged: true}
  has: {image: iscsi-tools}
fluxcd/flux2 5015, a Git server on another port:
  set: {gitops.workloads.remote: "ssh://git@git.shed.test:2222/ops/fleet.git"}
  has: {gotk-sync.yaml: "url: ssh://git@git.shed.test:2222/ops/fleet.git"}
fluxcd/source-controller 131, a company proxy:
  set:
    cluster.proxy: http://proxy.shed.test:3128
    cluster.noProxy: [.shed.test]
    components.certManager: {email: ops@shed.test, challenge: cloudflare, dnsCredentials: dns}
  has:
    worker-1.yaml: "https_proxy: http://proxy.shed.test:3128.*10.244.0.0/16,10.96.0.0/12,10.5.0.0/24,.shed.test"
    flux-system/kustomization.yaml: 'HTTPS_PROXY.*NO_PROXY.*\.cluster\.local\.,'
    controllers/cert-manager/cert-manager.yaml: "https_proxy: http://proxy"
vdupain/terraform-proxmox-talos-k8s-cluster 12, a GPU and a USB stick:
  set:
    groups.worker.pciDevices: [gpu]
    groups.worker.machines.worker-1.usbDevices: [zigbee]
    groups.worker.extensions: [siderolabs/nonfree-kmod-nvidia-lts, siderolabs/nvidia-container-toolkit-lts]
    groups.worker.kernelModules: [nvidia, nvidia_uvm]
    groups.worker.kernelArgs: ["console=ttyS0,115200"]
  has: {lab: "hostpci0=mapping=gpu,pcie=1.*usb0=mapping=zigbee", image: nonfree-kmod-nvidia, worker-1.yaml: "name: nvidia_uvm"}
  lacks: {cp-1.yaml: nvidia}
siderolabs/omni-infra-provider-proxmox 30, raw disks for Rook:
  set:
    groups.worker.dataDisks: {osd: {size: 100GiB, format: none}, scratch: 100GiB}
    charts.rook-ceph: {repository: "https://charts.rook.io/release", version: v1.18.4}
    charts.rook-ceph-cluster: {repository: "https://charts.rook.io/release", version: v1.18.4, namespace: rook-ceph, privileged: true}
  has:
    worker-1.yaml: "name: scratch.*drive-scsi2"
    rook-ceph.yaml: "kind: Namespace\n.*enforce: privileged"
    apps.yaml: 'dependsOn:\s+- name: chart-rook-ceph\n'
  lacks: {worker-1.yaml: "name: osd", rook-ceph-cluster.yaml: "kind: Namespace\n"}
mitchross/talos-argocd-proxmox 1996, a data disk on its own storage:
  set:
    groups.worker.storage: nvme
    groups.worker.dataDisks: {data: {size: 500GiB, storage: tank}}
  has: {lab: 'scsi0=nvme:\S+ scsi1=tank:\S+500G'}
metallb/metallb 1156, a pool of both families:
  set:
    cluster.dualStack: true
    networks.lan.ipv6: "fd00:5::/64"
    components.metallb.pool: [10.5.0.240-10.5.0.250, "fd00:5::240-fd00:5::250"]
    components.traefik.address: 10.5.0.240
  has:
    configs/metallb/metallb.yaml: "10.5.0.240-10.5.0.250.*fd00:5::240-fd00:5::250"
    traefik.yaml: "PreferDualStack.*10.5.0.240,fd00:5::240"
siderolabs/talos 11010, Secure Boot and a TPM:
  set: {groups.cp.secureBoot: true, groups.worker.secureBoot: true, cluster.diskEncryption: tpm}
  has:
    lab: 'pre-enrolled-keys=0.*tpmstate0=\S+v2.0.*nocloud-amd64-secureboot.iso'
    worker-1.yaml: "nocloud-installer-secureboot/.*tpm:"
fluxcd/flux2 2915, charts behind a login:
  set:
    secrets.cluster: age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m
    sources.credentials: {registry.shed.test: registry}
    charts.shop: {repository: "oci://registry.shed.test/helm/shop", version: 1.2.3}
    charts.wiki: {repository: "https://charts.shed.test", version: 1.0.0, credentials: registry-charts}
  has: {shop.yaml: 'secretRef:\s+name: shop-login', wiki.yaml: 'secretRef:\s+name: wiki-login'}
sergelogvinov/proxmox-csi-plugin 349, zones by host:
  set: {cluster.zoneLabels: true, groups.worker.hosts: [home/pve2]}
  has: {cp-1.yaml: "topology.kubernetes.io/zone: pve\n", worker-1.yaml: "topology.kubernetes.io/zone: pve2"}
khuedoan/homelab 135, a storage VLAN with jumbo frames:
  set:
    networks.san: {cidr: 10.6.0.0/24, vlan: 6, mtu: 9000}
    providers.home.bridges.san: vmbr1
    groups.cp.addresses.san: 10.6.0.51-10.6.0.55
    groups.worker.addresses.san: 10.6.0.61-10.6.0.69
    groups.worker.dataDisks: {longhorn: 100GiB}
    versions.longhorn: 1.12.1
    components.longhorn: {replicas: 1, network: san}
  has: {lab: "bridge=vmbr1,tag=6", worker-1.yaml: 'node-public-ip: "?10.6.0.61.*mtu: 9000'}
devantler-tech/platform 1443, OIDC:
  set:
    groups.cp.patches: [{cluster: {apiServer: {extraArgs: {oidc-issuer-url: "https://id.shed.test", oidc-client-id: kubectl}}}}]
  has: {cp-1.yaml: "oidc-issuer-url: https://id.shed.test"}
cloudflare/helm-charts 48, Traefik behind a tunnel:
  set:
    components.traefik.tunnel: true
    components.certManager: {email: ops@shed.test}
    apps.web: {image: "ghcr.io/shed/web:1", host: web.example.org}
    charts.cloudflare-tunnel: {repository: "https://cloudflare.github.io/helm-charts", version: 0.3.2, values: {cloudflare: {secretName: tunnel}}}
  has: {traefik.yaml: "type: ClusterIP"}
  lacks: {traefik.yaml: LoadBalancer|redirections}
