// A node's state is parsed from one script's output. A section that could not be read is an error, not an empty one.
import { describe, expect, test } from 'vitest'
import { readSurvey as readAnySurvey } from '../../../harness/probes/node-state.ts'
import { nodeState } from '../../../harness/systems/ssm/node-state.ts'

const docker = 'table ip nat {\n\tchain DOCKER_OUTPUT {\n\t\tip daddr 127.0.0.11 tcp dport 53 counter\n\t}\n}\n'
const cib = (more = ''): string => `<cib epoch="7">
  <configuration>
    <crm_config>
      <nvpair id="opt-stonith" name="stonith-enabled" value="false"/>${more}
    </crm_config>
    <constraints>
      <rsc_order id="promote-then-active" first="db-clone" then="active"/>
      <rsc_location id="in-sync" rsc="db-clone">
        <rule id="in-sync-rule" role="Promoted" score="-INFINITY"/>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <nvpair id="status-1-standby" name="standby" value="on"/>
  </status>
</cib>
`

/** Of an SSM server, whose database may be read or not. */
const readSurvey = (text, sql = true) => readAnySurvey(text, lines => nodeState.read(lines, { capabilities: { sql } }))

function survey(
  parts: Partial<
    Record<
      'ours' | 'nft' | 'addresses' | 'routes' | 'room' | 'cib' | 'units' | 'services' | 'files' | 'slots' | 'stopped',
      string
    >
  > = {},
): string {
  const whole = {
    ours: 'haywire-boot.service\n',
    nft: `${docker}ok\n`,
    addresses:
      '100: eth0    inet 10.0.0.5/24 brd 10.0.0.255 scope global eth0\\       valid_lft forever\n100: eth0    inet 10.0.0.12/24 brd 10.0.0.255 scope global secondary eth0\\       valid_lft forever\nok\n',
    routes:
      'default via 10.0.0.1 dev eth0 \n10.0.0.0/24 dev eth0 proto kernel scope link src 10.0.0.5 \n10.9.0.0/16 via 10.0.0.7 dev eth0 linkdown \nlocal 10.0.0.12 dev eth0 table local proto kernel scope host src 10.0.0.5 \nfe80::/64 dev eth0 proto kernel metric 256 pref medium\ndefault via fe80::1 dev eth0 proto ra metric 1024 expires 1790sec pref medium\nok\n',
    room: '4194304 /\n1048576 /var/lib/a disk\nok\n',
    cib: `${cib()}ok\n`,
    units: 'sshd.service\npcsd.service\nok\n',
    services: 'ok\n',
    files: '/var/lib/db/15\nok\n',
    slots: 'ok\n',
    stopped: '1 (systemd) S 0 1\n412 (a name (with T)) S 1 412\nok\n',
    ...parts,
  }
  return Object.entries(whole)
    .map(([name, text]) => `== ${name}\n${text}`)
    .join('')
}

test('a node as it should be', () => {
  expect(readSurvey(survey())).toEqual({
    ours: [],
    nft: '',
    firewall: [],
    addresses: ['10.0.0.12/24', '10.0.0.5/24'],
    devices: { eth0: ['10.0.0.12/24', '10.0.0.5/24'] },
    routes: ['10.9.0.0/16 via 10.0.0.7 dev eth0', 'default via 10.0.0.1 dev eth0'],
    usedMb: { '/': 4096, '/var/lib/a disk': 1024 },
    constraints: [
      '<rsc_location id="in-sync" rsc="db-clone"><rule id="in-sync-rule" role="Promoted" score="-INFINITY"/></rsc_location>',
      '<rsc_order id="promote-then-active" first="db-clone" then="active"/>',
    ],
    maintenance: false,
    configuration: ['<nvpair id="opt-stonith" name="stonith-enabled" value="false"/>'],
    enabledUnits: ['pcsd.service', 'sshd.service'],
    files: ['/var/lib/db/15'],
    slots: [],
    stoppedProcesses: [],
  })
})

test('the cluster’s configuration is recorded line by line, without volatile parts', () => {
  const { configuration } = readSurvey(
    survey({
      cib: `${cib('\n      <nvpair id="refresh" name="last-lrm-refresh" value="1"/>\n      <nvpair id="m" name="maintenance-mode" value="false"/>').replace('<constraints>', '<resources>\n      <primitive id="vip">\n        <op id="m5" name="monitor" interval="5s" enabled="false"/>\n      </primitive>\n    </resources>\n    <constraints>')}ok\n`,
    }),
  )
  expect(configuration).toEqual([
    '</primitive>',
    '<nvpair id="opt-stonith" name="stonith-enabled" value="false"/>',
    '<op id="m5" name="monitor" interval="5s" enabled="false"/>',
    '<primitive id="vip">',
  ])
})

