// Who tells what of a ZStack cluster: each node's console, and the nodes' own records.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, lacks, nodesOf } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, unheard } from '../../../checks/analysis/faults.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { outOfReach } from '../../../checks/analysis/watch.ts'
import { unspoken, viewOf, type View, type ViewsFacts } from '../../../checks/views-agree.ts'
import { questionsOnVms } from './business-vms.ts'
import { consolesOf, gapMs, hostsShown, vmPrimaries } from './readings.ts'

/** How long a surface may be silent and still mean what it said before, in ms: some periods of its probe. */
export const meantMs = { console: 15_000, flight: 1000, hosts: 25_000 } as const

export const views: ViewsFacts = {
  statement:
    'The consoles of all nodes, and what really runs there, never disagree for longer than the bound on which node runs the management VM and which nodes are alive; nor do the platform and its web UI on which hosts are connected, or the platform and the hosts on where business VMs run.',
  agreed: 'consoles and nodes agree on where the management VM runs and on who is alive',
  applies: view => evidenceOf(view).samples.has('console'),
  questions: view => [
    {
      what: 'which node runs the management VM',
      views: [
        ...consolesOf(view).map(({ node, readings }) =>
          viewOf(`the console of ${node}`, readings, meantMs.console, ({ runsOn }) => runsOn.join(' and ') || null),
        ),
        ...(lacks(view, 'recorder') ? [] : [...vmPrimaries(view).held]).map(([node, samples]) =>
          viewOf(`the record of ${node}`, samples, meantMs.flight, held => (held ? node : null)),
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
            readings,
            meantMs.console,
            // A node whose own consul does not answer says nothing of the others.
            ({ alive }) => alive?.toSorted().join(', ') || null,
          ),
        ),
      ),
    },
    ...nodesOf(view).map(node => ({
      what: `whether the host ${node} is connected`,
      views: hostsShown(view).map(({ surface, readings }) =>
        // On its way from one to the other it is neither.
        viewOf(surface, readings, meantMs.hosts, ({ [node]: status = '' }) =>
          ['Connected', 'Disconnected'].includes(status) ? status : null,
        ),
      ),
    })),
    ...questionsOnVms(view),
  ],
  missing: view => [
    ...webUiUnseen(view),
    ...nodesOf(view).flatMap(node => {
      const { readings = [], odd = [] } = consolesOf(view).find(console => console.node === node) ?? {}
      return [
        ...odd,
        ...unspoken(view, `the console of ${node}`, readings, gapMs.console, outOfReach(view, node, readings)),
      ]
    }),
  ],
}

function webUiUnseen(view: ScenarioView): Finding[] {
  if (lacks(view, 'hosts-page')) return []
  const { readings = [] } = hostsShown(view).find(({ surface }) => surface === 'the web UI') ?? {}
  const last = readings.at(-1)
  return last && readings.every(({ value }) => value === undefined)
    ? [finding(`the web UI never showed the hosts: ${last.error ?? 'no answer'}`, last.t)]
    : []
}

/** One that is cut off sees nobody, and is right. */
function whileHeard(view: ScenarioView, node: string, said: View): View {
  const cuts = faultsOf(view).filter(fault => fault.node === node && unheard(fault))
  const cutOff = ({ t, end }: { t: number; end: number }) => cuts.some(fault => end >= fault.began && t <= ended(fault))
  return { ...said, looks: said.looks.map(sample => (cutOff(sample) ? { ...sample, says: null } : sample)) }
}
