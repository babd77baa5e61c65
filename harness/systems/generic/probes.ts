// The probes of `isPrimary`, `healthCheck` and `replicatesFrom`, which share one sampler on each node.
import { takeIn, type KnownFacts } from '../../history/facts.ts'
import { HistoryTail } from '../../history/tail.ts'
import { flightRecordOf } from '../../probes/flight-record.ts'
import { everyPeriod } from '../../probes/schedule.ts'
import type { SlowProbe } from '../contract/system.ts'
import type { NodeWord } from './on-nodes.ts'
import { statusCommandsOn } from './sampler/commands.ts'
import { NodeWatch } from './sampler/watch.ts'
import type { GenericTarget } from './target.ts'

type Probe = SlowProbe<GenericTarget>

/** How often the samples are collected from each node, in ms. */
const collectEveryMs = 250

export function slowProbes(target: GenericTarget): Probe[] {
  const commands = target.nodes.flatMap(({ name }) => statusCommandsOn(target, name))
  if (commands.length === 0) return []
  const shared = { awaited: true, start: () => undefined }
  return [
    // The first entry starts all of them.
    ...target.nodes.map(({ name: node }, index) => ({
      probe: 'flight',
      node,
      fact,
      awaited: false,
      start: index === 0 ? watchNodes : shared.start,
    })),
    ...target.nodes.map(({ name: node }) => ({ probe: 'word', node, fact, ...shared })),
    ...commands.flatMap(({ probe, node }) => (probe === 'upstream' ? { probe, node, ...shared } : [])),
  ]
}

function watchNodes({ access, context, looking: sampling }: Parameters<Probe['start']>[0]): void {
  const watches = access.target.nodes.map(
    ({ name }) => new NodeWatch(access, name, flightRecordOf(context.run), sampling),
  )
  const history = new HistoryTail(context.historyPath)
  const roles: KnownFacts = new Map()
  sampling.signal.addEventListener('abort', () => history.close())
  everyPeriod(
    collectEveryMs,
    () => {
      const events = history.read()
      const flights = events.filter(event => event.type === 'sample' && event.probe === 'flight')
      const roleChanged = takeIn(flights, roles, [{ probe: 'flight', fact }])
      for (const watch of watches) watch.tick(events, roleChanged)
    },
    sampling,
  )
}

/** Without the commands' output, which may differ each time. */
function fact(value: unknown): unknown {
  const { holds, whole: healthy, services } = value as NodeWord
  return [holds, healthy, services]
}
