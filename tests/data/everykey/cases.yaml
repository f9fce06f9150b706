# What a plan makes of a change to each key of deployed.castle.yaml.
#   to        the new value
#   gives     step, note (running machines keep the old value), refusal (by the plan) or invalid (by validation)
#   noEffect  instead of "gives": why the key cannot affect a running cluster
#   with      further edits that keep the castle valid; null removes a key
#   variant   the variant of the castle that is deployed
variants:
  aws: {}
  cilium:
    cluster.cni: cilium
    versions.cilium: 1.20.1
    components.certManager.challenge: cloudflare
    components.certManager.dnsCredentials: dns
  ipv6:
    cluster.dualStack: true
    networks.lan.ipv6: "fd00:1::/64"
  office:
    versions.talos: v1.13.9
    cluster.proxy: "http://proxy.lan:3128"
    groups.worker.dataDisks.osd: {size: 200GiB, format: none}
    secrets.cluster: age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m
keys:
  apiVersion: {to: castello/v2, gives: invalid}
  kind: {to: Fort, gives: invalid}
  metadata.name: {to: other, gives: refusal}
  metadata.id: {to: 11111111-2222-4333-8444-555555555555, gives: refusal}
  metadata.protected: {to: true, noEffect: read by each run}
  metadata.lifetime: {to: 7d, noEffect: read by destroy --expired}
  versions.talos: {to: v1.13.9, gives: step}
  versions.contract: {to: v1.12, gives: step}
  versions.kubernetes: {to: v1.36.2, gives: step}
  versions.flux: {to: v2.9.5, gives: step}
  versions.longhorn: {to: 1.12.2, gives: step}
  versions.cilium: {to: 1.20.2, gives: step, variant: cilium}
  versions.metallb: {to: 0.16.2, gives: step}
  versions.traefik: {to: 41.3.1, gives: step}
  versions.certManager: {to: v1.21.2, gives: step}
  versions.metricsServer: {to: 3.13.2, gives: step}
  versions.monitoring: {to: 88.5.4, gives: step}
  versions.gatewayApi: {to: v1.5.2, gives: step}
  versions.snapshotController: {to: 5.2.1, gives: step}
  cluster.endpoint.vip: {to: 192.168.1.230, gives: step}
  cluster.endpoint.address: {to: 192.168.1.151, gives: step, with: {cluster.endpoint.vip: null}}
  cluster.endpoint.dns: {to: k8s.example.org, gives: step, with: {cluster.endpoint.vip: null}}
  cluster.endpoint.loadBalancer: {to: 192.168.1.2, gives: step, with: {cluster.endpoint.vip: null}}
  cluster.cni: {to: none, gives: refusal}
  cluster.podSubnet: {to: 10.245.0.0/16, gives: refusal}
  cluster.serviceSubnet: {to: 10.112.0.0/12, gives: refusal}
  cluster.dualStack: {to: false, gives: refusal, variant: ipv6}
  cluster.podSubnetIpv6: {to: "fd00:10:245::/56", gives: refusal, variant: ipv6}
  cluster.serviceSubnetIpv6: {to: "fd00:10:97::/112", gives: refusal, variant: ipv6}
  cluster.dnsDomain: {to: castle.local, gives: step}
  cluster.kubeProxy: {to: false, gives: invalid}
  cluster.workloadsOnControlPlanes: {to: true, gives: step}
  cluster.sysctls: {to: {vm.swappiness: 1}, gives: step}
  cluster.kernelModules: {to: [dummy], gives: step}
  cluster.registryMirrors: {to: {docker.io: "https://mirror.lan"}, gives: step}
  cluster.diskEncryption: {to: nodeID, gives: refusal}
  cluster.etcdSnapshotInterval: {to: 6h, noEffect: read by the upkeep}
  cluster.patches: {to: [{machine: {env: {A: b}}}], gives: step}
  networks.lan.cidr: {to: 192.168.0.0/23, gives: step}
  networks.lan.gateway: {to: 192.168.1.2, gives: step}
  networks.lan.ipv6: {to: "fd00:1::/64", gives: step}
  networks.lan.ipv6Gateway: {to: "fd00:1::1", gives: step, variant: ipv6}
  networks.lan.dns: {to: [9.9.9.9], gives: step}
  networks.lan.ntp: {to: [ntp.lan], gives: step}
  networks.lan.dhcpRange: {to: 192.168.1.20-192.168.1.99, noEffect: only validation reads it}
  networks.lan.vlan: {to: 30, gives: note}
  networks.lan.mtu: {to: 9000, gives: step}
  providers.home.type: {to: aws, gives: invalid}
  providers.home.url: {to: "https://192.168.1.11:8006", noEffect: how this computer logs in}
  providers.home.fingerprint: {to: "AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB:AB", noEffect: how this computer logs in}
  providers.home.authority: {to: MIIBNDCB56ADAgECAhRtQ4SWLed04DkhIByBps4koeG5fjAFBgMrZXAwDzENMAsGA1UEAwwEdGVzdDAgFw0yNjEyMjgwNDIxMTVaGA8yMTI2MTIwNDA0MjExNVowDzENMAsGA1UEAwwEdGVzdDAqMAUGAytlcAMhACs3eMPGtYYCG7sGb3gnoHRhu8PR+yvRYO+83YSSZMdho1MwUTAdBgNVHQ4EFgQUEfVMhxaU51BUhxVn9qiafaM2SqAwHwYDVR0jBBgwFoAUEfVMhxaU51BUhxVn9qiafaM2SqAwDwYDVR0TAQH/BAUwAwEB/zAFBgMrZXADQQA3lwe5jsItt1SkO/lS8ii5sR9TNF3tRX6LTZxi6UfjZRgiJ67Rle1DEhbn53T/pbcu2qPTZALZZlnog4RwPpEI, noEffect: how this computer logs in}
  providers.home.credentials: {to: other, noEffect: how this computer logs in}
  providers.home.pool: {to: other, gives: note}
  providers.home.storage.disks: {to: other, gives: note}
  providers.home.storage.images: {to: local-lvm, noEffect: how new VMs get their disk}
  providers.home.bridges: {to: {lan: vmbr1}, gives: note}
  providers.home.hosts: {to: [pve], noEffect: hosts without machines}
  providers.home.template: {to: talos, noEffect: how new VMs get their disk}
  providers.home.linkedClone: {to: false, noEffect: how new VMs get their disk, with: {providers.home.template: talos}}
  providers.home.image: {to: iso, noEffect: how new VMs get their disk}
  providers.home.imageTransfer: {to: upload, noEffect: how new VMs get their disk}
  providers.cloud.region: {to: eu-west-1, gives: refusal, variant: aws}
  providers.cloud.credentials: {to: other, noEffect: how this computer logs in, variant: aws}
  providers.cloud.zones: {to: [b], gives: refusal, variant: aws}
  providers.cloud.architecture: {to: arm64, gives: refusal, variant: aws}
  providers.cloud.access: {to: [203.0.113.0/24], gives: step, variant: aws}
  providers.cloud.webAccess: {to: [203.0.113.0/24], gives: step, variant: aws}
  providers.cloud.elasticIps: {to: [203.0.113.10], gives: note, variant: aws}
  groups.worker.id: {to: other, gives: step}
  groups.worker.role: {to: controlplane, gives: refusal}
  groups.worker.count: {to: 3, gives: step}
  groups.worker.hosts: {to: [home/pve2], gives: note}
  groups.worker.addresses: {to: {lan: 192.168.1.180-192.168.1.199}, gives: step}
  groups.worker.vmids: {to: 500-599, gives: note}
  groups.worker.cores: {to: 6, gives: step}
  groups.worker.cpuType: {to: host, gives: step}
  groups.worker.memory: {to: 10GiB, gives: step}
  groups.worker.instanceType: {to: t3.2xlarge, gives: step, variant: aws}
  groups.worker.systemDisk: {to: 50GiB, gives: step}
  cluster.extensions: {to: [siderolabs/zfs], gives: step, variant: office}
  cluster.kernelArgs: {to: [iommu=pt], gives: step, variant: office}
  cluster.zoneLabels: {to: true, gives: step}
  cluster.proxy: {to: "http://proxy.lan:3128", gives: step}
  cluster.noProxy: {to: [.example.org], gives: step, variant: office}
  groups.worker.extensions: {to: [siderolabs/zfs], gives: step, variant: office}
  groups.worker.kernelArgs: {to: [iommu=pt], gives: step, variant: office}
  groups.worker.kernelModules: {to: [nvme_tcp], gives: step}
  groups.worker.secureBoot: {to: true, gives: refusal}
  groups.worker.storage: {to: tank, gives: note}
  groups.worker.pciDevices: {to: [gpu], gives: step}
  groups.worker.usbDevices: {to: [zigbee], gives: step}
  groups.worker.machines.worker-2.pciDevices: {to: [gpu], gives: step}
  groups.worker.machines.worker-2.usbDevices: {to: [zigbee], gives: step}
  groups.worker.dataDisks.osd.size: {to: 300GiB, gives: step, variant: office}
  groups.worker.dataDisks.osd.storage: {to: tank, gives: note, variant: office}
  groups.worker.dataDisks.osd.format: {to: xfs, gives: step, variant: office}
  groups.worker.dataDisks: {to: {longhorn: 50GiB}, gives: note}
  groups.worker.labels: {to: {zone: cellar}, gives: step}
  groups.worker.taints: {to: {gpu: "yes:PreferNoSchedule"}, gives: step}
  groups.worker.machines.worker-2.absent: {to: true, gives: step, with: {components.longhorn.replicas: 1}}
  groups.worker.machines.worker-2.hostname: {to: elm, gives: note}
  groups.worker.machines.worker-2.host: {to: home/pve2, gives: note}
  groups.worker.machines.worker-2.cores: {to: 6, gives: step}
  groups.worker.machines.worker-2.memory: {to: 10GiB, gives: step}
  groups.worker.machines.worker-2.systemDisk: {to: 50GiB, gives: step}
  groups.worker.machines.worker-2.patches: {to: [{machine: {env: {A: b}}}], gives: step}
  groups.worker.patches: {to: [{machine: {env: {A: b}}}], gives: step}
  components.longhorn.replicas: {to: 1, gives: step}
  components.metallb.pool: {to: 192.168.1.240-192.168.1.245, gives: step}
  components.traefik.address: {to: 192.168.1.241, gives: step}
  components.longhorn.network: {to: lan, gives: step}
  components.traefik.tunnel: {to: true, gives: step}
  components.traefik.dashboard: {to: true, gives: step}
  components.certManager.issuer: {to: production, gives: step}
  components.certManager.email: {to: root@example.org, gives: step}
  components.certManager.challenge: {to: digitalocean, gives: step, variant: cilium}
  components.certManager.dnsCredentials: {to: other, gives: step, variant: cilium}
  components.metricsServer.replicas: {to: 2, gives: step}
  components.alerts.provider: {to: discord, gives: step}
  components.alerts.credentials: {to: alerts-other, gives: step}
  components.monitoring.host: {to: graphs.example.org, gives: step}
  components.monitoring.retentionDays: {to: 14, gives: step}
  components.monitoring.storage: {to: 20GiB, gives: step}
  components.gatewayApi.hosts: {to: [store.example.org], gives: step}
  components.backups.target: {to: "s3://castles@garage/other/", gives: step}
  components.backups.endpoint: {to: "https://s3.example.org", gives: step}
  components.backups.credentials: {to: backups-other, gives: step}
  components.backups.schedule: {to: "0 4 * * *", gives: step}
  components.backups.retain: {to: 3, gives: step}
  components.backups.snapshotController: {to: false, gives: step}
  apps.blog.image: {to: "ghcr.io/tazlab/blog:1.5", gives: step}
  apps.blog.host: {to: www.example.org, gives: step}
  apps.blog.port: {to: 80, gives: step}
  apps.blog.replicas: {to: 2, gives: step, with: {apps.blog.volumes: null}}
  apps.blog.follow: {to: main, gives: step}
  apps.blog.credentials: {to: registry-blog, gives: step, with: {secrets.cluster: age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m}}
  apps.blog.healthPath: {to: /healthz, gives: step}
  apps.blog.env: {to: {TZ: Europe/Rome}, gives: step}
  apps.blog.secrets: {to: {PASSWORD: env-blog}, gives: step, with: {secrets.cluster: age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m}}
  apps.blog.volumes.data.size: {to: 2GiB, gives: step}
  apps.blog.volumes.data.mountPath: {to: /srv, gives: step}
  apps.blog.volumes.data.accessMode: {to: ReadWriteMany, gives: step}
  apps.blog.resources.cpu: {to: 100m, gives: step}
  apps.blog.resources.memory: {to: 64MiB, gives: step}
  apps.blog.resources.memoryLimit: {to: 1GiB, gives: step}
  charts.notes.repository: {to: "https://charts.example.com", gives: step}
  charts.notes.version: {to: 1.0.1, gives: step}
  charts.notes.credentials: {to: registry-notes, gives: step, variant: office}
  charts.notes.chart: {to: memos, gives: step}
  charts.notes.namespace: {to: office, gives: step}
  charts.notes.privileged: {to: true, gives: step}
  charts.notes.after: {to: [certManager], gives: step}
  charts.notes.values: {to: {title: Notes}, gives: step}
  gitops.infrastructure.remote: {to: "ssh://git@github.com/tazlab/other", noEffect: where the castle's own files are committed}
  gitops.infrastructure.branch: {to: other, noEffect: where the castle's own files are committed}
  gitops.infrastructure.path: {to: other, noEffect: the files stay beside the castle file}
  gitops.infrastructure.credentials: {to: other, noEffect: how this computer logs in}
  gitops.infrastructure.tofu: {to: true, gives: step}
  gitops.workloads.remote: {to: "ssh://git@github.com/tazlab/other", gives: step}
  gitops.workloads.branch: {to: other, gives: step}
  gitops.workloads.path: {to: clusters/other, gives: step}
  gitops.workloads.credentials: {to: other, noEffect: how this computer logs in}
  secrets.bundle: {to: talos/other.sops.yaml, gives: refusal}
  secrets.operators: {to: [age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m], gives: step}
  secrets.cluster: {to: age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m, gives: step}
  sources.offline: {to: true, gives: step}
  sources.imageFactory: {to: "https://factory.lan", gives: step}
  sources.fluxReleases: {to: "https://files.lan/flux", noEffect: where this computer downloads a release}
  sources.charts: {to: {longhorn: "https://charts.lan"}, gives: step}
  sources.authorities: {to: {"s3.lan": MIIBNDCB56ADAgECAhRtQ4SWLed04DkhIByBps4koeG5fjAFBgMrZXAwDzENMAsGA1UEAwwEdGVzdDAgFw0yNjEyMjgwNDIxMTVaGA8yMTI2MTIwNDA0MjExNVowDzENMAsGA1UEAwwEdGVzdDAqMAUGAytlcAMhACs3eMPGtYYCG7sGb3gnoHRhu8PR+yvRYO+83YSSZMdho1MwUTAdBgNVHQ4EFgQUEfVMhxaU51BUhxVn9qiafaM2SqAwHwYDVR0jBBgwFoAUEfVMhxaU51BUhxVn9qiafaM2SqAwDwYDVR0TAQH/BAUwAwEB/zAFBgMrZXADQQA3lwe5jsItt1SkO/lS8ii5sR9TNF3tRX6LTZxi6UfjZRgiJ67Rle1DEhbn53T/pbcu2qPTZALZZlnog4RwPpEI}, gives: step}
  sources.credentials: {to: {ghcr.io: registry}, gives: step}
