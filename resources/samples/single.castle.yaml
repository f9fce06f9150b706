# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# One small machine that is the control plane and also runs the applications.
# To try it in the simulated lab:  castello rehearse THIS-FILE
# For real use, copy it with "castello new --from THIS-FILE" and enter your own addresses and names.
apiVersion: castello/v1
kind: Castle
metadata:
  name: single

versions:
  talos: v1.13.9
  contract: v1.13
  kubernetes: v1.36.2
  flux: v2.9.4
  metallb: 0.16.1
  traefik: 41.3.0

cluster:
  endpoint: {address: 192.168.1.151}
  cni: flannel
  zoneLabels: true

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
    pool: single
    storage: {disks: local-lvm, images: local}
    bridges: {lan: vmbr0}

groups:
  cp:
    role: controlplane
    count: 1
    hosts: [home/pve]
    addresses: {lan: 192.168.1.151-192.168.1.155}
    vmids: 400-419
    cores: 2
    memory: 4GiB
    systemDisk: 32GiB

components:
  metallb: {pool: 192.168.1.240-192.168.1.250}
  traefik: {address: 192.168.1.240}

apps:
  hello:
    image: docker.io/nginxinc/nginx-unprivileged:1.28-alpine
    host: hello.example.org
    port: 8080
    replicas: 1

gitops:
  infrastructure: {remote: ssh://git@github.com/you/single-infra}
  workloads: {remote: ssh://git@github.com/you/single, branch: main, path: clusters/single}