test('what ocf:heartbeat:pgsql notes at each promotion is no change', () => {
  const noted =
    '\n      <cluster_property_set id="replication_info">\n        <nvpair id="info" name="db_REPL_INFO" value="primary-node|0/3000060"/>'
  expect(readSurvey(survey({ cib: `${cib(noted)}ok\n` })).configuration).toEqual([
    '<nvpair id="opt-stonith" name="stonith-enabled" value="false"/>',
  ])
})

test('a part that could not be read is no empty one', () => {
  expect(() => readSurvey(survey({ units: 'sshd.service\n' }))).toThrow('units could not be read')
  expect(() => readSurvey(survey({ files: '' }))).toThrow('files could not be read')
})

test('a database that is not queried has no slots', () => {
  expect(readSurvey(survey({ slots: '' }), false).slots).toBe(null)
  expect(readSurvey(survey({ slots: 'old_peer\nok\n' })).slots).toEqual(['old_peer'])
})

test('Haywire’s own leftovers: tables, files, timers, recorders', () => {
  const { ours } = readSurvey(
    survey({
      ours: '/run/haywire-1a2b3c4d.undo\n/var/lib/haywire-flight-20261121T031500Z\nhaywire-boot.service\nhaywire-1a2b3c4d.timer\nHAYWIRE_1a2b3c4d_IN\n',
      nft: `${docker}table netdev haywire_1a2b3c4d {\n\tchain in_0 {\n\t}\n}\nok\n`,
    }),
  )
  expect(ours).toEqual([
    'netdev haywire_1a2b3c4d',
    '/run/haywire-1a2b3c4d.undo',
    '/var/lib/haywire-flight-20261121T031500Z',
    'haywire-1a2b3c4d.timer',
    'HAYWIRE_1a2b3c4d_IN',
  ])
})

test.each([
  ['eth0', 'eth1', 'eth0', 'public'],
  ['eth1', 'eth0', 'eth1', 'public'],
  ['eth1', 'eth0', 'eth0', 'backend'],
])('in a container with the devices %s and %s, a route by %s is on the network %s', (first, second, by, network) => {
  const text = survey({
    addresses: `2: ${first}    inet 10.0.0.5/24 scope global\n3: ${second}    inet 10.1.0.5/24 scope global\nok\n`,
    routes: `10.9.0.0/16 dev ${by} \nok\n`,
  })
  const networks = { public: '10.0.0.5', backend: '10.1.0.6' }
  expect(readAnySurvey(text, () => ({}), { networks }).routes).toEqual([`10.9.0.0/16 dev (${network})`])
})

describe('the firewall', () => {
  const fingerprint = (nft: string): string | null => readSurvey(survey({ nft })).nft

  test('tables without a rule, as iptables leaves them, are none', () => {
    expect(
      fingerprint(
        `${docker}table ip filter {\n\tchain INPUT {\n\t\ttype filter hook input priority filter; policy accept;\n\t}\n}\nok\n`,
      ),
    ).toBe(fingerprint(`${docker}ok\n`))
    expect(
      fingerprint(
        `${docker}table ip filter {\n\tchain INPUT {\n\t\ttype filter hook input priority filter; policy drop;\n\t}\n}\nok\n`,
      ),
    ).not.toBe(fingerprint(`${docker}ok\n`))
  })

  test('is the same with an empty FORWARD chain that iptables left beside the rules of others, unless it drops', () => {
    const rules = (more: string): string =>
      `table ip filter {\n\tchain INPUT {\n\t\ttcp dport 22 accept\n\t}\n${more}}\nok\n`
    const forward = (policy: string): string =>
      `\n\tchain FORWARD {\n\t\ttype filter hook forward priority filter; policy ${policy};\n\t}\n`
    expect(fingerprint(rules(forward('accept')))).toBe(fingerprint(rules('')))
    expect(fingerprint(rules(forward('drop')))).not.toBe(fingerprint(rules('')))
  })

  test('is another when a rule is', () => {
    const rules = (port: number): string =>
      `table inet filter {\n\tchain input {\n\t\ttcp dport ${port} accept\n\t}\n}\nok\n`
    expect(fingerprint(rules(22))).not.toBe(fingerprint(rules(23)))
  })

  test("is the same when Docker's DNS rules have other ports, as after each start", () => {
    expect(fingerprint(`${docker}ok\n`)).toBe(fingerprint(`${docker.replace('dport 53', 'dport 40001')}ok\n`))
  })

  test('is recorded with the elements of sets, and without the rules that the target ignores', () => {
    const nft = `table inet filter {
	set banned {
		type ipv4_addr
		elements = { 192.0.2.1, 192.0.2.2,
			     192.0.2.3 }
	}
	chain input {
		tcp dport { 22, 80 } accept
		jump KUBE-SERVICES
	}
	chain KUBE-SERVICES {
		ip daddr 10.96.0.1 accept
	}
}
ok
`
    expect(readAnySurvey(survey({ nft }), () => ({}), { ignoredRules: 'KUBE-' }).firewall).toEqual([
      'inet filter chain input: tcp dport { 22, 80 } accept',
      'inet filter set banned: type ipv4_addr',
      ...[1, 2, 3].map(host => `inet filter set banned: element 192.0.2.${host}`),
    ])
  })

  test.for<[string, string, string, boolean]>([
    ['filter', 'flags interval', 'ip saddr @peers accept', true],
    ['filter', 'flags interval,timeout', '', false],
    ['filter', 'flags dynamic', '', false],
    ['filter', 'timeout 1m', '', false],
    ['filter', '', 'add @peers { ip saddr }', false],
    ['f2b-table', '', '', false],
  ])('in the table %s, a set with %j and the rule %j is compared: %s', ([table, flags, rule, isCompared]) => {
    const having = (ports: string): unknown =>
      fingerprint(
        `table ip ${table} {\nset peers {\n${flags}\nelements = { ${ports} }\n}\nchain in {\n${rule}\n}\n}\nok\n`,
      )
    expect(having('1, 2')).toBe(having('2,\n 1'))
    expect(having('1, 2') !== having('1')).toBe(isCompared)
  })

  test('is null where there is no nft', () => {
    expect(fingerprint('')).toBeNull()
  })
})

