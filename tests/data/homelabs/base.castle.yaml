# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
apiVersion: castello/v1
kind: Castle
metadata: {name: shed, id: 5b0e1c7a-3d52-4f0b-9c11-7e6a2d84f3a9}
versions: {talos: v1.13.9, contract: v1.13, kubernetes: v1.36.2, flux: v2.9.4}
cluster:
  endpoint: {vip: 10.5.0.50}
networks:
  lan: {cidr: 10.5.0.0/24, gateway: 10.5.0.1, dns: [10.5.0.1]}
providers:
  home:
    type: proxmox
    url: https://10.5.0.5:8006
    credentials: proxmox
    pool: shed
    storage: {disks: local-lvm, images: local}
    bridges: {lan: vmbr0}
groups:
  cp: {role: controlplane, count: 1, hosts: [home/pve], addresses: {lan: 10.5.0.51-10.5.0.55}, memory: 4GiB, systemDisk: 32GiB}
  worker:
    role: worker
    count: 1
    hosts: [home/pve]
    addresses: {lan: 10.5.0.61-10.5.0.69}
    memory: 8GiB
    systemDisk: 40GiB
gitops:
  workloads: {remote: "ssh://git@git.shed.test/ops/fleet.git"}
