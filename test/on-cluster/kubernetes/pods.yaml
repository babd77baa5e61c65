# Two members without rights. PID 1 starts `sleep` again if it is killed, and exits with `httpd`.
apiVersion: v1
kind: Secret
metadata: { name: contract }
stringData: { PASSWORD: only-in-the-secret }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: contract }
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: contract } }
  template:
    metadata: { labels: { app: contract } }
    spec:
      securityContext: { runAsNonRoot: true, runAsUser: 1001, runAsGroup: 1002, fsGroup: 1003 }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: contract } } }
      volumes: [{ name: data, emptyDir: {} }]
      containers:
        - name: main
          image: busybox:1.35
          workingDir: /data
          command: [sh, -c]
          args:
            - |
              trap 'echo stopped; exit' TERM
              echo started | tee index.html
              while :; do /bin/sleep 9999; done &
              /bin/httpd -f -p 8080 & wait $!
          envFrom: [{ secretRef: { name: contract } }]
          ports: [{ name: web, containerPort: 8080 }]
          readinessProbe: { httpGet: { port: web }, periodSeconds: 2 }
          resources: { limits: { memory: 256Mi } }
          securityContext: { readOnlyRootFilesystem: true }
          volumeMounts: [{ name: data, mountPath: /data }]
