terraform {
  required_version = ">= 1.11" # ephemeral values keep every secret out of the state

  required_providers {
    proxmox = {
      source  = "bpg/proxmox"
      version = "~> 0.111.1"
    }
    sops = {
      source  = "carlpett/sops"
      version = "~> 1.4"
    }
    talos = {
      source  = "siderolabs/talos"
      version = "~> 0.11.0"
    }
  }
}

provider "talos" {
  image_factory_url = try(var.rehearsal.image_factory, var.sources.image_factory)
}
