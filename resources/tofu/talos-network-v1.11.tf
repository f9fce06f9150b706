# Host names, addresses and registries, in the machine config format of Talos contracts up to v1.11.
locals {
  network_patches = {
    for name, links in local.links : name => [
      yamlencode({ machine = { network = {
        hostname    = name
        nameservers = local.nameservers[name]
        interfaces = [
          for i, link in links : {
            deviceSelector = { hardwareAddr = link.mac }
            addresses      = link.addresses
            mtu            = link.mtu
            vip            = i == 0 && local.vips[name] != null ? { ip = local.vips[name] } : null
            routes = [
              for gateway in link.gateways : { network = strcontains(gateway, ":") ? "::/0" : "0.0.0.0/0", gateway = gateway }
            ]
          }
        ]
      } } }),
      length(local.time_servers[name]) == 0 ? "" : yamlencode({ machine = { time = { servers = local.time_servers[name] } } }),
    ]
  }

  registry_patches = concat(
    [
      for registry, mirror in local.mirrors : yamlencode({ machine = { registries = { mirrors = { (registry) = {
        endpoints    = [mirror.url]
        overridePath = mirror.overridePath
        skipFallback = var.sources.offline ? true : null
      } } } } })
    ],
    [
      for registry, pem in var.sources.authorities :
      yamlencode({ machine = { registries = { config = { (registry) = { tls = { ca = base64encode(pem) } } } } } })
    ],
    [
      for registry, login in local.logins :
      sensitive(yamlencode({ machine = { registries = { config = { (registry) = { auth = login } } } } }))
    ],
  )
}
