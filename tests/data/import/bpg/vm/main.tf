variable "name" {}
variable "node" {}
variable "network" {}

locals {
  address = cidrhost(var.network, var.node.number)
}

resource "proxmox_virtual_environment_vm" "this" {
  name      = var.name
  node_name = var.node.host
  vm_id     = 700 + var.node.number
  cpu {
    cores   = 2
    sockets = 2
    type    = "host"
  }
  memory { dedicated = 6 * 1024 }
  dynamic "disk" {
    for_each = var.node.disks
    content {
      interface    = "scsi${disk.key}"
      datastore_id = "tank"
      size         = disk.value
    }
  }
  disk {
    interface    = "virtio0"
    datastore_id = "tank"
    file_id      = "isos:iso/talos.img"
    size         = 50
  }
  network_device {
    bridge  = "vmbr4"
    vlan_id = 40
  }
  hostpci { device = "hostpci0" }
  initialization {
    ip_config {
      ipv4 {
        address = "${local.address}/${split("/", var.network)[1]}"
        gateway = cidrhost(var.network, 1)
      }
    }
  }
}

output "address" { value = local.address }
