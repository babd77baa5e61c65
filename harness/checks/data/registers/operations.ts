// The operations on each register, grouped by the value that they wrote or returned. No value is written twice, so
// every read belongs to exactly one write.
import type { OpEvent } from '../../../history/history.ts'
import { registerOps } from '../../../workload/register-ops.ts'
import { evidenceOf, memoized } from '../../analysis/evidence.ts'
import { finding, type Finding } from '../../analysis/findings.ts'
import { atTime } from '../../analysis/format.ts'

export interface RegisterOperation {
  f: string
  key: string
  /** the node or endpoint that was asked; undefined if the client connected as it usually does */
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
  /** the read that was answered first */
  firstRead: RegisterOperation | undefined
  /** the read that was sent last */
  lastRead: RegisterOperation | undefined
  /** the time by which it was certainly stored; a register is empty from the beginning */
  storedBy: number
}

export interface RegisterHistory {
  /** in order of invocation, including those that failed */
  writes: RegisterOperation[]
  /** likewise the reads before recovery, by the node that was asked */
  reads: Map<string | undefined, RegisterOperation[]>
  finalReads: RegisterOperation[]
  /** how many of `writes` and of `reads` succeeded */
  succeeded: { writes: number; reads: number }
  /** the versions of each register; the first is the empty one */
  registers: Version[][]
  odd: Finding[]
}

/** A register while it is indexed. It has no `versions` once a value was written twice: it cannot be judged. */
interface Register {
  versions: Map<string | null, Version> | undefined
  /** Most reads return the value of the previous operation, which saves a lookup. */
  latest: Version
}

/** It indexes everything in one pass, because each pass over a million operations takes a noticeable time. */
export const registersOf = memoized((view): RegisterHistory => {
  const succeeded = { writes: 0, reads: 0 }
  const history: RegisterHistory = { writes: [], reads: new Map(), finalReads: [], succeeded, registers: [], odd: [] }
  const registers = new Map<string, Register>()
  forEachOperation(evidenceOf(view).ops, history.odd, operation => {
    addAttempt(history, operation)
    let register = registers.get(operation.key)
    if (!register) registers.set(operation.key, (register = emptyRegister()))
    addEvidence(register, operation, history.odd)
  })
  return { ...history, registers: [...registers.values()].map(({ versions }) => [...(versions?.values() ?? [])]) }
})

export function isWrite({ f }: Pick<RegisterOperation, 'f'>): boolean {
  return f === registerOps.set
}

/** The operation whose answer first proved that the version was stored. Undefined if nothing proves it. */
export function firstProof({ write, firstRead }: Version): RegisterOperation | undefined {
  return write?.outcome === 'ok' && !(firstRead && firstRead.completed < write.completed) ? write : firstRead
}

function forEachOperation(
  events: readonly OpEvent[],
  invalid: Finding[],
  visit: (operation: RegisterOperation) => void,
): void {
  let previous: OpEvent | undefined
  for (const event of events) {
    const { t, id, f, key, node, phase, tookMs = NaN, value = null } = event
    // A line that is in the file twice is one event.
    if (key === undefined || (previous?.id === id && previous.t === t)) continue
    previous = event
    const hasValue = typeof value === 'string' || (value === null && !isWrite(event))
    if (!hasValue || phase === 'invoke' || !(tookMs >= 0))
      invalid.push(finding(`the ${f} of register ${key} ${atTime(t)} has no valid result`, t))
    else {
      const completed = phase === 'ok' ? t + tookMs : Infinity
      visit({ f, key, node, invoked: t, completed, outcome: phase, value })
    }
  }
}

function addAttempt({ writes, reads, finalReads, succeeded }: RegisterHistory, operation: RegisterOperation): void {
  const { f, node, outcome } = operation
  if (f === registerOps.finalGet) finalReads.push(operation)
  else if (isWrite(operation)) {
    writes.push(operation)
    if (outcome === 'ok') succeeded.writes += 1
  } else if (f === registerOps.get) {
    const earlier = reads.get(node)
    if (earlier) earlier.push(operation)
    else reads.set(node, [operation])
    if (outcome === 'ok') succeeded.reads += 1
  }
}

function emptyRegister(): Register {
  const latest = versionOf(null)
  return { versions: new Map([[null, latest]]), latest }
}

function addEvidence(register: Register, operation: RegisterOperation, invalid: Finding[]): void {
  const { versions, latest } = register
  const { key, value, outcome, invoked, completed } = operation
  if (!versions || (!isWrite(operation) && outcome !== 'ok')) return
  let version = latest.value === value ? latest : versions.get(value)
  if (!version) versions.set(value, (version = versionOf(value)))
  register.latest = version
  version.storedBy = Math.min(version.storedBy, completed)
  if (!isWrite(operation)) addRead(version, operation)
  else if (!version.write) version.write = operation
  else {
    invalid.push(finding(`register ${key} was set to the same value again ${atTime(invoked)}`, invoked))
    register.versions = undefined
  }
}

function versionOf(value: string | null): Version {
  const storedBy = value === null ? -Infinity : Infinity
  return { write: undefined, value, reads: [], firstRead: undefined, lastRead: undefined, storedBy }
}

function addRead(version: Version, read: RegisterOperation): void {
  const { firstRead, lastRead } = version
  // An empty array would grow to 17 places, and most versions have few reads.
  if (firstRead) version.reads.push(read)
  else version.reads = [read]
  if (!firstRead || read.completed < firstRead.completed) version.firstRead = read
  if (!lastRead || read.invoked > lastRead.invoked) version.lastRead = read
}
