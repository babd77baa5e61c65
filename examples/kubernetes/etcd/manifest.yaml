# Three etcd members that find each other by DNS. The image is built from examples/compose/, and has no shell.
apiVersion: v1
kind: Service
metadata: { name: etcd-members }
spec:
  clusterIP: None
  publishNotReadyAddresses: true # a member is ready only after it has found the others
  selector: { app: etcd }
  ports: [{ name: client, port: 2379 }, { name: peer, port: 2380 }]
---
apiVersion: v1
kind: Service
metadata: { name: etcd }
spec: { selector: { app: etcd }, ports: [{ name: client, port: 2379 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: etcd }
spec:
  replicas: 3
  serviceName: etcd-members
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: etcd } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  template:
    metadata: { labels: { app: etcd } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: etcd } } }
      containers:
        - name: etcd
          image: localhost/etcd:example
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: PEER, value: 'etcd-members:2380' }
          args:
            - --name=$(POD)
            - --data-dir=/data/etcd
            - --pre-vote # the default since etcd 3.5
            - --listen-peer-urls=http://0.0.0.0:2380
            - --listen-client-urls=http://0.0.0.0:2379
            - --initial-advertise-peer-urls=http://$(POD).$(PEER)
            - --advertise-client-urls=http://$(POD).etcd-members:2379
            - --initial-cluster=etcd-0=http://etcd-0.$(PEER),etcd-1=http://etcd-1.$(PEER),etcd-2=http://etcd-2.$(PEER)
          ports: [{ name: client, containerPort: 2379 }, { name: peer, containerPort: 2380 }]
          readinessProbe: { httpGet: { path: /health, port: client }, periodSeconds: 5, timeoutSeconds: 5 }
          volumeMounts: [{ name: data, mountPath: /data }]
