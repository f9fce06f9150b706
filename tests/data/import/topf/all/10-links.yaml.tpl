apiVersion: v1alpha1
kind: LinkConfig
name: eth0
mtu: {{ .Node.Data.mtu | default 1500 }}
addresses:
  - address: "{{ .Node.IP }}/24"
routes:
  - gateway: {{ .Data.gateway }}
{{- if eq .Node.Role "control-plane" }}
---
apiVersion: v1alpha1
kind: Layer2VIPConfig
name: 10.2.0.10
link: eth0
{{- end }}
