// The operations on each register, grouped by the value that they wrote or returned. No value is written twice, so
// every read belongs to exactly one write.
import type { OpEvent } from '../../history/history.ts'
import { registerOps } from '../../workload/register-ops.ts'
import { evidenceOf, memoized } from '../analysis/evidence.ts'
import { finding, type Finding } from '../analysis/findings.ts'
import { atTime } from '../analysis/say.ts'

export interface RegisterOperation {
  f: string
  key: string
  /** the node that was asked; undefined for the clients' usual endpoint */
  node: string | undefined
  invoked: number
  /** Infinity unless it succeeded: an indeterminate write may take effect at any later time */
  completed: number
  outcome: 'ok' | 'fail' | 'info'
  /** null if the register had no value */
  value: string | null
}

/** One value of a register, with all the evidence of it. */
export interface Version {
  /** undefined for the empty register, and for a value that no client wrote */
  write: RegisterOperation | undefined
  value: string | null
  /** the successful reads that returned it */
  reads: RegisterOperation[]
}

export interface RegisterHistory {
  /** in order of invocation, including those that failed */
  operations: RegisterOperation[]
  /** the versions of each register; the first is the empty one */
  registers: Version[][]
  odd: Finding[]
}

export const registersOf = memoized((view): RegisterHistory => {
  const odd: Finding[] = []
  const operations = operationsIn(evidenceOf(view).ops, odd)
  const registers = [...Map.groupBy(operations, ({ key }) => key).values()].map(all => versionsOf(all, odd))
  return { operations, registers, odd }
})

export function isWrite({ f }: Pick<RegisterOperation, 'f'>): boolean {
  return f === registerOps.set
}

/** The operation whose answer first proved that the version was stored. Undefined if nothing proves it. */
export function firstProof({ write, reads }: Version): RegisterOperation | undefined {
  let first = write?.outcome === 'ok' ? write : undefined
  for (const read of reads) if (!first || read.completed < first.completed) first = read
  return first
}

/** The time by which the version was certainly stored. A register is empty from the beginning. */
export function storedBy(version: Version): number {
  return version.value === null ? -Infinity : (firstProof(version)?.completed ?? Infinity)
}

function operationsIn(events: readonly OpEvent[], odd: Finding[]): RegisterOperation[] {
  const operations: RegisterOperation[] = []
  let previous: OpEvent | undefined
  for (const event of events) {
    const { t, id, f, key, node, phase, tookMs = NaN, value = null } = event
    // A line that is in the file twice is one event.
    if (key === undefined || (previous?.id === id && previous.t === t)) continue
    previous = event
    const hasValue = typeof value === 'string' || (value === null && !isWrite(event))
    if (!hasValue || phase === 'invoke' || !(tookMs >= 0))
      odd.push(finding(`the ${f} of register ${key} ${atTime(t)} has no valid result`, t))
    else {
      const completed = phase === 'ok' ? t + tookMs : Infinity
      operations.push({ f, key, node, invoked: t, completed, outcome: phase, value })
    }
  }
  return operations
}

/** A register with a value that was written twice cannot be judged, so it has no versions. */
function versionsOf(operations: RegisterOperation[], odd: Finding[]): Version[] {
  const versions = new Map<string | null, Version>([[null, { write: undefined, value: null, reads: [] }]])
  for (const operation of operations) {
    const { key, value, outcome, invoked } = operation
    if (!isWrite(operation) && outcome !== 'ok') continue
    let version = versions.get(value)
    if (!version) versions.set(value, (version = { write: undefined, value, reads: [] }))
    if (!isWrite(operation)) version.reads.push(operation)
    else if (!version.write) version.write = operation
    else {
      odd.push(finding(`register ${key} was set to the same value again ${atTime(invoked)}`, invoked))
      return []
    }
  }
  return [...versions.values()]
}
