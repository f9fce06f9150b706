talosVersion: v1.12.6
kubernetesVersion: v1.34.3
NET: 10.1.0
