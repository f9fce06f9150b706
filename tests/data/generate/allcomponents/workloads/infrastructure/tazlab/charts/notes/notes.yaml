apiVersion: v1
kind: Namespace
metadata:
  name: notes
  annotations:
    kustomize.toolkit.fluxcd.io/prune: disabled
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/source.toolkit.fluxcd.io/helmrepository_v1.json
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata:
  name: notes
  namespace: notes
spec:
  interval: 1h
  url: https://charts.example.org
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/helm.toolkit.fluxcd.io/helmrelease_v2.json
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: notes
  namespace: notes
spec:
  interval: 1h
  timeout: 15m
  chart:
    spec:
      chart: notes
      version: "1.0.0"
      sourceRef:
        kind: HelmRepository
        name: notes
  install:
    crds: CreateReplace
    strategy:
      name: RetryOnFailure
      retryInterval: 2m
  upgrade:
    crds: CreateReplace
    strategy:
      name: RetryOnFailure
      retryInterval: 2m
  waitStrategy:
    name: legacy
  driftDetection:
    mode: warn
  postRenderers:
    - kustomize:
        patches:
          - target:
              kind: (CustomResourceDefinition|Namespace|PersistentVolumeClaim)
            patch: |
              apiVersion: v1
              kind: Any
              metadata:
                name: all
                annotations:
                  helm.sh/resource-policy: keep
  values:
    title: "no"
