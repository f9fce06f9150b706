# Host names, addresses and registries, in the machine config format of Talos contract v1.12 and later.
locals {
  network_patches = {
    for name, links in local.links : name => flatten([
      yamlencode({ apiVersion = "v1alpha1", kind = "HostnameConfig", hostname = name, auto = "off" }),
      [
        for i, link in links : [
          yamlencode({
            apiVersion = "v1alpha1"
            kind       = "LinkAliasConfig"
            name       = "net${i}"
            selector   = { match = "mac(link.permanent_addr) == \"${link.mac}\"" }
          }),
          yamlencode({
            apiVersion = "v1alpha1"
            kind       = "LinkConfig"
            name       = "net${i}"
            mtu        = link.mtu
            addresses  = [for address in link.addresses : { address = address }]
            routes     = [for gateway in link.gateways : { gateway = gateway }]
          }),
        ]
      ],
      length(local.nameservers[name]) == 0 ? "" : yamlencode({
        apiVersion  = "v1alpha1"
        kind        = "ResolverConfig"
        nameservers = [for address in local.nameservers[name] : { address = address }]
      }),
      length(local.time_servers[name]) == 0 ? "" :
      yamlencode({ apiVersion = "v1alpha1", kind = "TimeSyncConfig", ntp = { servers = local.time_servers[name] } }),
      local.vips[name] == null ? "" :
      yamlencode({ apiVersion = "v1alpha1", kind = "Layer2VIPConfig", name = local.vips[name], link = "net0" }),
    ])
  }

  registry_patches = concat(
    [
      for registry, mirror in local.mirrors : yamlencode({
        apiVersion   = "v1alpha1"
        kind         = "RegistryMirrorConfig"
        name         = registry
        endpoints    = [mirror]
        skipFallback = var.sources.offline ? true : null
      })
    ],
    [
      for registry, pem in var.sources.authorities :
      yamlencode({ apiVersion = "v1alpha1", kind = "RegistryTLSConfig", name = registry, ca = pem })
    ],
    [
      for registry, login in local.logins :
      sensitive(yamlencode(merge({ apiVersion = "v1alpha1", kind = "RegistryAuthConfig", name = registry }, login)))
    ],
  )
}
