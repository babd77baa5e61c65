// Prints one simulated run in detail, and keeps its folder.
import { rmSync } from 'node:fs'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { displayId } from '../../../harness/history/stored-ids.ts'
import type { Case } from '../case.ts'
import { simulate } from '../simulate.ts'
import { examine, shrink } from '../truth/properties.ts'

/** Resolves with false if the verdict is wrong. */
export async function showRun(given: Case, seedToShrink: number | undefined): Promise<boolean> {
  const keepIn = `runs/model/${given.seed}`
  rmSync(keepIn, { recursive: true, force: true })
  console.log(`Case: ${JSON.stringify(given)}\nFolder: ${keepIn}\n`)
  const { events, verdict, exitCode } = await simulate(given, { keepIn })
  for (const event of events) {
    const line = lineFor(event)
    if (line) console.log(`${(event.t / 1000).toFixed(1).padStart(7)} s  ${line}`)
  }
  const { outcome, why } = await examine(given)
  console.log(`\nVerdict: ${verdict}, exit code ${exitCode}\nCompared with the truth: ${outcome}: ${why}`)
  if (seedToShrink !== undefined) console.log(await shrink(seedToShrink))
  return outcome !== 'wrong'
}

function lineFor(event: HistoryEvent): string | undefined {
  switch (event.type) {
    case 'scenario':
      return `${displayId('scenario', event.scenario)}: ${event.error ?? event.phase}`
    case 'fault':
      return `${displayId('fault', event.fault)} on ${event.node}: ${event.phase}`
    case 'step':
      return event.phase === 'end' ? `  ${event.title}: ${event.observed ?? 'done'}` : undefined
    case 'verdict':
      return `${event.verdict} ${displayId('check', event.check)}: ${event.why}`
    default:
      return undefined
  }
}
