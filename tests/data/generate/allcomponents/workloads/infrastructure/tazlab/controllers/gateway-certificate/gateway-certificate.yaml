# yaml-language-server: $schema=https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/cert-manager.io/certificate_v1.json
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: gateway-tls
  namespace: traefik
spec:
  secretName: gateway-tls
  dnsNames:
    - shop.example.org
  issuerRef:
    kind: ClusterIssuer
    name: letsencrypt-staging
