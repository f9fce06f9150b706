# An application of a person's own, with a volume.
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: shop, name: data}, spec: {resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {namespace: shop, name: shop}
spec:
  template:
    spec:
      containers: [{name: shop, image: shop}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
