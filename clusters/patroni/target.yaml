name: patroni
extends: patroni
nodes:
  - { name: pg-1, addresses: { public: 192.0.2.11 } }
  - { name: pg-2, addresses: { public: 192.0.2.12 } }
  - { name: pg-3, addresses: { public: 192.0.2.13 } }
endpoints: { query: null } # the workload measures the time without a primary
onNodes:
  stop: systemctl stop patroni
  start: systemctl start etcd patroni
  services: [/usr/bin/patroni, postgres, etcd]
clientCommands: { env: { PGSERVICE: demo } }
inSync:
  settings:
    command: psql -h /run/postgresql -U postgres -Atqc 'show work_mem'
    change:
      do: |
        curl -sSf -X PATCH -d '{"postgresql": {"parameters": {"work_mem": "5MB"}}}' http://$HAYWIRE_ADDRESS:8008/config
      undo: |
        curl -sSf -X PATCH -d '{"postgresql": {"parameters": {"work_mem": null}}}' http://$HAYWIRE_ADDRESS:8008/config
# A failback must reach one particular standby. That takes a change of settings, which the preset does not make.
faults:
  switchover:
    do: /usr/local/sbin/switch-over
    undo: |
      curl -sSf -X PATCH -d '{"synchronous_node_count": null}' http://$HAYWIRE_ADDRESS:8008/config
    proveUndone: |
      config=$(curl -sSf http://$HAYWIRE_ADDRESS:8008/config)
      case $config in *synchronous_node_count*) exit 1 ;; esac
dataDirectories: [/var/lib/postgresql]
guarantees:
  [
    no-primary-without-quorum,
    no-automatic-failback,
    no-record-stored-twice,
    records-keep-their-order,
    reads-are-durable,
  ]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw }
limits: { convergence: 2min }
