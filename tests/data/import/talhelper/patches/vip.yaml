apiVersion: v1alpha1
kind: Layer2VIPConfig
name: ${NET}.10
link: eth0
