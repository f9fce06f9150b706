# The values from the castle file. variables.tf describes each of them.

castle = {
  name = "tazlab"
  id   = "182e1b78-28ab-5d26-93f8-1ae5d3012d1e"
}

versions = {
  talos      = "v1.13.9"
  contract   = "v1.13"
  kubernetes = "v1.36.2"
}

cluster = {
  endpoint = { vip = "192.168.1.150" }
  cni      = "flannel"
}

networks = {
  lan = {
    cidr    = "192.168.1.0/24"
    gateway = "192.168.1.1"
    dns     = ["192.168.1.1"]
  }
}

proxmox = {
  home = {
    url  = "https://192.168.1.10:8006"
    pool = "tazlab"
    storage = {
      disks  = "local-lvm"
      images = "local"
    }
    bridges = { lan = "vmbr0" }
  }
}

groups = {
  controlplane = {
    role        = "controlplane"
    count       = 3
    hosts       = ["home/pve"]
    addresses   = { lan = "192.168.1.151-192.168.1.154" }
    vmids       = "400-419"
    cores       = 2
    memory      = "4GiB"
    system_disk = "32GiB"
  }
  worker = {
    role        = "worker"
    count       = 3
    hosts       = ["home/pve"]
    addresses   = { lan = "192.168.1.155-192.168.1.179" }
    vmids       = "420-499"
    cores       = 4
    memory      = "8GiB"
    system_disk = "40GiB"
    data_disks  = { longhorn = "100GiB" }
    disk_slots  = { longhorn = 1 }
    longhorn    = true
  }
}
