// Invalid input in a form, or garbage sent to a cluster port, must change nothing.
import { message, nested, scenario, type ClusterNode } from 'haywire'
import {
  changedCertificate,
  expectGreen,
  expectNotSaved,
  sayMs,
  sipReregistration,
  systemUnit,
  Unreadable,
  type Expressway,
} from 'haywire/expressway'

const ports = ['tcp/4372', 'tcp/4371', 'udp/1719']
/** Invalid values for a peer's address field. */
const malformed = {
  [message('step.half-address', 'an incomplete IP address')]: '10.15.13',
  [message('step.tag', 'an HTML tag')]: '<b>expc02</b>',
  'a shell command': 'expc02.example;reboot',
}

const pem = (what: string): string => `-----BEGIN ${what}-----\nbm9uc2Vuc2U=\n-----END ${what}-----\n`
const brokenCertificates = {
  [message('step.files-without-certificate', 'files that contain no certificate')]: {
    certificate: 'no certificate',
    key: 'no key',
  },
  [message('step.certificate-that-holds-nonsense', 'a corrupt certificate')]: {
    certificate: pem('CERTIFICATE'),
    key: pem('PRIVATE KEY'),
  },
}
/** Tolerance for comparing two uptimes, each of which is rounded to seconds. */
const roundedMs = 2000

export default scenario(
  {
    system: 'expressway',
    title: 'Malformed addresses, broken certificates and garbage on the cluster ports: nothing changes',
    needs: ['second-peer', 'root-shell'],
    disruption: 'procedure',
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'endpoints-are-served',
      'gui-as-documented',
      'console-as-documented',
    ],
    limits: { endpointsMs: sipReregistration },
    covers: ['EXP-18'],
    timeout: '10min',
  },
  async t => {
    const { expressway, cluster, story } = t
    const { primary, peer } = await expressway.roles()
    const field = `Peer ${await expressway.numberOf(peer)} address`
    const [own = ''] = await expressway.addresses(primary)

    t.stage('steady')
    await expectGreen(expressway, cluster.nodes)
    for (const [what, address] of Object.entries({
      ...malformed,
      [message('step.peer-named-twice', 'a duplicate peer address')]: own,
    }))
      await expectNotSaved(expressway, primary, { [field]: address }, { what, rows: [] })

    // Only on a twin: a real peer that accepted them would use them after its next restart.
    for (const [what, files] of Object.entries(cluster.target.twin ? brokenCertificates : {}))
      await expectNotInstalled(expressway, peer, what, files)

    t.stage('observe')
    for (const node of cluster.nodes) await expectDocumentedPorts(expressway, node)
    const started = new Map<ClusterNode, number | undefined>()
    for (const node of cluster.nodes) started.set(node, await startOf(expressway, node))
    const logged = new Map<ClusterNode, Record<string, number>>()
    for (const node of cluster.target.twin ? [primary, peer] : [])
      logged.set(node, await garbageLines(expressway, node, story.signal))
    for (const [from, to] of [
      [peer, primary],
      [primary, peer],
    ] as const)
      for (const port of ports) await sendGarbage(expressway, { from, to, port })
    await story.pause(message('step.what-came-has-time-to-do', 'wait for any effect of the garbage'), '10s')
    // Only on a twin: what a real peer logs for garbage is not documented.
    for (const [node, lines] of logged) await expectGarbageLogged(expressway, node, lines)
    for (const [node, before] of started)
      if (before !== undefined || story.dryRun) await expectNotRestarted(expressway, node, before ?? 0)
    await expectGreen(expressway, cluster.nodes)
    await expressway.expectAlarms(cluster.nodes, [])
  },
)

/** Expects the page to reject the files with a reason, and no alarm that asks for a restart. */
async function expectNotInstalled(
  expressway: Expressway,
  node: ClusterNode,
  what: string,
  { certificate, key }: { certificate: string; key: string },
): Promise<void> {
  await expressway.story.expect(message('step.does-not-take', '{node} rejects {what}', { node, what: nested(what) }), {
    check: 'gui-as-documented',
    expected: 'the page gives a reason, and no alarm asks for a restart',
    acts: true,
    look: async signal => {
      const said = await expressway
        .pagesOf(node)
        .administer(
          ['Maintenance', 'Security', 'Server certificate'],
          [
            { choose: 'Select the server private key file', file: { name: 'server.key', content: key } },
            { choose: 'Select the server certificate file', file: { name: 'server.pem', content: certificate } },
            { press: 'Upload server certificate data' },
          ],
          signal,
        )
      const isInstalled = (await expressway.console.alarms(node, signal)).includes(changedCertificate)
      return {
        value: said,
        satisfied: said !== '' && !isInstalled,
        observed: `${isInstalled ? 'installed' : 'not installed'}: ${said || 'no message'}`,
      }
    },
  })
}

