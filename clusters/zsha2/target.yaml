name: zsha2
extends: zsha2
nodes:
  - { name: mn-1, addresses: { public: 192.0.2.11 } }
  - { name: mn-2, addresses: { public: 192.0.2.12 } }
endpoints: { ui: http://192.0.2.10:5000/ }
onNodes: { env: { VIP: 192.0.2.10 } }
clientCommands: { env: { ZSTACK_PASSWORD: 'file:admin-password' } }
capabilities: { nft: true, recorder: true }
workload: { prefix: hw }
# The stand-in for the management node starts at once, so the vendor's 600 s would only delay a failure.
limits: { outage: 30s, convergence: 60s, recoveryWatch: 10s }
