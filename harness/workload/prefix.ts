// Names test data. Each workload of a run has its own prefix, so that it reads back and removes only its own data.
import type { Target } from '../target/target.ts'
import { now, type RunClock } from '../time/clock.ts'

/** `kind` sets it apart from the records. Six digits fit between the prefix and `longestName`. */
export function testDataPrefix(
  { workload }: Pick<Target, 'workload'>,
  {
    run,
    clock,
    kind,
    longestName = 120,
  }: { run: string; clock: RunClock; kind?: string; longestName?: number | undefined },
): string {
  const end = `${kind === undefined ? '' : `${kind}-`}${Math.round(now(clock)).toString(36)}-`
  const room = longestName - `${workload?.prefix}--${end}000000`.length
  return `${workload?.prefix}-${run.replaceAll(/[^\w.-]/g, '-').slice(0, Math.min(80, room))}-${end}`
}
