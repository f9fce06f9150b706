# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# Three hosts, of which one can fail. The workers have a second network, and volumes are backed up.
# To try it in the simulated lab:  castello rehearse THIS-FILE
# For real use, copy it with "castello new --from THIS-FILE" and enter your own addresses and names.
apiVersion: castello/v1
kind: Castle
metadata:
  name: homelab

versions:
  talos: v1.13.9
  contract: v1.13
  kubernetes: v1.36.2
  flux: v2.9.4
  longhorn: 1.12.1
  metallb: 0.16.1
  traefik: 41.3.0
  certManager: v1.21.1
  monitoring: 88.5.3
  snapshotController: 5.2.0

cluster:
  endpoint: {vip: 192.168.1.150}
  cni: flannel
  zoneLabels: true

networks:
  lan:
    cidr: 192.168.1.0/24
    gateway: 192.168.1.1
    dns: [192.168.1.1]
    dhcpRange: 192.168.1.20-192.168.1.149 # Castello assigns no address in this range
  storage: # carries traffic only once components.longhorn.network names it
    cidr: 10.20.0.0/24
    vlan: 20

providers:
  home:
    type: proxmox
    url: https://192.168.1.10:8006
    credentials: proxmox # name of an entry in the key store
    pool: homelab
    storage: {disks: local-lvm, images: local}
    bridges: {lan: vmbr0, storage: vmbr0}

groups:
  cp:
    role: controlplane
    count: 3
    hosts: [home/pve1, home/pve2, home/pve3]
    addresses: {lan: 192.168.1.151-192.168.1.155}
    vmids: 400-419
    cores: 2
    memory: 4GiB
    systemDisk: 32GiB
  worker:
    role: worker
    count: 5
    hosts: [home/pve1, home/pve2, home/pve3]
    addresses: {lan: 192.168.1.161-192.168.1.185, storage: 10.20.0.161-10.20.0.185}
    vmids: 420-499
    cores: 4
    memory: 8GiB
    systemDisk: 40GiB
    dataDisks: {longhorn: 200GiB}

components:
  longhorn: {replicas: 3}
  metallb: {pool: 192.168.1.240-192.168.1.250}
  traefik: {address: 192.168.1.240}
  certManager: {issuer: production, email: you@example.org}
  monitoring: {host: grafana.example.org}
  backups: {target: "nfs://nas.example.com:/backups/homelab"}

apps:
  blog:
    image: ghcr.io/you/blog
    host: blog.example.org
    port: 8080
    replicas: 2
    follow: main # Flux runs the newest image of this branch
  wiki:
    image: docker.io/dokuwiki/dokuwiki:2025-05-14b
    host: wiki.example.org
    port: 8080
    replicas: 1
    env: {TZ: Europe/Rome}
    volumes:
      data: {size: 5GiB, mountPath: /storage}

gitops:
  infrastructure: {remote: ssh://git@github.com/you/homelab-infra}
  workloads: {remote: ssh://git@github.com/you/homelab, branch: main, path: clusters/homelab}
