# These machines live already: the first apply takes them over as they are. README.md says what comes then.
import {
  for_each = { for name, machine in local.on_@NAME@.machines : name => machine if contains(keys(var.taken_over), name) }

  to = proxmox_virtual_environment_vm.@NAME@[each.key]
  id = "${each.value.host}/${each.value.vmid}"
}
