clusterName: Cantina Über
talosVersion: ${talosVersion}
kubernetesVersion: "${kubernetesVersion}"
endpoint: https://${NET}.10:6443
controlPlane:
  patches:
    - "@./patches/vip.yaml"
patches:
  - "@./patches/all.yaml"
nodes:
  - hostname: oak
    ipAddress: ${NET}.11
    controlPlane: true
    installDisk: /dev/sda
    networkInterfaces:
      - interface: eth0
        addresses: ["${NET}.11/23"]
        routes: [{network: 0.0.0.0/0, gateway: 10.1.1.1}]
  - hostname: elm
    ipAddress: ${NET}.21
    controlPlane: false
    nameservers: [10.1.1.1]
    disableSearchDomain: true
