ephemeral "talos_client_configuration" "admin" {
  cluster_name    = var.castle.name
  machine_secrets = local.machine_secrets
}

ephemeral "talos_machine_configuration" "machine" {
  for_each = local.machines

  cluster_name       = var.castle.name
  cluster_endpoint   = local.endpoint
  machine_type       = each.value.group.role
  machine_secrets    = local.machine_secrets
  talos_version      = var.versions.contract
  kubernetes_version = var.versions.kubernetes

  # The order is the same as in Castello, because Talos treats different documents, or a different order, as a change.
  config_patches = compact(flatten([
    local.machine_patches[each.key],
    local.cluster_patches,
    each.value.group.role == "controlplane" ? local.control_plane_patches[each.key] : [],
    local.encryption_patches,
    local.network_patches[each.key],
    local.registry_patches,
    local.volume_patches[each.key],
    [for name in each.value.patches : local.patches[name]],
  ]))
}

locals {
  bootstraps = length(setintersection(local.control_planes, local.left_to_castello)) == 0
}

# The id of a VM that is to be created is unknown in the plan. So this is replaced only when all control planes are new.
resource "terraform_data" "cluster" {
  count = local.bootstraps ? 1 : 0

  triggers_replace = anytrue([for name in local.control_planes : merge(@VMS@)[name].id != ""]) ? null : "new"
}

resource "talos_machine_bootstrap" "cluster" {
  count = local.bootstraps ? 1 : 0

  node                    = local.machines[local.control_planes[0]].cards[0].address
  client_configuration_wo = ephemeral.talos_client_configuration.admin.client_configuration

  depends_on = [@CONFIGURED@]

  lifecycle {
    ignore_changes       = all # a cluster is bootstrapped only once
    replace_triggered_by = [terraform_data.cluster[count.index]]
  }
}
