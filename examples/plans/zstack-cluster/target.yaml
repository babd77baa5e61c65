# The ZStack twin, described like any cluster with a shell and a GUI.
# For real servers, remove `twinOf`, and add `ssh` and `power`.
name: zstack-cluster
system: generic
twinOf: zstack
nodes: # `public` is ZStack's management network.
  - { name: nfs-1, addresses: { public: 192.0.2.11, storage: 198.51.100.11, data: 203.0.113.11 } }
  - { name: nfs-2, addresses: { public: 192.0.2.12, storage: 198.51.100.12, data: 203.0.113.12 } }
  - { name: nfs-3, addresses: { public: 192.0.2.13, storage: 198.51.100.13, data: 203.0.113.13 } }
endpoints:
  gui: http://192.0.2.20:5000/
onNodes:
  isPrimary: pgrep -f '[q]emu.*mnvm[.]img'
  healthCheck: systemctl -q is-active z && test $(zsha status | grep -cw alive) = 3
guarantees: [no-primary-without-quorum]
versionCommand: { command: zsha -v, field: App Version }
capabilities: { nft: true }
limits: { recoveryWatch: 10s }
checks:
  hosts-connected:
    when: step
    page: /
    loginSteps: [{ fill: 账户名, with: admin }, { fill: 密码, with: 'file:password' }, { click: 登录 }]
    steps: [{ click: 物理机 }]
    cell: { column: 就绪状态 } # The status of each host
    equals: 已连接 # Connected
    count: 3
