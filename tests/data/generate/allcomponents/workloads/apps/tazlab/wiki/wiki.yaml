apiVersion: v1
kind: Namespace
metadata:
  name: wiki
  annotations:
    kustomize.toolkit.fluxcd.io/prune: disabled
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wiki
  namespace: wiki
  annotations:
    kustomize.toolkit.fluxcd.io/force: enabled
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: wiki
  template:
    metadata:
      labels:
        app.kubernetes.io/name: wiki
    spec:
      enableServiceLinks: false
      securityContext:
        seccompProfile:
          type: RuntimeDefault
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
      containers:
        - name: wiki
          image: docker.io/library/mediawiki:1.44
          ports:
            - name: http
              containerPort: 8080
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
          resources:
            requests:
              cpu: 250m
              memory: 256Mi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
          env:
            - name: DEBUG
              value: "no"
            - name: PROMPT
              value: $$(HOME)
            - name: WORKERS
              value: "4"
            - name: DB_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: wiki-env
                  key: DB_PASSWORD
          volumeMounts:
            - name: pages
              mountPath: /var/www/data
      volumes:
        - name: pages
          persistentVolumeClaim:
            claimName: pages
  strategy:
    type: Recreate
---
apiVersion: v1
kind: Service
metadata:
  name: wiki
  namespace: wiki
spec:
  selector:
    app.kubernetes.io/name: wiki
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pages
  namespace: wiki
  annotations:
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes:
    - ReadWriteOnce
  storageClassName: longhorn
  resources:
    requests:
      storage: 5Gi
