# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: chart-notes
  namespace: flux-system
spec:
  interval: 1h
  retryInterval: 1m
  timeout: 15m
  path: ./infrastructure/tazlab/charts/notes
  prune: true
  wait: true
  sourceRef:
    kind: GitRepository
    name: flux-system
  decryption:
    provider: sops
    secretRef:
      name: sops-age
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: chart-agenda
  namespace: flux-system
spec:
  dependsOn:
    - name: chart-notes
    - name: infra-cert-manager-config
  interval: 1h
  retryInterval: 1m
  timeout: 15m
  path: ./infrastructure/tazlab/charts/agenda
  prune: true
  wait: true
  sourceRef:
    kind: GitRepository
    name: flux-system
  decryption:
    provider: sops
    secretRef:
      name: sops-age
---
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
  decryption:
    provider: sops
    secretRef:
      name: sops-age
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: app-cache
  namespace: flux-system
spec:
  interval: 1h
  retryInterval: 1m
  timeout: 10m
  path: ./apps/tazlab/cache
  prune: true
  wait: true
  sourceRef:
    kind: GitRepository
    name: flux-system
  decryption:
    provider: sops
    secretRef:
      name: sops-age
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: app-wiki
  namespace: flux-system
spec:
  dependsOn:
    - name: infra-longhorn
  interval: 1h
  retryInterval: 1m
  timeout: 10m
  path: ./apps/tazlab/wiki
  prune: true
  wait: true
  sourceRef:
    kind: GitRepository
    name: flux-system
  decryption:
    provider: sops
    secretRef:
      name: sops-age
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/kustomize.toolkit.fluxcd.io/kustomization_v1.json
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: apps
  namespace: flux-system
spec:
  dependsOn:
    - name: infra-longhorn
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
  decryption:
    provider: sops
    secretRef:
      name: sops-age
