apiVersion: v1alpha1
kind: HostnameConfig
auto: off
hostname: yew
---
apiVersion: v1alpha1
kind: BondConfig
name: bond0
links: [eth0, eth1]
addresses:
  - address: 10.3.0.11/24
routes:
  - gateway: 10.3.0.1
