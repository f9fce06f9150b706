# Machine config patches on top of the Talos defaults. An empty string means no patch.
locals {
  minor  = tonumber(split(".", var.versions.contract)[1])
  delete = { "$patch" = "delete" }
  names  = try(var.rehearsal.names, [])

  factory = regex("^https?://([^/]+)", var.sources.image_factory)[0]

  no_proxy = join(",", distinct(compact(flatten([
    ["localhost", "127.0.0.1", ".svc", ".${var.cluster.dns_domain}", ".${var.cluster.dns_domain}."],
    [local.endpoint_host, var.cluster.pod_subnet, var.cluster.service_subnet],
    var.cluster.dual_stack ? [var.cluster.pod_subnet_ipv6, var.cluster.service_subnet_ipv6] : [],
    [for network in var.networks : [network.cidr, network.ipv6]],
    var.cluster.no_proxy,
  ]))))

  control_planes_work = var.cluster.workloads_on_control_planes || length(local.control_planes) == length(local.machines)

  # The subnets from which the kubelet and etcd choose their address. The VIP is excluded, because it moves between nodes.
  subnets = {
    for name, machine in local.machines : name => compact([
      machine.cards[0].network.cidr,
      var.cluster.endpoint.vip == null ? "" : "!${var.cluster.endpoint.vip}/${strcontains(var.cluster.endpoint.vip, ":") ? 128 : 32}",
    ])
  }

  machine_patches = {
    for name, machine in local.machines : name => [
      yamlencode({ machine = {
        certSANs = local.names
        sysctls  = var.cluster.sysctls
        install = {
          disk         = local.delete
          diskSelector = { busPath = "*/virtio*/*:0:0:0" }
          image        = "${local.factory}/nocloud-installer${machine.signed}/${machine.schematic}:${var.versions.talos}"
        }
        kubelet = { nodeIP = {
          validSubnets = compact(concat(local.subnets[name], [var.cluster.dual_stack ? machine.cards[0].network.ipv6 : ""]))
        } }
        nodeLabels = merge(
          machine.group.longhorn ? { "node.longhorn.io/create-default-disk" = "true" } : {},
          var.cluster.zone_labels ? { "topology.kubernetes.io/zone" = machine.host } : {},
          machine.group.labels,
        )
      } }),
      var.cluster.proxy == null ? "" : yamlencode({ machine = {
        env = { http_proxy = var.cluster.proxy, https_proxy = var.cluster.proxy, no_proxy = local.no_proxy }
      } }),
      var.cluster.pod_traffic_network == null ? "" : yamlencode({ machine = { nodeAnnotations = {
        for card in machine.cards : "flannel.alpha.coreos.com/node-public-ip" => card.address if card.key == var.cluster.pod_traffic_network
      } } }),
      length(concat(var.cluster.kernel_modules, machine.group.kernel_modules)) == 0 ? "" : yamlencode({ machine = {
        kernel = { modules = [for name in distinct(concat(var.cluster.kernel_modules, machine.group.kernel_modules)) : { name = name }] }
      } }),
      !machine.group.longhorn ? "" : yamlencode({ machine = { kubelet = { extraMounts = [{
        source      = "/var/mnt/longhorn"
        destination = "/var/mnt/longhorn"
        type        = "bind"
        options     = ["bind", "rshared", "rw"]
      }] } } }),
      # A worker can set its own taints only when it joins the cluster.
      machine.group.role != "worker" || length(machine.group.taints) == 0 ? "" : yamlencode({ machine = { kubelet = { extraConfig = {
        registerWithTaints = [
          for key, taint in machine.group.taints :
          { key = key, value = try(regex("^(.*):", taint)[0], ""), effect = regex("[^:]*$", taint) }
        ]
      } } } }),
    ]
  }

  cluster_patches = [
    yamlencode({ cluster = {
      discovery = { enabled = !var.sources.offline }
      network = {
        dnsDomain      = var.cluster.dns_domain
        podSubnets     = compact([var.cluster.pod_subnet, var.cluster.dual_stack ? var.cluster.pod_subnet_ipv6 : ""])
        serviceSubnets = compact([var.cluster.service_subnet, var.cluster.dual_stack ? var.cluster.service_subnet_ipv6 : ""])
      }
    } }),
    var.cluster.cni == "flannel" ? "" : yamlencode({ cluster = { network = { cni = { name = "none" } } } }),
  ]

  control_plane_patches = {
    for name in local.control_planes : name => [
      yamlencode({
        machine = { nodeTaints = local.machines[name].group.taints }
        cluster = { apiServer = { certSANs = local.names }, etcd = { advertisedSubnets = local.subnets[name] } }
      }),
      !local.control_planes_work ? "" : yamlencode({
        machine = { nodeLabels = { "node.kubernetes.io/exclude-from-external-load-balancers" = local.delete } }
        cluster = { allowSchedulingOnControlPlanes = true }
      }),
      var.cluster.kube_proxy && var.cluster.cni != "cilium" ? "" : yamlencode({
        cluster = { proxy = { disabled = true, image = local.delete } }
      }),
      var.cluster.cni != "cilium" ? "" : yamlencode({
        cluster = { inlineManifests = [{ name = "cilium", contents = file("${path.module}/talos/cilium.yaml") }] }
      }),
    ]
  }

  # Talos appends /v2 to a path, which Harbor's /v2/PROJECT must not get. Installers do not come from a catch-all mirror.
  mirrors = {
    for registry, url in merge(
      contains(keys(var.cluster.registry_mirrors), "*") && local.factory != "factory.talos.dev" ? { (local.factory) = "https://${local.factory}" } : {},
      var.cluster.registry_mirrors,
    ) : registry => { url = url, overridePath = can(regex("://[^/]*(/.*)?/v2/.*[^/]", url)) ? true : null }
  }
}