test.each([
  ['the cluster', '\n<nvpair id="opt-m" name="maintenance-mode" value="true"/>'],
  ['a node on standby', '\n<nvpair id="nodes-1-standby" name="standby" value="on"/>'],
  ['a resource that is not managed', '\n<nvpair id="db-managed" name="is-managed" value="false"/>'],
])('maintenance: %s', (_what, pair) => {
  expect(readSurvey(survey({ cib: `${cib(pair)}ok\n` })).maintenance).toBe(true)
})

test('stopped processes, by name', () => {
  expect(
    readSurvey(survey({ stopped: '412 (postgres) T 1 412\n413 (postgres) T 412 412\n500 (corosync) R 1 500\nok\n' }))
      .stoppedProcesses,
  ).toEqual(['postgres', 'postgres'])
})

test('without systemd nothing is known to be started by a boot', () => {
  expect(readSurvey(survey({ units: 'none\n' })).enabledUnits).toBe(null)
})

test('a part that could not be read is an error', () => {
  expect(() => readSurvey(survey({ cib: '' }))).toThrowErrorMatchingInlineSnapshot(`[Error: cib could not be read]`)
})

test("a worker's state leaves out what follows its pods", () => {
  const veth = (name: string, namespace: number): string =>
    `link 2: ${name}@if9: <UP> mtu 1500 \\ link/ether 02:00:00:00:00:01 link-netnsid ${namespace} \\ veth`
  const sections = {
    nft: ['table ip nat {', 'chain KUBE-SEP-X {', 'dnat to 10.244.1.5', '}', 'chain own {', 'drop', '}', '}'],
    addresses: ['2: eth0 inet 10.0.0.1/24 scope global', '4: veth1a inet 10.244.1.1/32 scope global'],
    routes: ['10.244.1.5 dev veth1a scope host', '10.9.0.0/24 dev eth1'],
    links: [veth('eth0', 0), veth('eth1', 0), veth('veth1a', 1)],
    ...Object.fromEntries(['room', 'units', 'services', 'files', 'stopped'].map(name => [name, []])),
  }
  const text = Object.entries(sections).flatMap(([name, lines]) => [`== ${name}`, ...lines, 'ok'])
  expect(readAnySurvey(text.join('\n'), () => ({}), { listed: ['10.0.0.1'] })).toMatchObject({
    firewall: ['ip nat chain own: drop'],
    addresses: ['10.0.0.1/24'],
    routes: ['10.9.0.0/24 dev eth1'],
  })
})

test('services that come and go by themselves are not recorded', () => {
  const units = [
    'Id=web.service',
    'Id=late.service SubState=start-pre',
    'Id=ending.service SubState=stop-sigterm',
    'Id=firewalld.service Type=dbus WantedBy=multi-user.target',
    'Id=packagekit.service Type=dbus',
    'Id=backup.service TriggeredBy=backup.timer',
    'Id=libvirtd.service TriggeredBy=libvirtd.socket',
    'Id=user@0.service',
    'Id=run-1.service Transient=yes',
    'Id=rpc-statd.service UnitFileState=static',
  ].map(unit => `SubState=running\n${unit.replaceAll(' ', '\n')}\n`)
  expect(readSurvey(survey({ services: `${units.join('\n')}ok\n` }))).toMatchObject({
    services: ['firewalld.service', 'web.service'],
    startingServices: ['late.service'],
  })
  expect(() => readSurvey(survey({ services: '' }))).toThrow('services could not be read')
})

test.for([
  ['7 (mysqld) S 1 7\n', ['mysqld']],
  ['7 (mysqld) Z 1 7\n8 (sshd) S 1 8\n', []],
] as const)('with the processes %j, the running services are %j', ([processes, services]) => {
  const options = { running: (names: string[]) => names.filter(name => name === 'mysqld') }
  expect(readAnySurvey(survey({ stopped: `${processes}ok\n` }), () => ({}), options).services).toEqual(services)
})
