# The machines on one Proxmox VE server or cluster, and their Talos configs.
provider "proxmox" {
  alias     = "@NAME@"
  endpoint  = var.proxmox[@KEY@].url
  api_token = lookup(var.proxmox_tokens, @KEY@, null) # default: PROXMOX_VE_API_TOKEN
}

locals {
  on_@NAME@ = {
    server   = var.proxmox[@KEY@]
    machines = { for name, machine in local.machines : name => machine if machine.server == @KEY@ }
    clones   = var.proxmox[@KEY@].template != null
  }

  # Only the ISO enrolls the keys for Secure Boot.
  installs_on_@NAME@ = {
    for name, machine in local.on_@NAME@.machines :
    name => !local.on_@NAME@.clones && (local.on_@NAME@.server.image == "iso" || machine.group.secure_boot)
  }

  images_on_@NAME@ = {
    for name, machine in local.on_@NAME@.machines : name => {
      key    = "${machine.host}${machine.schematic == local.schematic ? "" : "/${substr(machine.schematic, 0, 12)}"}${machine.signed}"
      host   = machine.host
      ending = "${machine.signed}.${local.installs_on_@NAME@[name] ? "iso" : "qcow2"}"
      stem   = "${var.castle.name}-talos-${var.versions.talos}-${substr(machine.schematic, 0, 12)}"
      folder = "${trimsuffix(var.sources.image_factory, "/")}/image/${lookup(local.served_schematics, machine.schematic, machine.schematic)}/${var.versions.talos}"
    }
  }

  disk_images_on_@NAME@ = {
    for name, image in local.images_on_@NAME@ :
    name => "${local.on_@NAME@.server.storage.images}:import/tofu-${image.stem}${image.ending}"
  }
}

data "proxmox_virtual_environment_vms" "@NAME@_templates" {
  count    = local.on_@NAME@.clones ? 1 : 0
  provider = proxmox.@NAME@

  filter {
    name   = "template"
    values = [true]
  }
}

locals {
  # Host → VMID
  templates_on_@NAME@ = {
    for vm in flatten(data.proxmox_virtual_environment_vms.@NAME@_templates[*].vms) : vm.node_name => vm.vm_id
    if vm.name == local.on_@NAME@.server.template || tostring(vm.vm_id) == local.on_@NAME@.server.template
  }
}

# Earlier exports managed one image per host in this resource. VMs may still use the ISOs, so the files are not deleted.
removed {
  from = proxmox_download_file.@NAME@

  lifecycle {
    destroy = false
  }
}

# A VM needs a disk image only while it is created. The name differs from those of Castello and of earlier exports,
# because the provider does not wait for the deletion when it overwrites a file, and can then fail.
resource "proxmox_download_file" "@NAME@_disk" {
  provider = proxmox.@NAME@
  for_each = {
    for name, image in local.images_on_@NAME@ : image.key => image...
    if !local.on_@NAME@.clones && !local.installs_on_@NAME@[name] && !contains(local.left_to_castello, name)
  }

  node_name           = each.value[0].host
  datastore_id        = local.on_@NAME@.server.storage.images
  content_type        = "import"
  file_name           = "tofu-${each.value[0].stem}${each.value[0].ending}"
  url                 = "${each.value[0].folder}/nocloud-amd64${each.value[0].ending}"
  overwrite           = false # the file name identifies the content
  overwrite_unmanaged = true  # replaces a file that an earlier state managed
}

# A VM does not start without the ISO in its drive, so each machine keeps its own ISO for as long as the machine exists.
resource "proxmox_download_file" "@NAME@_iso" {
  provider = proxmox.@NAME@
  for_each = {
    for name, image in local.images_on_@NAME@ : name => image
    if local.installs_on_@NAME@[name] && !contains(local.left_to_castello, name)
  }

  node_name           = each.value.host
  datastore_id        = local.on_@NAME@.server.storage.images
  content_type        = "iso"
  file_name           = "${each.key}-${each.value.stem}${each.value.ending}"
  url                 = "${each.value.folder}/nocloud-amd64${each.value.ending}"
  overwrite           = false
  overwrite_unmanaged = true

  lifecycle {
    ignore_changes = [datastore_id, file_name, url]
  }
}

