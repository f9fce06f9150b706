machine:
  kubelet:
    image: ghcr.io/siderolabs/kubelet:v1.35.2
  install:
    image: ghcr.io/siderolabs/installer:v1.13.4
  env: {LEVEL: general, ALL: "yes"}
cluster:
  clusterName: loft
