variable "network" { default = "10.9.0.0/24" }
variable "token" { sensitive = true }
variable "nodes" {
  type = map(object({
    role   = string
    host   = optional(string, "pve1")
    number = number
    disks  = optional(list(number), [])
  }))
}

provider "proxmox" {
  endpoint  = "https://10.4.0.2:8006/"
  api_token = var.token
}

module "vm" {
  source   = "./vm"
  for_each = var.nodes
  name     = each.key
  node     = each.value
  network  = var.network
}

data "talos_machine_configuration" "of" {
  for_each           = toset([for node in values(var.nodes) : node.role])
  cluster_name       = "barn"
  cluster_endpoint   = "https://${cidrhost(var.network, 10)}:6443"
  machine_type       = each.key
  kubernetes_version = "1.35.1"
  config_patches = [
    templatefile("${path.module}/patch.tftpl", { role = each.key, vip = cidrhost(var.network, 10) }),
    yamlencode({ machine = { env = { KEPT = "yes", WHO = var.token, ID = random_id.any.hex } } }),
  ]
}

resource "talos_machine_configuration_apply" "to" {
  for_each                    = var.nodes
  node                        = module.vm[each.key].address
  machine_configuration_input = data.talos_machine_configuration.of[each.value.role].machine_configuration
}

resource "proxmox_virtual_environment_download_file" "image" {
  datastore_id = "isos"
  url          = "https://factory.talos.dev/image/${random_id.any.hex}/v1.13.5/nocloud-amd64.raw.gz"
}

resource "random_id" "any" {}
