// Outputs in the shape of real software, on a cluster whose second node is broken.

export const json = JSON.stringify({
  gateways: [
    { name: 'n1', state: 'online', lag: 0 },
    { name: 'n2', state: 'offline' },
  ],
  alarms: [],
  tags: ['a', 'down'],
  ok: true,
  leader: null,
  password: 'tulip801',
}).replace('{', '{"id":18446744073709551615,')

export const xml = `<?xml version="1.0"?>
<status xmlns="urn:example" xmlns:x="urn:other">
  <nodes><node name="n1" online="true"/><node name="n2" online="false"/></nodes>
  <resources>
    <resource id="vip" role="Stopped"/>
    <resource id="db" role="Started"><node name="n1"/></resource>
  </resources>
  <failures/>
  <x:version>1.10</x:version>
</status>`

export const metrics = `# HELP up Value is 1 if the node is up.
# TYPE up gauge
up{node="n1",job="a b"} 1
up{node="n2",job="a b"} 0 1700000000
lag 1.5e+03
ratio NaN
# TYPE errors counter
`

export const interfaces = `Interface  Admin  Link
eth0       up     up
ha1        up     down
`

export const members = `| Member | Role    | State        | TL |
| n1     | Leader  | running      |  4 |
| n2     | Replica | start failed |    |
| n3     | Replica | streaming    |  4 |
`

export const resources = `* fence-a  (stonith:fence_ipmilan):  Started n2
* fence-b  (stonith:fence_ipmilan):  Started n1
* vip      (ocf:heartbeat:IPaddr2):  Stopped
`

export const sections = `Local:
  State: Active (degraded)
  Lag: 1,250 ms
Peer:
  State: Standby
Last_Error:
`
