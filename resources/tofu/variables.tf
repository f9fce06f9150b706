# The values are in castle.auto.tfvars. They have the same names as in the castle file, in snake_case.

variable "castle" {
  description = "The castle that the machines belong to. Their UUIDs and MAC addresses are derived from its id."
  type = object({
    name = string
    id   = string
  })
}

variable "versions" {
  description = "The software versions on the machines. contract is the Talos version whose defaults the machine configs use."
  type = object({
    talos      = string
    contract   = string
    kubernetes = string
  })
}

variable "cluster" {
  description = "Settings that apply to all machines."
  type = object({
    endpoint = object({ # set exactly one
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
  description = "The networks in which groups have addresses."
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
    image        = optional(string, "auto") # use iso if Proxmox VE cannot import disk images
  }))
}

variable "proxmox_tokens" {
  description = "API tokens by server name. Set these if PROXMOX_VE_API_TOKEN is not valid for all servers."
  type        = map(string)
  default     = {}
  sensitive   = true
  ephemeral   = true
}

variable "groups" {
  description = "Groups of machines with the same settings. The machines NAME-1, NAME-2, … get consecutive addresses and VMIDs."
  type = map(object({
    id          = optional(string) # does not change when the group is renamed
    role        = string
    count       = number
    hosts       = list(string)              # SERVER/NODE, assigned round-robin
    addresses   = map(string)               # network → FIRST-LAST, or several with commas
    cards       = optional(map(number), {}) # network → number from which the MAC address is derived; 0 is the first interface
    vmids       = optional(string)          # FIRST-LAST; default: any free VMIDs
    cores       = number
    cpu_type    = optional(string, "x86-64-v2-AES")
    memory      = string # 512MiB, 8GiB, 1TiB
    system_disk = string
    data_disks  = optional(map(string), {}) # volume → size
    disk_slots  = optional(map(number), {}) # volume → N of scsiN. Never change the slot of an existing disk
    longhorn    = optional(bool, false)     # Longhorn stores replicas on these machines
    labels      = optional(map(string), {})
    taints      = optional(map(string), {})
    patches     = optional(list(string), [])

    storage        = optional(string) # default: the server's storage
    disk_options   = optional(map(object({ storage = optional(string), format = optional(string) })), {})
    pci_devices    = optional(list(string), []) # resource mappings
    usb_devices    = optional(list(string), [])
    kernel_modules = optional(list(string), [])
    secure_boot    = optional(bool, false)

    machines = optional(map(object({ # overrides for single machines, such as NAME-2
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
    error_message = "A group's role must be controlplane or worker."
  }

  validation {
    condition = alltrue([
      for group in var.groups : keys(group.disk_slots) == keys(group.data_disks) &&
      length(setsubtract(values(group.disk_slots), [0])) == length(group.data_disks)
    ])
    error_message = "Each of a group's data_disks needs a unique number in disk_slots, starting at 1."
  }

  validation {
    condition = alltrue([
      for group in var.groups :
      length(distinct([for network in keys(group.addresses) : lookup(group.cards, network, 0)])) == length(group.addresses)
    ])
    error_message = "Each additional network of a group needs a unique number in cards, starting at 1."
  }
}

variable "sources" {
  description = "Your own servers to download from, instead of the public ones."
  type = object({
    offline       = optional(bool, false)
    image_factory = optional(string, "https://factory.talos.dev")
    authorities   = optional(map(string), {}) # registry → PEM
  })
  default = {}
}

variable "found" {
  description = "Settings in which existing machines differ from their group. Without these values, the machines would be recreated."
  type = map(object({
    hostname   = optional(string)
    host       = optional(string)
    vmid       = optional(number)
    cpu_type   = optional(string)
    disk_slots = optional(map(number), {})
    disk_sizes = optional(map(number), {}) # scsiN → GiB, because a disk cannot shrink
  }))
  default = {}
}

variable "taken_over" {
  description = "Machines that already exist, and the tool that created each. Machines that Castello created keep their Talos config. See README.md."
  type        = map(string)
  default     = {}
}

variable "rehearsal" {
  description = "Set only in a project that was exported for Castello's simulated lab."
  type = object({
    image_factory = string
    names         = list(string) # additional certificate names (SANs) in the lab
  })
  default = null
}

variable "in_lab" {
  description = "Set by castello lab exec."
  type        = bool
  default     = false

  validation {
    condition     = var.in_lab == (var.rehearsal != null)
    error_message = "A project for the simulated lab must be run with \"castello lab exec -- tofu …\". Other projects must be run without it."
  }
}
