name: nats
extends: nats
nodes:
  - { name: nats-1, addresses: { public: 192.0.2.11 } }
  - { name: nats-2, addresses: { public: 192.0.2.12 } }
  - { name: nats-3, addresses: { public: 192.0.2.13 } }
onNodes:
  env: { NATS_STREAM: HAYWIRE }
  stop: systemctl stop nats-server
  start: systemctl start nats-server
faults:
  # NATS 2.9 chooses the successor itself, so leaders step down until it is the candidate's turn.
  switchover: |
    eval "$NATS_FUNCTIONS"
    for _ in $(seq 12); do
      look
      [ "$leader" != "$HAYWIRE_CANDIDATE" ] || exit 0
      [ -z "$leader" ] || stream step-down || true
      sleep 1
    done
    exit 1
dataDirectories: [/var/lib/nats]
capabilities: { nft: true, recorder: true }
workload: { prefix: hw }
limits: { outage: 25s, convergence: 60s }
