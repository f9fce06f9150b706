# The values stand in castle.auto.tfvars. They are called as in the castle file, in snake_case.

variable "castle" {
  description = "Whose machines these are. Their UUIDs and MAC addresses follow from the id."
  type = object({
    name = string
    id   = string
  })
}

variable "versions" {
  description = "What runs on the machines; contract is the Talos version whose defaults their configs have."
  type = object({
    talos      = string
    contract   = string
    kubernetes = string
  })
}

variable "cluster" {
  description = "What all machines are told."
  type = object({
    endpoint = object({ # one of them
      vip           = optional(string)
      address       = optional(string)
      dns           = optional(string)
      load_balancer = optional(string)
    })
    cni                         = optional(string, "flannel")
    pod_subnet                  = optional(string, "10.244.0.0/16")
    service_subnet              = optional(string, "10.96.0.0/12")
    dual_stack                  = optional(bool, false)
    pod_subnet_ipv6             = optional(string, "fd00:10:244::/56")
    service_subnet_ipv6         = optional(string, "fd00:10:96::/112")
    dns_domain                  = optional(string, "cluster.local")
    kube_proxy                  = optional(bool, true)
    workloads_on_control_planes = optional(bool, false)
    sysctls                     = optional(map(string), {})
    kernel_modules              = optional(list(string), [])
    registry_mirrors            = optional(map(string), {})
    disk_encryption             = optional(string) # nodeID, tpm, or the URL of a KMS
    zone_labels                 = optional(bool, false)
    proxy                       = optional(string)
    no_proxy                    = optional(list(string), [])
    pod_traffic_network         = optional(string) # Longhorn's network
    patches                     = optional(list(string), [])
  })
}

variable "networks" {
  description = "The networks that groups have addresses in."
  type = map(object({
    cidr         = string
    gateway      = optional(string)
    ipv6         = optional(string)
    ipv6_gateway = optional(string)
    dns          = optional(list(string), [])
    ntp          = optional(list(string), [])
    vlan         = optional(number)
    mtu          = optional(number)
  }))
}

variable "proxmox" {
  description = "Proxmox VE servers or clusters. Each has a file proxmox-NAME.tf."
  type = map(object({
    url  = string
    pool = string
    storage = object({
      disks  = string
      images = string
    })
    bridges      = map(string) # network → bridge
    template     = optional(string)
    linked_clone = optional(bool, false)
    image        = optional(string, "auto") # iso, where Proxmox VE imports no disk images
  }))
}

variable "proxmox_tokens" {
  description = "API tokens by name of the server, where PROXMOX_VE_API_TOKEN is not for all of them."
  type        = map(string)
  default     = {}
  sensitive   = true
  ephemeral   = true
}

variable "groups" {
  description = "Machines that are alike: NAME-1, NAME-2, … with addresses and VMIDs that follow each other."
  type = map(object({
    id          = optional(string) # stays when the group is renamed
    role        = string
    count       = number
    hosts       = list(string)              # SERVER/NODE, taken in turn
    addresses   = map(string)               # network → FIRST-LAST
    cards       = optional(map(number), {}) # network → what its MAC address is made of; 0 is the first card
    vmids       = optional(string)          # FIRST-LAST; else any free ones
    cores       = number
    cpu_type    = optional(string, "x86-64-v2-AES")
    memory      = string # 512MiB, 8GiB, 1TiB
    system_disk = string
    data_disks  = optional(map(string), {}) # volume → size
    disk_slots  = optional(map(number), {}) # volume → N of scsiN. Never give a living disk another
    longhorn    = optional(bool, false)     # Longhorn keeps replicas there
    labels      = optional(map(string), {})
    taints      = optional(map(string), {})
    patches     = optional(list(string), [])

    storage        = optional(string) # else the server's
    disk_options   = optional(map(object({ storage = optional(string), format = optional(string) })), {})
    pci_devices    = optional(list(string), []) # resource mappings
    usb_devices    = optional(list(string), [])
    kernel_modules = optional(list(string), [])
    secure_boot    = optional(bool, false)

    machines = optional(map(object({ # what NAME-2 has differently
      absent      = optional(bool, false)
      hostname    = optional(string)
      host        = optional(string)
      cores       = optional(number)
      memory      = optional(string)
      system_disk = optional(string)
      pci_devices = optional(list(string))
      usb_devices = optional(list(string))
      patches     = optional(list(string), [])
    })), {})
  }))

  validation {
    condition     = alltrue([for group in var.groups : contains(["controlplane", "worker"], group.role)])
    error_message = "A group's role is controlplane or worker."
  }

  validation {
    condition = alltrue([
      for group in var.groups : keys(group.disk_slots) == keys(group.data_disks) &&
      length(setsubtract(values(group.disk_slots), [0])) == length(group.data_disks)
    ])
    error_message = "Give each of a group's data_disks a number of its own in disk_slots, from 1."
  }

  validation {
    condition = alltrue([
      for group in var.groups :
      length(distinct([for network in keys(group.addresses) : lookup(group.cards, network, 0)])) == length(group.addresses)
    ])
    error_message = "Give each further network of a group a number of its own in cards, from 1."
  }
}

variable "sources" {
  description = "Where things come from in the place of the internet."
  type = object({
    offline       = optional(bool, false)
    image_factory = optional(string, "https://factory.talos.dev")
    authorities   = optional(map(string), {}) # registry → PEM
  })
  default = {}
}

variable "found" {
  description = "Where living machines are not as their group would make them. Without it they would be made anew."
  type = map(object({
    hostname   = optional(string)
    host       = optional(string)
    vmid       = optional(number)
    cpu_type   = optional(string)
    disk_slots = optional(map(number), {})
    disk_sizes = optional(map(number), {}) # scsiN → GiB: no disk shrinks
  }))
  default = {}
}

variable "taken_over" {
  description = "Machines that live already, and who made them. Those of Castello keep their Talos config: see README.md."
  type        = map(string)
  default     = {}
}

variable "rehearsal" {
  description = "Set in a project for Castello's lab."
  type = object({
    image_factory = string
    names         = list(string) # that certificates carry there
  })
  default = null
}

variable "in_lab" {
  description = "Set by castello lab exec."
  type        = bool
  default     = false

  validation {
    condition     = var.in_lab == (var.rehearsal != null)
    error_message = "A project for the lab runs with \"castello lab exec -- tofu …\", and no other does."
  }
}
