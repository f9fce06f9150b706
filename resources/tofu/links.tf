# The network settings of each machine.
locals {
  # For IPv4 and for IPv6, the default route uses the first network that has a gateway.
  links = {
    for name, machine in local.machines : name => [
      for i, card in machine.cards : {
        mac       = card.mac
        mtu       = card.network.mtu
        addresses = compact(["${card.address}/${card.prefix}", card.ipv6 == null ? "" : "${card.ipv6}/${split("/", card.network.ipv6)[1]}"])
        gateways = compact([
          length(compact(slice(machine.cards, 0, i)[*].network.gateway)) == 0 ? card.network.gateway : "",
          length(compact(slice(machine.cards, 0, i)[*].network.ipv6_gateway)) == 0 ? card.network.ipv6_gateway : "",
        ])
      }
    ]
  }

  nameservers  = { for name, machine in local.machines : name => distinct(flatten(machine.cards[*].network.dns)) }
  time_servers = { for name, machine in local.machines : name => distinct(flatten(machine.cards[*].network.ntp)) }
  vips         = { for name, machine in local.machines : name => machine.group.role == "controlplane" ? var.cluster.endpoint.vip : null }
}
