# These machines already exist. The first apply imports them unchanged. See README.md for the next steps.
import {
  for_each = { for name, machine in local.on_@NAME@.machines : name => machine if contains(keys(var.taken_over), name) }

  to = proxmox_virtual_environment_vm.@NAME@[each.key]
  id = "${each.value.host}/${each.value.vmid}"
}
