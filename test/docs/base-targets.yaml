# One small target file for each system. A block of the manual that shows only some keys is merged into one of them.
generic:
  name: lab
  system: generic
  nodes: &nodes
    - {
        name: node-1,
        addresses: { public: 192.0.2.11 },
        ssh: { host: 192.0.2.11, user: root, hostKey: ssh-ed25519 AAAA…, agent: true },
      }
    - {
        name: node-2,
        addresses: { public: 192.0.2.12 },
        ssh: { host: 192.0.2.12, user: root, hostKey: ssh-ed25519 AAAA…, agent: true },
      }
    - {
        name: node-3,
        addresses: { public: 192.0.2.13 },
        ssh: { host: 192.0.2.13, user: root, hostKey: ssh-ed25519 AAAA…, agent: true },
      }
  endpoints: { base: 'tcp://NODE:5432' }
  onNodes: { isPrimary: ./is-primary, healthCheck: ./is-healthy }
  power: &power { driver: commands, status: ./power status, on: ./power on, off: ./power off }
ssm:
  name: lab
  system: ssm
  nodes:
    - name: node-1
      addresses: { public: 192.0.2.11, heartbeat: 198.51.100.11 }
      ssh: { host: 192.0.2.11, user: admin, hostKey: ssh-ed25519 AAAA…, agent: true }
    - name: node-2
      addresses: { public: 192.0.2.12, heartbeat: 198.51.100.12 }
      ssh: { host: 192.0.2.12, user: admin, hostKey: ssh-ed25519 AAAA…, agent: true }
  vip: 192.0.2.10
  gui: { url: 'https://192.0.2.10:8443/admin/', username: admin, password: env:LAB_PASSWORD }
  power: *power
zstack:
  name: lab
  system: zstack
  nodes:
    - name: node-1
      addresses: { management: 192.0.2.11 }
      ssh: { host: 192.0.2.11, user: root, hostKey: ssh-ed25519 AAAA…, agent: true }
    - name: node-2
      addresses: { management: 192.0.2.12 }
      ssh: { host: 192.0.2.12, user: root, hostKey: ssh-ed25519 AAAA…, agent: true }
    - name: node-3
      addresses: { management: 192.0.2.13 }
      ssh: { host: 192.0.2.13, user: root, hostKey: ssh-ed25519 AAAA…, agent: true }
  managementVm:
    { address: 192.0.2.10, ui: 'http://192.0.2.10:5000', api: 'http://192.0.2.10:8080', password: env:LAB_PASSWORD }
  power: *power
expressway:
  name: lab
  system: expressway
  nodes: *nodes
  web: { password: env:LAB_PASSWORD, domain: example.com }
  power: *power
