// Tests what zsha does and what it refuses on a healthy cluster, and that the nodes are set up as the manual says.
// Injects no faults and changes nothing.
import { message, scenario } from 'haywire'
import {
  currentConfiguration,
  diskGrowth,
  expectAccepted,
  expectConfiguration,
  expectHelp,
  expectImage,
  expectNewMacAddresses,
  expectNodeSetup,
  expectRefused,
  expectSaid,
  expectUninstallWarns,
  expectVersion,
  expectWritten,
  hostLate,
  parseStatus,
  plannedGap,
  shows,
  viewsAgree,
  type ClusterConfiguration,
} from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'zsha commands on a healthy cluster: output as documented, unsafe input refused, nothing changed',
    needs: ['workload'],
    uses: ['recorder'],
    disruption: 'procedure',
    checks: [
      'no-split-brain',
      'no-maintenance-outage',
      'no-data-loss',
      'consistent-status',
      'one-configuration',
      'no-leaked-state',
      'no-log-errors',
      'console-as-documented',
      'gui-as-documented',
    ],
    limits: { plannedGapMs: plannedGap, viewsAgreeMs: viewsAgree, diskGrowthMb: diskGrowth, hostLateMs: hostLate },
    covers: [
      'ZST-01',
      'ZST-08',
      'ZST-10',
      'ZST-11',
      'ZST-12',
      'ZST-13',
      'ZST-14',
      'ZST-15',
      'ZST-16',
      'ZST-17',
      'ZST-18',
      'ZST-19',
      'ZST-20',
      'ZST-22',
      'ZST-28',
      'ZST-30',
      'ZST-31',
      'ZST-32',
      'ZST-42',
      'ZST-43',
      'ZST-47',
      'ZST-48',
      'ZST-50',
      'ZST-82',
      'ZST-87',
    ],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster, story } = t
    const primary = await zstack.primary()
    const [node] = zstack.othersThan(primary)

    t.stage('steady')
    await expectVersion(zstack, node, { rows: ['ZST-32'] })
    await expectHelp(zstack, node, { rows: ['ZST-31'] })
    for (const [command, usual, row] of [
      ['zsha config-sample FileConf', '/tmp/sample.FileConf.config.json', 'ZST-12'],
      ['zsha config-sample CephConf', '/tmp/sample.CephConf.config.json', 'ZST-13'],
      ['zsha export-config', '/tmp/current.config.json', 'ZST-14'],
    ] as const) {
      const { path } = await expectWritten(zstack, node, command, { path: usual, rows: [row] })
      await expectAccepted(zstack, node, path, { rows: [row] })
    }
    await expectNewMacAddresses(zstack, node, { rows: ['ZST-82'] })

    await story.expect(
      message('step.api-asked-without-log', 'API requests without a login and with a wrong password'),
      {
        check: 'gui-as-documented',
        expected: 'both requests are rejected',
        look: async signal => {
          // A real platform may lock the account after a wrong password.
          const account = cluster.target.twin ? cluster.target.managementVm.username : 'haywire-nobody'
          return shows(await zstack.api.letsIn(account, signal), { stranger: false, wrongPassword: false })
        },
      },
    )
    const present = await currentConfiguration(zstack, node)
    await expectAccepted(zstack, node, { ...present, ConsoleProxyOverriddenIP: '' }, { rows: ['ZST-17'] })
    await expectImage(zstack, present, { rows: ['ZST-08', 'ZST-11'] })
    // Some versions print less.
    if (cluster.target.twin)
      await expectSaid(zstack, node, 'zsha status', {
        parse: said => {
          const { members, lastStart, managementAddress, publicAddress, hostIo } = parseStatus(said)
          return { members: members?.length, lastStart: lastStart.join(), managementAddress, publicAddress, hostIo }
        },
        promised: {
          members: cluster.nodes.length,
          lastStart: /started/,
          managementAddress: /^[\d.]+$/,
          publicAddress: /^[\d.]+$/,
          hostIo: 'done.',
        },
        rows: ['ZST-28'],
      })

    t.stage('observe')
    const tooSmall = { 'three CPUs': { ...present, CPU: 3 }, 'seven GB': { ...present, MemorySizeInGB: 7 } }
    const refused = (command: string, files: Record<string, ClusterConfiguration>, rows: string[]) =>
      expectRefused(zstack, node, command, { files, rows })
    await refused('zsha check-config', tooSmall, ['ZST-15', 'ZST-16'])
    await refused('zsha import-config', tooSmall, ['ZST-42'])
    await refused(
      'zsha check-config',
      { [message('step.no-address', 'an invalid address')]: { ...present, ConsoleProxyOverriddenIP: '10.0.0' } },
      ['ZST-18'],
    )
    await refused('zsha check-config', withoutEach(present), ['ZST-19', 'ZST-20'])
    // Only on a twin: the manual has another procedure for changing a node's address, and a real cluster might accept
    // the import.
    if (cluster.target.twin)
      await refused('zsha import-config', { 'another node': { ...present, Node: movedNode(present) } }, ['ZST-43'])
    // Only on a twin: the manual does not say which command refuses an even number of nodes.
    if (cluster.target.twin)
      await refused(
        'zsha check-config',
        {
          [message('step.two-nodes', 'two nodes')]: {
            ...present,
            Node: ((present.Node ?? []) as string[]).slice(0, 2),
          },
        },
        ['ZST-01'],
      )
    // If the configuration allows the reset, the command would really reset the password.
    if (!present.AllowResetRootPassword)
      await expectRefused(zstack, node, 'zsha reset-MNVM-password', { rows: ['ZST-47'] })
    await expectUninstallWarns(zstack, node, { rows: ['ZST-48'] })

    await expectConfiguration(zstack, present, {
      rows: ['ZST-30', 'ZST-42', ...(cluster.target.twin ? ['ZST-43'] : [])],
    })
    await zstack.expectHealthy(primary, { by: node, rows: ['ZST-48'] })
    await expectNodeSetup(zstack, present)
  },
)

const fields = ['Node', 'MemorySizeInGB', 'CPU', 'Type', 'ChronyServers', 'PoolName', 'ImageFolder', 'DNS', 'Network']
const networkFields = ['Bridge', 'MacAddress', 'Ipaddr', 'Netmask', 'Gateway', 'IsMgmt', 'IsDefRoute']

/** One configuration for each missing field. The list is fixed, to cover fields that the cluster does not set. */
function withoutEach(present: ClusterConfiguration): Record<string, ClusterConfiguration> {
  const without = (fieldsOf: object, field: string): ClusterConfiguration =>
    Object.fromEntries(Object.entries(fieldsOf).filter(([name]) => name !== field))
  const [first = {}, ...others] = (present.Network ?? []) as object[]
  return Object.fromEntries([
    ...fields.map(field => [`no ${field}`, without(present, field)] as const),
    ...networkFields.map(
      field => [`no ${field}`, { ...present, Network: [without(first, field), ...others] }] as const,
    ),
  ])
}

/** The node list, with a wrong address for the first node. */
function movedNode({ Node }: ClusterConfiguration): unknown[] {
  const [first = '', ...others] = (Node ?? []) as string[]
  return [first.replace(/^\S+/, '192.0.2.1'), ...others]
}
