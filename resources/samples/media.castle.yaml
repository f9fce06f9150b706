# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# A media server: an Intel GPU for transcoding, Tailscale on all machines, and a raw disk.
# To try it in the simulated lab:  castello rehearse THIS-FILE
# For real use, copy it with "castello new --from THIS-FILE" and enter your own addresses and names.
apiVersion: castello/v1
kind: Castle
metadata:
  name: media

versions:
  talos: v1.13.9
  contract: v1.13
  kubernetes: v1.36.2
  flux: v2.9.4

cluster:
  endpoint: {vip: 192.168.1.150}
  cni: flannel
  zoneLabels: true
  extensions: [siderolabs/tailscale]
  patches:
    - apiVersion: v1alpha1
      kind: ExtensionServiceConfig
      name: tailscale
      environment:
        - TS_AUTHKEY=$(secret:patch-tailscale) # an entry in the key store

networks:
  lan:
    cidr: 192.168.1.0/24
    gateway: 192.168.1.1
    dns: [192.168.1.1]
    dhcpRange: 192.168.1.20-192.168.1.149 # Castello assigns no address in this range

providers:
  home:
    type: proxmox
    url: https://192.168.1.10:8006
    credentials: proxmox # name of an entry in the key store
    pool: media
    storage: {disks: local-lvm, images: local}
    bridges: {lan: vmbr0}

groups:
  cp:
    role: controlplane
    count: 1
    hosts: [home/pve]
    addresses: {lan: 192.168.1.151-192.168.1.155}
    cores: 2
    memory: 4GiB
    systemDisk: 32GiB
  gpu:
    role: worker
    count: 1
    hosts: [home/pve]
    addresses: {lan: 192.168.1.161-192.168.1.170}
    cores: 4
    memory: 8GiB
    systemDisk: 40GiB
    dataDisks:
      library: {size: 2TiB, storage: tank, format: none} # for an LVM or ZFS storage driver
    pciDevices: [gpu] # a resource mapping in Proxmox
    extensions: [siderolabs/i915]
    kernelModules: [i915]

gitops:
  workloads: {remote: ssh://git@github.com/you/media, branch: main, path: clusters/media}