resource "proxmox_virtual_environment_vm" "@NAME@" {
  provider = proxmox.@NAME@
  for_each = local.on_@NAME@.machines

  name      = each.key
  node_name = each.value.host
  vm_id     = each.value.vmid
  pool_id   = local.on_@NAME@.server.pool

  # Castello recognizes its machines by the UUID, the tag and the last line of the description.
  # A config digest of zeros tells Castello that the machine is in use with an unknown Talos config.
  tags = ["castello-${substr(var.castle.id, 0, 8)}", each.value.group.role]
  description = join("\n", [
    "${each.key} of the castle ${var.castle.name}, made by OpenTofu. The next line says whose it is: leave both as they are.",
    jsonencode({ castello = {
      castle      = var.castle.id
      name        = var.castle.name
      machine     = each.value.uuid
      machineName = each.key
      config      = format("%064d", 0)
    } }),
  ])

  machine       = local.on_@NAME@.clones ? null : "q35"
  bios          = local.on_@NAME@.clones ? null : "ovmf"
  scsi_hardware = local.on_@NAME@.clones ? null : "virtio-scsi-pci"
  boot_order    = local.installs_on_@NAME@[each.key] ? ["scsi0", "ide0"] : ["scsi0"]
  on_boot       = true

  dynamic "clone" {
    for_each = data.proxmox_virtual_environment_vms.@NAME@_templates

    content {
      full         = !local.on_@NAME@.server.linked_clone
      datastore_id = local.on_@NAME@.server.linked_clone ? null : each.value.storage
      vm_id        = local.templates_on_@NAME@[each.value.host]
    }
  }

  dynamic "cdrom" {
    for_each = local.installs_on_@NAME@[each.key] ? ["ide0"] : []

    content {
      interface = cdrom.value
      file_id   = try(proxmox_download_file.@NAME@_iso[each.key].id, "none")
    }
  }

  agent {
    enabled = true

    wait_for_ip {
      disabled = true # this project assigns the address
    }
  }

  cpu {
    cores = each.value.cores
    type  = trimprefix(split(",", each.value.cpu_type)[0], "cputype=")
    flags = try(split(";", regex("flags=([^,]+)", each.value.cpu_type)[0]), null)
  }

  memory {
    dedicated = each.value.memory
  }

  operating_system {
    type = "l26"
  }

  smbios {
    uuid = each.value.uuid
  }

  dynamic "efi_disk" {
    for_each = local.on_@NAME@.clones ? [] : ["4m"]

    content {
      datastore_id = each.value.storage
      type         = efi_disk.value
    }
  }

  disk {
    interface    = "scsi0"
    datastore_id = each.value.storage
    import_from  = local.on_@NAME@.clones || local.installs_on_@NAME@[each.key] ? null : local.disk_images_on_@NAME@[each.key]
    size         = max(ceil(each.value.system_disk / 1024), lookup(each.value.least_sizes, "scsi0", 0))
    discard      = "on"
    ssd          = true
  }

  dynamic "disk" {
    for_each = { for disk in each.value.data_disks : "scsi${disk.slot}" => disk }

    content {
      interface    = disk.key
      datastore_id = coalesce(disk.value.storage, each.value.storage)
      size         = max(ceil(disk.value.size / 1024), lookup(each.value.least_sizes, disk.key, 0))
      discard      = "on"
      ssd          = true
    }
  }

  dynamic "tpm_state" {
    for_each = each.value.group.secure_boot ? ["v2.0"] : []

    content {
      datastore_id = each.value.storage
      version      = tpm_state.value
    }
  }

  dynamic "hostpci" {
    for_each = each.value.pci_devices

    content {
      device  = "hostpci${hostpci.key}"
      mapping = hostpci.value
      pcie    = !local.on_@NAME@.clones
      rombar  = true
    }
  }

  dynamic "usb" {
    for_each = each.value.usb_devices

    content {
      mapping = usb.value
    }
  }

  dynamic "network_device" {
    for_each = each.value.cards

    content {
      bridge      = local.on_@NAME@.server.bridges[network_device.value.key]
      mac_address = upper(network_device.value.mac)
      vlan_id     = network_device.value.network.vlan
    }
  }

  # The address at which Talos is reachable before it has a machine config.
  initialization {
    datastore_id = each.value.storage
    type         = "nocloud"

    dynamic "dns" {
      for_each = length(local.nameservers[each.key]) > 0 ? [local.nameservers[each.key]] : []

      content {
        servers = dns.value
      }
    }

    ip_config {
      dynamic "ipv4" {
        for_each = strcontains(each.value.cards[0].address, ":") ? [] : [each.value.cards[0]]

        content {
          address = "${ipv4.value.address}/${ipv4.value.prefix}"
          gateway = ipv4.value.network.gateway
        }
      }

      dynamic "ipv6" {
        for_each = strcontains(each.value.cards[0].address, ":") ? [each.value.cards[0]] : []

        content {
          address = "${ipv6.value.address}/${ipv6.value.prefix}"
          gateway = ipv6.value.network.gateway
        }
      }
    }
  }

  serial_device {}

  vga {
    type = "serial0"
  }

  depends_on = [proxmox_download_file.@NAME@_disk]

  lifecycle {
    prevent_destroy = @PROTECTED@

    # Ignored: Castello's notes in the description, the VM's permanent ID, settings that only the first boot uses,
    # and attributes that an import cannot read.
    ignore_changes = [description, smbios, disk[0].import_from, cdrom, boot_order, agent, clone@OF_TEMPLATE@]

    precondition {
      condition     = !local.on_@NAME@.clones || can(local.templates_on_@NAME@[each.value.host])
      error_message = "${each.value.host} does not have the configured template, or the API token lacks the privileges VM.Audit and VM.Clone on the template."
    }

    postcondition {
      condition     = try(timecmp(regex("\"until\":\"([^\"]+)\"", self.description)[0], plantimestamp()) < 0, true)
      error_message = "Castello is changing this cluster, in a run started by ${try(regex("\"who\":\"([^\"]+)\"", self.description)[0], "somebody")}. Plan again when that run has finished."
    }
  }
}

