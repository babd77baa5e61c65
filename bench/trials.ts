// Plans the crash test's trials, and strikes at their moments.
import { setTimeout as pause } from 'node:timers/promises'
import { Journal, openFaults } from '../harness/leases/journal.ts'
import { troubles, type Run } from './troubles.ts'

export interface Trial {
  trouble: string
  since: 'the first fault' | 'the start'
  afterMs: number
}

const withinMs = { 'the first fault': 5_000, 'the start': 50_000 }
const everyMs = 200

/** Takes the troubles in turn: one round during the cluster's first fault, and the next while the run starts. */
export function trialAt(index: number, random: () => number, names = Object.keys(troubles)): Trial {
  const since = Math.floor(index / names.length) % 2 === 0 ? 'the first fault' : 'the start'
  return { trouble: names[index % names.length] ?? '', since, afterMs: Math.round(random() * withinMs[since]) }
}

/** From the trial's moment on, strikes until it hits something. Resolves with nothing if the scenario ends first. */
export async function strikeAt(
  { since, afterMs }: Trial,
  run: Pick<Run, 'journal' | 'isOver'>,
  strike: () => string | undefined | Promise<string | undefined>,
): Promise<string | undefined> {
  if (since === 'the first fault') while (!run.isOver() && faultsInForce(run).length === 0) await pause(everyMs)
  for (await pause(afterMs); !run.isOver(); await pause(everyMs)) {
    const faults = faultsInForce(run)
    if (since === 'the first fault' && faults.length === 0) continue
    const hit = await strike()
    if (hit !== undefined) return `${hit}, with ${faults.join(' and ') || 'no fault'} in force`
  }
  return undefined
}

export function faultsInForce({ journal }: Pick<Run, 'journal'>): string[] {
  return openFaults(new Journal(journal).read()).map(({ fault }) => fault.kind)
}
