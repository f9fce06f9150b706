# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: app-blog
  namespace: flux-system
spec:
  dependsOn:
    - name: infra-traefik
    - name: infra-cert-manager
  interval: 1h
  retryInterval: 1m
  timeout: 10m
  path: ./apps/tazlab/blog
  prune: true
  wait: true
  sourceRef:
    kind: GitRepository
    name: flux-system
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: updates
  namespace: flux-system
spec:
  interval: 1h
  retryInterval: 1m
  timeout: 5m
  path: ./infrastructure/tazlab/updates
  prune: true
  sourceRef:
    kind: GitRepository
    name: flux-system
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: apps
  namespace: flux-system
spec:
  dependsOn:
    - name: infra-traefik
  interval: 1h
  retryInterval: 1m
  timeout: 10m
  path: ./apps/tazlab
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
  wait: true
  sourceRef:
    kind: GitRepository
    name: flux-system
