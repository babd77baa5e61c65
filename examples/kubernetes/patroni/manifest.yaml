# Three Patroni members that keep their leader lock in the Kubernetes API. The image is built from this folder.
apiVersion: v1
kind: ServiceAccount
metadata: { name: patroni }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: patroni }
rules:
  - { apiGroups: [''], resources: [endpoints], verbs: [get, list, watch, create, patch, update, delete] }
  - { apiGroups: [''], resources: [pods], verbs: [get, list, watch, patch, update] }
  - { apiGroups: [''], resources: [services], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: patroni }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: patroni }
subjects: [{ kind: ServiceAccount, name: patroni }]
---
apiVersion: v1
kind: Secret
metadata: { name: patroni }
stringData: { superuser-password: example-superuser, replication-password: example-replication }
---
# The primary. It has no selector, because the leader writes its own address into the Endpoints.
apiVersion: v1
kind: Service
metadata: { name: patroni, labels: { app: patroni, cluster-name: patroni } }
spec: { ports: [port: 5432] }
---
apiVersion: v1
kind: Service
metadata: { name: patroni-replicas }
spec: { selector: { app: patroni, role: replica }, ports: [port: 5432] }
---
# Keeps Kubernetes from deleting the Endpoints that hold Patroni's configuration.
apiVersion: v1
kind: Service
metadata: { name: patroni-config, labels: { app: patroni, cluster-name: patroni } }
spec: { clusterIP: None }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: patroni }
spec:
  replicas: 3
  serviceName: patroni
  selector: { matchLabels: { app: patroni } }
  volumeClaimTemplates:
    - metadata: { name: pgdata }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  template:
    metadata: { labels: { app: patroni, cluster-name: patroni } }
    spec:
      serviceAccountName: patroni
      securityContext: { runAsNonRoot: true }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: patroni } } }
      containers:
        - name: patroni
          image: localhost/patroni:example
          ports: [containerPort: 8008, containerPort: 5432]
          readinessProbe: { httpGet: { path: /readiness, port: 8008 }, periodSeconds: 5, timeoutSeconds: 5 }
          volumeMounts: [{ name: pgdata, mountPath: /home/postgres/pgdata }]
          env:
            - { name: SYNCHRONOUS_MODE, value: 'true' } # without this, a failover can lose commits
            - { name: PATRONI_SCOPE, value: patroni }
            - { name: PATRONI_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: PATRONI_KUBERNETES_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: PATRONI_KUBERNETES_POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            - { name: PATRONI_KUBERNETES_LABELS, value: '{app: patroni}' }
            - { name: PATRONI_KUBERNETES_USE_ENDPOINTS, value: 'true' }
            - { name: PATRONI_SUPERUSER_USERNAME, value: postgres }
            - name: PATRONI_SUPERUSER_PASSWORD
              valueFrom: { secretKeyRef: { name: patroni, key: superuser-password } }
            - { name: PATRONI_REPLICATION_USERNAME, value: standby }
            - name: PATRONI_REPLICATION_PASSWORD
              valueFrom: { secretKeyRef: { name: patroni, key: replication-password } }
            - { name: PATRONI_POSTGRESQL_DATA_DIR, value: /home/postgres/pgdata/data }
            - { name: PATRONI_POSTGRESQL_PGPASS, value: /tmp/pgpass }
            - { name: PATRONI_POSTGRESQL_LISTEN, value: '0.0.0.0:5432' }
            - { name: PATRONI_RESTAPI_LISTEN, value: '0.0.0.0:8008' }