/** Checks the ports of the established database connections, as the peer's kernel lists them. */
async function expectDocumentedPorts(expressway: Expressway, node: ClusterNode): Promise<void> {
  const database = 4372
  await expressway.story.expect(message('step.ports-for-database', 'the database ports of {node}', { node }), {
    check: 'console-as-documented',
    expected: `${database} at one end, and 30000 to 35999 at the other`,
    rows: ['EXP-18'],
    look: async signal => {
      const established = `awk '$4 == "01" { print $2, $3 }' /proc/net/tcp /proc/net/tcp6`
      const others = (await expressway.enterAsRoot(node, established, signal)).split('\n').flatMap(line => {
        const ports = line.split(' ').map(end => Number.parseInt(end.split(':')[1] ?? '', 16))
        return ports.includes(database) ? ports.filter(port => port !== database) : []
      })
      const satisfied = others.length > 0 && others.every(port => port >= 30_000 && port <= 35_999)
      return { value: others, satisfied, observed: others.join(', ') || 'no connection' }
    },
  })
}

/** For each port, the line that a twin logs when it receives garbage there. */
const ignored = {
  'tcp/4372': 'developer.clusterdb.tls',
  'tcp/4371': 'developer.clusterdb.recovery.*Ignored',
  'udp/1719': 'No RAS message, ignored',
}

/** Counts those lines in a peer's logs, for each port. */
async function garbageLines(
  expressway: Expressway,
  node: ClusterNode,
  signal: AbortSignal,
): Promise<Record<string, number>> {
  const counts: Record<string, number> = {}
  for (const [port, line] of Object.entries(ignored))
    counts[port] = Number(
      await expressway.enterAsRoot(node, `cat /mnt/harddisk/log/*_log | grep -c '${line}' || true`, signal),
    )
  return counts
}

/** Expects a new log line for the garbage on each port. */
async function expectGarbageLogged(
  expressway: Expressway,
  node: ClusterNode,
  before: Record<string, number>,
): Promise<void> {
  await expressway.story.expect(
    message('step.logs-report-of-garbage', 'the logs of {node} report the garbage', { node }),
    {
      check: 'console-as-documented',
      expected: 'a new line for each port',
      look: async signal => {
        const now = await garbageLines(expressway, node, signal)
        const missing = Object.keys(ignored).filter(port => !((now[port] ?? 0) > (before[port] ?? 0)))
        return {
          value: missing,
          satisfied: missing.length === 0,
          observed:
            missing.length > 0
              ? `no new line for ${missing.join(', ')}`
              : `new lines for ${Object.keys(ignored).join(', ')}`,
        }
      },
    },
  )
}

/** A crash would show as a later start time. */
async function expectNotRestarted(expressway: Expressway, node: ClusterNode, before: number): Promise<void> {
  await expressway.story.expect(message('step.has-not-restarted', '{node} has not restarted', { node }), {
    check: 'console-as-documented',
    expected: 'the same start time as before',
    look: async signal => {
      // This time is taken before the request and the first one after the reply, so a slow console cannot pass for a
      // restart.
      const asked = performance.now()
      const later = asked - (await uptimeMs(expressway, node, signal)) - before
      return {
        value: later,
        satisfied: later < roundedMs,
        observed: later < roundedMs ? 'the same start time' : `a start time ${sayMs(later)} later than before`,
      }
    },
  })
}

/** When the peer started, in ms on the test host's clock. Undefined if its uptime is unreadable. */
function startOf(expressway: Expressway, node: ClusterNode): Promise<number | undefined> {
  return expressway.story.expect(message('step.says-how-long-it-has-been', '{node} reports its uptime', { node }), {
    check: 'console-as-documented',
    expected: 'a number of seconds',
    look: async signal => {
      const uptime = await uptimeMs(expressway, node, signal)
      const value = performance.now() - uptime
      return { value, satisfied: Number.isFinite(value), observed: `${value}` }
    },
  })
}

async function uptimeMs(expressway: Expressway, node: ClusterNode, signal: AbortSignal): Promise<number> {
  const seconds = Number(await systemUnit(expressway, node, 'Uptime', signal))
  if (Number.isNaN(seconds)) throw new Unreadable(`\`xStatus SystemUnit\` on ${node} shows no Uptime in seconds`)
  return 1000 * seconds
}

/** Sends random bytes in several lengths. The peer may close the connection before it has read them all. */
function sendGarbage(
  expressway: Expressway,
  { from, to, port }: { from: ClusterNode; to: ClusterNode; port: string },
): Promise<unknown> {
  const [protocol, number] = port.split('/')
  const device = `/dev/${protocol}/${to.address('public')}/${number}`
  const script = `for length in 1 9 200 1400 1400; do exec 3<>${device} || exit; head -c $length /dev/urandom >&3; exec 3>&-; done; echo sent`
  return expressway.story.expect(
    message('step.sends-garbage-to-port', '{node} sends garbage to port {port} of {other}', {
      node: from,
      port,
      other: to,
    }),
    {
      check: 'console-as-documented',
      expected: 'sent',
      // Sending by UDP also succeeds if the port is closed, so it proves nothing about the port.
      rows: protocol === 'tcp' ? ['EXP-18'] : [],
      acts: true,
      look: async signal => {
        const said = await expressway.enterAsRoot(from, `bash -c '${script}' 2>&1`, signal)
        return { value: said, satisfied: said.trim().endsWith('sent'), observed: said.trim() }
      },
    },
  )
}
