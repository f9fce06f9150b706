apiVersion: v1
kind: Namespace
metadata:
  name: agenda
  annotations:
    kustomize.toolkit.fluxcd.io/prune: disabled
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/source.toolkit.fluxcd.io/ocirepository_v1.json
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata:
  name: agenda
  namespace: agenda
spec:
  interval: 12h
  url: oci://ghcr.io/tazlab/charts/agenda
  ref:
    tag: "2.0.0"
  layerSelector:
    mediaType: application/vnd.cncf.helm.chart.content.v1.tar+gzip
    operation: copy
---
# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/helm.toolkit.fluxcd.io/helmrelease_v2.json
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: agenda
  namespace: agenda
spec:
  interval: 1h
  timeout: 15m
  chartRef:
    kind: OCIRepository
    name: agenda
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
