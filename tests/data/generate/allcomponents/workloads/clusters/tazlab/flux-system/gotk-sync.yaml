apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: flux-system
  namespace: flux-system
spec:
  interval: 1m
  url: ssh://git@github.com/tazlab/tazlab-k8s
  ref:
    branch: main
  secretRef:
    name: flux-system
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: flux-system
  namespace: flux-system
spec:
  interval: 10m
  retryInterval: 1m
  timeout: 5m
  path: ./clusters/tazlab
  patches:
    - target:
        kind: (CustomResourceDefinition|Namespace|PersistentVolumeClaim)
      patch: |
        apiVersion: v1
        kind: Any
        metadata:
          name: all
          annotations:
            kustomize.toolkit.fluxcd.io/prune: disabled
  prune: true
  sourceRef:
    kind: GitRepository
    name: flux-system
  decryption:
    provider: sops
    secretRef:
      name: sops-age
