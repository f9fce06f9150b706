clusterName: attic
clusterEndpoint: https://10.2.0.10:6443
talosVersion: 1.13.7
kubernetesVersion: 1.36.1
data:
  gateway: 10.2.0.1
nodes:
  - host: ash
    ip: 10.2.0.11
    role: control-plane
    data: {mtu: 9000, modules: [nbd]}
  - host: fir
    ip: 10.2.0.21
    role: worker
    data: {mtu: 9000, modules: [nbd, dm_crypt]}
