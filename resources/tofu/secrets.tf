# The secrets are decrypted in memory with your age identity. They are ephemeral: neither the state nor a saved
# plan contains them.
ephemeral "sops_file" "cluster" {
  source_file = "${path.module}/talos/secrets.sops.yaml"
}

ephemeral "sops_file" "registries" {
  for_each = fileset(path.module, "talos/registries.sops.yaml")

  source_file = "${path.module}/${each.key}"
}

ephemeral "sops_file" "patches" {
  for_each = fileset(path.module, "talos/patch-secrets.sops.yaml")

  source_file = "${path.module}/${each.key}"
}

locals {
  patch_secrets = merge([for file in ephemeral.sops_file.patches : yamldecode(nonsensitive(file.raw))]...)
  patch_files   = { for name in toset(flatten(values(local.machines)[*].patches)) : name => file("${path.module}/${name}") }

  # $(secret:NAME) is replaced inside JSON strings, where no value can change the structure of a patch.
  patches = {
    for name, text in local.patch_files : name => !strcontains(text, "$(secret:") ? text : sensitive(join("\n---\n", [
      for document in split("\n---\n", text) : join("", [
        for i, part in split("$(secret:", jsonencode(yamldecode("${document}\n"))) : i == 0 ? part : join("", [
          regex("^\"(.*)\"$", jsonencode(local.patch_secrets[split(")", part)[0]]))[0],
          regex("^[^)]*\\)(.*)$", part)[0],
        ])
      ])
    ]))
  }
}

locals {
  bundle = yamldecode(ephemeral.sops_file.cluster.raw)
  logins = merge([for file in ephemeral.sops_file.registries : yamldecode(nonsensitive(file.raw))]...)

  machine_secrets = {
    cluster    = local.bundle.cluster
    trustdinfo = local.bundle.trustdinfo
    secrets = {
      bootstrap_token             = local.bundle.secrets.bootstraptoken
      secretbox_encryption_secret = try(local.bundle.secrets.secretboxencryptionsecret, null)
      aescbc_encryption_secret    = try(local.bundle.secrets.aescbcencryptionsecret, null)
    }
    certs = {
      etcd               = { cert = local.bundle.certs.etcd.crt, key = local.bundle.certs.etcd.key }
      k8s                = { cert = local.bundle.certs.k8s.crt, key = local.bundle.certs.k8s.key }
      k8s_aggregator     = { cert = local.bundle.certs.k8saggregator.crt, key = local.bundle.certs.k8saggregator.key }
      k8s_serviceaccount = { key = local.bundle.certs.k8sserviceaccount.key }
      os                 = { cert = local.bundle.certs.os.crt, key = local.bundle.certs.os.key }
    }
  }
}
