output "endpoint" {
  description = "The URL of the Kubernetes API."
  value       = local.endpoint
}

output "machines" {
  description = "The address of each machine's Talos API."
  value       = { for name, machine in local.machines : name => machine.cards[0].address }

  precondition {
    condition = alltrue(flatten([
      for key, group in var.groups : [for numbers in local.group_numbers[key] : length(numbers) >= group.count]
    ]))
    error_message = "A group has more machines than addresses. Enlarge its address range."
  }

  precondition {
    condition = alltrue([
      for group in var.groups : split("-", group.vmids)[0] + group.count - 1 <= reverse(split("-", group.vmids))[0]
      if group.vmids != null
    ])
    error_message = "A group has more machines than VMIDs. Enlarge its VMID range."
  }

  precondition {
    condition = alltrue([
      for used in [
        flatten([for machine in local.machines : machine.cards[*].address]),
        [for machine in local.machines : "${machine.server}/${machine.vmid}" if machine.vmid != null],
      ] : length(distinct(used)) == length(used)
    ])
    error_message = "Two machines would have the same address or VMID. Make sure that the groups' ranges do not overlap."
  }
}
