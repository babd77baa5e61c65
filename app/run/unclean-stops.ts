// Names each graceful stop that ended in a kill or needed extra time, with the edit that would change that.
import type { ScenarioView } from '../../harness/check.ts'
import type { StopEnding } from '../../harness/history/schema/fault.ts'
import { sayMs } from '../../harness/time/duration.ts'

/** One note for each node, however often it was stopped. */
export function uncleanStops({ events }: Pick<ScenarioView, 'events'>): string[] {
  const stops = events.flatMap(event =>
    event.type === 'fault' && event.stop ? { ...event.stop, node: event.node } : [],
  )
  const worstFirst = stops.toSorted((a, b) => Number(!a.killed) - Number(!b.killed) || b.waitedMs - a.waitedMs)
  return [...Map.groupBy(worstFirst, ({ node }) => node)].flatMap(([node, [stop]]) => (stop ? say(node, stop) : []))
}

function say(node: string, stop: StopEnding): string {
  const { killed, waitedMs } = stop
  if (!killed) return `${node} took ${sayMs(waitedMs)} to stop (\`docker stop\` would kill it: ${giveTime})`
  const [what, edit] = killOf(stop)
  return `no graceful stop of ${node} was tested: ${what} after ${sayMs(waitedMs)} (${edit})`
}

const giveTime = 'set `stop_grace_period`'

function killOf({ of, killed, units = [] }: StopEnding): [what: string, edit: string] {
  if (of === 'unit') return [`systemd ended ${units.join(' and ')} by force`, 'check `KillSignal` and `TimeoutStopSec`']
  if (of === 'pod')
    return ['the kubelet killed it', 'start the server with `exec`, or raise `terminationGracePeriodSeconds`']
  const reachServer = 'start the server with `exec` in the entrypoint, or set `stop_signal`'
  if (killed === 'signal-ignored')
    return ['its PID 1 ignores the stop signal, and was killed', `${reachServer} or \`onNodes.stop\``]
  return killed === 'timeout'
    ? ['the engine killed it', `${reachServer}, \`stop_grace_period\` or \`onNodes.stop\``]
    : ['it ended with SIGKILL', 'check `stop_signal` and the entrypoint, or set `onNodes.stop`']
}
