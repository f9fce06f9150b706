version: castello/volumes/v1
castle: 0b5c1c7e-6f7a-4f0e-9d65-3a1f2b9c8d7e
volumes:
  - claim: shop/data-1
    volume: pvc-1
    bytes: 1073741824
    backup: backup-1
    time: "2026-12-24T03:00:00Z"
    waiting: true
    persistentVolume: pvc-1
    persistentVolumeSpec:
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
      csi: {driver: driver.longhorn.io, fsType: ext4, volumeHandle: pvc-1}
      hostPath: {path: /}
      persistentVolumeReclaimPolicy: Delete
      storageClassName: longhorn
    volumeSpec: {accessMode: rwo, dataEngine: v1, frontend: blockdev, numberOfReplicas: 3}
    volumeLabels: {recurring-job-group.longhorn.io/default: enabled}
final: "2026-12-24T03:05:00Z"
cluster: 5d1c0a52-7f0e-4c39-8f4e-27a1f3f0c0de
