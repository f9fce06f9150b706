# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# A home lab: one Proxmox host, three control planes, three workers, Longhorn, Flux.
# To try it in the simulated lab:  castello rehearse THIS-FILE
# For real use, it needs an id ("castello new" creates one) and your own name, addresses, hosts and storages.
apiVersion: castello/v1
kind: Castle
metadata:
  name: tazlab

versions: # pinned: a redeploy uses these versions even after you update Castello
  talos: v1.13.9
  contract: v1.13
  kubernetes: v1.36.2
  flux: v2.9.4
  longhorn: 1.12.1

cluster:
  endpoint: {vip: 192.168.1.150}
  zoneLabels: true
  cni: flannel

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
    pool: tazlab
    storage: {disks: local-lvm, images: local}
    bridges: {lan: vmbr0}

groups: # machines with the same settings, like count in Terraform
  controlplane:
    role: controlplane
    count: 3
    hosts: [home/pve]
    addresses: {lan: 192.168.1.151-192.168.1.154}
    vmids: 400-419
    cores: 2
    memory: 4GiB
    systemDisk: 32GiB
  worker:
    role: worker
    count: 3
    hosts: [home/pve]
    addresses: {lan: 192.168.1.155-192.168.1.179}
    vmids: 420-499
    cores: 4
    memory: 8GiB
    systemDisk: 40GiB
    dataDisks: {longhorn: 100GiB}

components:
  longhorn: {replicas: 3}

gitops:
  infrastructure: {remote: ssh://git@github.com/tazlab/ephemeral-castle}
  workloads: {remote: ssh://git@github.com/tazlab/tazlab-k8s, branch: main, path: clusters/tazlab}

secrets:
  bundle: talos/secrets.sops.yaml
