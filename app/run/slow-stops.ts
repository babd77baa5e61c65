// Names each container that stopped cleanly only because Haywire gave it more time than `docker stop` would.
import type { ScenarioView } from '../../harness/check.ts'
import { sayMs } from '../../harness/time/duration.ts'

/** One note for each node, however often it was stopped. */
export function slowStops({ events }: Pick<ScenarioView, 'events'>): string[] {
  const stops = events.flatMap(event =>
    event.type === 'fault' && event.stop && !event.stop.killed ? { ...event.stop, node: event.node } : [],
  )
  return [...Map.groupBy(stops, ({ node }) => node)].map(([node, own]) => {
    const longestMs = Math.max(...own.map(({ waitedMs }) => waitedMs))
    return `${node} took ${sayMs(longestMs)} to stop (\`docker stop\` would kill it: set \`stop_grace_period\`)`
  })
}
