# The castle that tst_everykey deploys before it changes each key.
apiVersion: castello/v1
kind: Castle
metadata:
  name: tazlab
  id: 0b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e
versions:
  talos: v1.13.8
  contract: v1.13
  kubernetes: v1.35.2
  flux: v2.9.4
  longhorn: 1.12.1
cluster:
  endpoint: {vip: 192.168.1.150}
networks:
  lan:
    cidr: 192.168.1.0/24
    gateway: 192.168.1.1
    dns: [192.168.1.1]
providers:
  home:
    type: proxmox
    url: https://192.168.1.10:8006
    credentials: proxmox
    pool: tazlab
    storage: {disks: local-lvm, images: local}
    bridges: {lan: vmbr0}
    hosts: [pve, pve2]
  cloud: {type: aws, region: eu-central-1}
groups:
  controlplane:
    role: controlplane
    count: 1
    hosts: [home/pve]
    addresses: {lan: 192.168.1.151-192.168.1.154}
    vmids: 400-419
    cores: 2
    memory: 4GiB
    systemDisk: 32GiB
  worker:
    role: worker
    count: 2
    hosts: [home/pve]
    addresses: {lan: 192.168.1.155-192.168.1.179}
    vmids: 420-499
    cores: 4
    memory: 8GiB
    systemDisk: 40GiB
    dataDisks: {longhorn: 100GiB}
components:
  longhorn: {replicas: 2}
  metallb: {pool: 192.168.1.240-192.168.1.250}
  traefik: {address: 192.168.1.240}
  certManager: {email: ops@example.org}
  metricsServer: {}
  alerts: {provider: slack}
  monitoring: {host: grafana.example.org}
  gatewayApi: {hosts: [shop.example.org]}
  backups: {target: "s3://castles@garage/tazlab/", endpoint: "https://s3.lan"}
apps:
  blog: {image: "ghcr.io/tazlab/blog:1.4", host: blog.example.org, volumes: {data: {size: 1GiB, mountPath: /data}}}
charts:
  notes: {repository: "https://charts.example.org", version: 1.0.0}
gitops:
  infrastructure: {remote: "ssh://git@github.com/tazlab/ephemeral-castle"}
  workloads: {remote: "ssh://git@github.com/tazlab/tazlab-k8s", path: clusters/tazlab}
