// Checks that the consoles, the nodes' flight records, the platform and its web UI agree on the cluster's state.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, lacks, nodesOf } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, isPartition } from '../../../checks/analysis/faults.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { outOfReach } from '../../../checks/analysis/windows.ts'
import { missingSamples, viewOf, type View, type ViewsFacts } from '../../../checks/status/consistent-status.ts'
import { questionsOnVms } from './business-vms.ts'
import { stillAlone } from './gossip-retries.ts'
import { consolesOf, gapMs, hostsShown, vmPrimaries } from './readings.ts'

/** How long a source's last answer stays valid: a few probe intervals. */
export const meantMs = { console: 15_000, flight: 1000, hosts: 25_000 } as const

export const views: ViewsFacts = {
  statement:
    'No disagreement lasts longer than the limit: between consoles and nodes about where the management VM runs and which nodes are alive, between the platform and its web UI about which hosts are connected, or between the platform and the hosts about where business VMs run.',
  agreed: 'consoles and nodes agree on where the management VM runs and which nodes are alive',
  applies: view => evidenceOf(view).samples.has('console'),
  questions: view => [
    {
      what: 'which node runs the management VM',
      views: [
        ...consolesOf(view).map(({ node, readings }) =>
          viewOf(`the console of ${node}`, readings, meantMs.console, ({ runsOn }) => runsOn.join(' and ') || null),
        ),
        ...(lacks(view, 'recorder') ? [] : [...vmPrimaries(view).held]).map(([node, samples]) =>
          viewOf(`the flight record of ${node}`, samples, meantMs.flight, held => (held ? node : null)),
        ),
      ],
    },
    {
      what: 'which nodes are alive',
      views: consolesOf(view).map(({ node, readings }) =>
        whileHeard(
          view,
          node,
          viewOf(
            `the console of ${node}`,
            readings.filter(reading => !stillAlone(view).has(reading)),
            meantMs.console,
            // A node whose own consul does not respond has no view of the other nodes.
            ({ alive }) => alive?.toSorted().join(', ') || null,
          ),
        ),
      ),
    },
    ...nodesOf(view).map(node => ({
      what: `whether the host ${node} is connected`,
      views: hostsShown(view).map(({ surface, readings }) =>
        // Ignore transitional states such as Connecting.
        viewOf(surface, readings, meantMs.hosts, ({ [node]: status = '' }) =>
          ['Connected', 'Disconnected'].includes(status) ? status : null,
        ),
      ),
    })),
    ...questionsOnVms(view),
  ],
  missing: view => [
    ...webUiUnseen(view),
    ...unreadMembers(view),
    ...nodesOf(view).flatMap(node => {
      const { readings = [], odd: invalid = [] } = consolesOf(view).find(console => console.node === node) ?? {}
      return [
        ...invalid,
        ...missingSamples(view, `the console of ${node}`, readings, gapMs.console, outOfReach(view, node, readings)),
      ]
    }),
  ],
}

/** The consoles may have disagreed, or shown a lost node as alive, in words that Haywire does not know. */
function unreadMembers(view: ScenarioView): Finding[] {
  return consolesOf(view).flatMap(({ node, readings }) => {
    const unread = readings.find(({ value }) => value?.without?.alive === 'unreadable')
    const why = `Haywire could not read the Consul members on ${node}. Add zsha-status.alive to \`readings\``
    return unread ? finding(why, unread.t) : []
  })
}

function webUiUnseen(view: ScenarioView): Finding[] {
  if (['hosts-page', 'hosts-page.address', 'hosts-page.status'].some(name => lacks(view, name))) return []
  const { readings = [] } = hostsShown(view).find(({ surface }) => surface === 'the web UI') ?? {}
  const last = readings.at(-1)
  return last && readings.every(({ value }) => value === undefined)
    ? [finding(`the web UI never showed the hosts: ${last.error ?? 'no answer'}`, last.t)]
    : []
}

/** Ignores a node's view while it is isolated, because it is then correct that it sees no other node. */
function whileHeard(view: ScenarioView, node: string, said: View): View {
  const cuts = faultsOf(view).filter(fault => fault.node === node && isPartition(fault))
  const cutOff = ({ t, end }: { t: number; end: number }) => cuts.some(fault => end >= fault.began && t <= ended(fault))
  return { ...said, looks: said.looks.map(sample => (cutOff(sample) ? { ...sample, says: null } : sample)) }
}
