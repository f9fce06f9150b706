# The cluster is bootstrapped already. From OpenTofu 1.12 on, creating this resource would bootstrap it again.
import {
  for_each = local.bootstraps ? { cluster = 0 } : {}

  to = terraform_data.cluster[each.value]
  id = "cluster"
}
