variable "n" {}
resource "proxmox_virtual_environment_vm" "vm" {
  count = var.n
}
