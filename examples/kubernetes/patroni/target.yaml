name: kubernetes-patroni
extends: patroni
kubernetes: { context: lab, namespace: patroni, selector: app=patroni }
endpoints: { sql: 'tcp://patroni:5432' }
workload: { prefix: hw }
