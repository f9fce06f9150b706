# The list of machines, computed from the groups. UUIDs and MAC addresses are derived as in Castello,
# so that both tools identify the same machines.
locals {
  mebibytes = {
    for size in toset(compact(flatten([
      for group in var.groups : [
        group.memory, group.system_disk, values(group.data_disks),
        [for own in group.machines : [own.memory, own.system_disk]],
      ]
    ]))) : size => tonumber(regex("^[0-9]+", size)) * { MiB = 1, GiB = 1024, TiB = 1048576 }[regex("[MGT]iB$", size)]
  }

  # The first and the last address of every range, as numbers.
  numbers = {
    for address in toset(flatten([for group in var.groups : [for ranges in group.addresses : regexall("[^-, ]+", ranges)]])) :
    address => !strcontains(address, ":") ? sum([for i, octet in split(".", address) : octet * pow(256, 3 - i)]) : parseint(join("", [
      for part in compact(split(":", replace(address, "::", ":${join(":", [for i in range(8 - length(compact(split(":", address)))) : "0"])}:"))) :
      substr("000${part}", -4, 4)
    ]), 16)
  }

  # The addresses of each group's machines in each network, as numbers.
  group_numbers = {
    for key, group in var.groups : key => {
      for network, ranges in group.addresses : network => flatten([
        for ends in [for part in split(",", ranges) : regexall("[^- ]+", part)] : [
          for i in range(min(group.count, local.numbers[reverse(ends)[0]] - local.numbers[ends[0]] + 1)) : local.numbers[ends[0]] + i
        ]
      ])
    }
  }

  places = merge([
    for key, group in var.groups : {
      for n in range(1, group.count + 1) : "${key}-${n}" => {
        n     = n
        key   = key
        group = group
        own   = lookup(group.machines, "${key}-${n}", null)
        found = lookup(var.found, "${key}-${n}", null)
        uuid  = uuidv5(var.castle.id, "${coalesce(group.id, key)}/${n}")
        addresses = {
          for network, ranges in group.addresses :
          network => cidrhost(strcontains(ranges, ":") ? "::/0" : "0.0.0.0/0", element(local.group_numbers[key][network], n - 1))
        }
      } if !try(group.machines["${key}-${n}"].absent, false)
    }
  ]...)

  hosts = {
    for key, it in local.places :
    key => split("/", coalesce(try(it.found.host, null), try(it.own.host, null), element(it.group.hosts, it.n - 1)))
  }

  machines = {
    for key, it in local.places : coalesce(try(it.found.hostname, null), try(it.own.hostname, null), key) => {
      group       = it.group
      uuid        = it.uuid
      server      = local.hosts[key][0]
      host        = local.hosts[key][1]
      vmid        = try(coalesce(it.found.vmid), split("-", it.group.vmids)[0] + it.n - 1, null)
      cores       = coalesce(try(it.own.cores, null), it.group.cores)
      cpu_type    = coalesce(try(it.found.cpu_type, null), it.group.cpu_type)
      memory      = local.mebibytes[coalesce(try(it.own.memory, null), it.group.memory)]
      system_disk = local.mebibytes[coalesce(try(it.own.system_disk, null), it.group.system_disk)]
      storage     = coalesce(it.group.storage, var.proxmox[local.hosts[key][0]].storage.disks)
      pci_devices = try(coalesce(it.own.pci_devices), it.group.pci_devices)
      usb_devices = try(coalesce(it.own.usb_devices), it.group.usb_devices)
      schematic   = lookup(local.group_schematics, it.key, local.schematic)
      signed      = it.group.secure_boot ? "-secureboot" : ""
      least_sizes = try(it.found.disk_sizes, {})
      patches     = concat(var.cluster.patches, it.group.patches, try(it.own.patches, []))

      data_disks = [
        for name, size in it.group.data_disks : {
          name    = name
          size    = local.mebibytes[size]
          slot    = try(it.found.disk_slots[name], it.group.disk_slots[name])
          storage = try(it.group.disk_options[name].storage, null)
          raw     = try(it.group.disk_options[name].format == "none", false)
        }
      ]

      # The first network interface carries the cluster's traffic.
      cards = flatten([
        for first in [true, false] : [
          for network, address in it.addresses : {
            key     = network
            network = var.networks[network]
            address = address
            prefix  = split("/", var.networks[network].cidr)[1]
            mac = join(":", [
              for i, byte in regexall("..", substr(sha256("${it.uuid}/net${lookup(it.group.cards, network, 0)}"), 0, 12)) :
              i > 0 ? byte : format("%02x", floor(parseint(byte, 16) / 4) * 4 + 2) # locally administered
            ])
            # The IPv6 address ends like the IPv4 address: 192.168.1.151 gets fd00:1::151.
            ipv6 = var.networks[network].ipv6 == null ? null : cidrhost(var.networks[network].ipv6, parseint(join("", [
              for octet in slice(split(".", address), floor(split("/", var.networks[network].cidr)[1] / 8), 4) : format("%04d", octet)
            ]), 16))
          } if first == (lookup(it.group.cards, network, 0) == 0)
        ]
      ])
    }
  }

  control_planes = [for name, machine in local.machines : name if machine.group.role == "controlplane"]
  endpoint_host  = coalesce(values(var.cluster.endpoint)...)
  endpoint       = "https://${strcontains(local.endpoint_host, ":") ? "[${local.endpoint_host}]" : local.endpoint_host}:6443"

  # The machines that Castello created and configured.
  left_to_castello = [for name, maker in var.taken_over : name if maker == "Castello"]
}

locals {
  schematic = filesha256("${path.module}/talos/schematic.yaml")

  group_schematics = {
    for key, group in var.groups : key => filesha256("${path.module}/talos/schematics/${key}.yaml")
    if fileexists("${path.module}/talos/schematics/${key}.yaml")
  }
}
