name: kubernetes-etcd
extends: etcd
kubernetes: { context: lab, namespace: etcd, selector: app=etcd, image: 'busybox:1.35' } # etcd's image has no shell
workload: { prefix: hw }