# In OpenTofu 1.11, creating a VM that was deleted elsewhere triggers no replacement. Replacing this resource does.
resource "terraform_data" "@NAME@_vm" {
  for_each = { for name, vm in proxmox_virtual_environment_vm.@NAME@ : name => vm if !contains(local.left_to_castello, name) }

  triggers_replace = each.value.id
}

resource "talos_machine_configuration_apply" "@NAME@" {
  for_each = { for name, machine in local.on_@NAME@.machines : name => machine if !contains(local.left_to_castello, name) }

  node                           = each.value.cards[0].address
  client_configuration_wo        = ephemeral.talos_client_configuration.admin.client_configuration
  machine_configuration_input_wo = ephemeral.talos_machine_configuration.machine[each.key].machine_configuration

  lifecycle {
    # A new VM has no config.
    replace_triggered_by = [proxmox_virtual_environment_vm.@NAME@[each.key].id, terraform_data.@NAME@_vm[each.key]]
  }
}

output "made_on_@NAME@" {
  description = "The tool that created each machine on this server: OpenTofu or Castello."
  value = {
    for name, vm in proxmox_virtual_environment_vm.@NAME@ :
    name => strcontains(vm.description, ", made by OpenTofu.") ? "OpenTofu" : "Castello"
  }
}
