# Data disks are mounted at /var/mnt/NAME. Talos selects each disk by its size, and by its slot if two disks have the same size.
locals {
  disk_link = "/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_drive-scsi%d"

  encryption = var.cluster.disk_encryption == null ? null : {
    provider = "luks2"
    keys = [{
      slot   = 0
      nodeID = var.cluster.disk_encryption == "nodeID" ? {} : null
      tpm    = var.cluster.disk_encryption == "tpm" ? { checkSecurebootStatusOnEnroll = true } : null
      kms    = contains(["nodeID", "tpm"], var.cluster.disk_encryption) ? null : { endpoint = var.cluster.disk_encryption }
    }]
  }

  # The generated HostnameConfig is deleted, because it would come before these documents. talos-network.tf adds its own.
  encryption_patches = flatten([
    local.minor < 12 ? "" : yamlencode({ apiVersion = "v1alpha1", kind = "HostnameConfig", "$patch" = "delete" }),
    local.encryption == null ? [] : local.minor < 11 ? [
      yamlencode({ machine = { systemDiskEncryption = { state = local.encryption, ephemeral = local.encryption } } })
      ] : [
      for name in ["STATE", "EPHEMERAL"] :
      yamlencode({ apiVersion = "v1alpha1", kind = "VolumeConfig", name = name, encryption = local.encryption })
    ],
  ])

  volume_patches = {
    for name, machine in local.machines : name => concat(
      [
        for disk in machine.data_disks : local.minor < 10 ? yamlencode({ machine = { disks = [{
          device     = format(local.disk_link, disk.slot)
          partitions = [{ mountpoint = "/var/mnt/${disk.name}" }]
          }] } }) : yamlencode({
          apiVersion = "v1alpha1"
          kind       = "UserVolumeConfig"
          name       = disk.name
          provisioning = {
            diskSelector = { match = join(" && ", compact([
              "!system_disk && disk.size >= ${disk.size}u * MiB && disk.size < ${disk.size + 1024}u * MiB",
              length([for other in machine.data_disks : 1 if abs(other.size - disk.size) < 1024]) > 1 ? "\"${format(local.disk_link, disk.slot)}\" in disk.symlinks" : "",
            ])) }
            minSize = disk.size < 2048 ? "512MiB" : "1GiB"
            grow    = true
          }
          filesystem = { type = "xfs" }
          encryption = local.encryption
        }) if !disk.raw
      ],
      [
        local.minor < 12 || !machine.group.longhorn || contains(keys(machine.group.data_disks), "longhorn") ? "" :
        yamlencode({ apiVersion = "v1alpha1", kind = "UserVolumeConfig", name = "longhorn", volumeType = "directory" })
      ],
    )
  }
}
