// A virtual machine resumes with the time at which it was suspended, so healing advances its clock.
import { readFileSync } from 'node:fs'
import { asRoot, type NodeAccess } from '../on-node.ts'

/** Half of what `no-leaked-state` accepts. A time daemon slews away less than this. */
const negligibleLagMs = 250
/** The fastest sample counts: the first may have to open the connection, and a node that has just resumed is busy. */
const readingsEach = 5

/** A node's wall clock against this machine's monotonic clock, which nobody can set. */
export interface ClockReading {
  /** The monotonic clock means nothing to another machine, or after a reboot. */
  harnessBoot: string
  offsetMs: number
  errorMs: number
  /** when it was taken, on this machine's monotonic clock */
  atMs?: number
}

/** Undefined if the node's `date` cannot print nanoseconds. */
export async function readClock(node: string, context: NodeAccess): Promise<ClockReading | undefined> {
  const readings: (ClockReading | undefined)[] = []
  for (let attempt = 0; attempt < readingsEach; attempt += 1) readings.push(await readOnce(node, context))
  return readings.filter(reading => reading !== undefined).toSorted((a, b) => a.errorMs - b.errorMs)[0]
}

async function readOnce(node: string, context: NodeAccess): Promise<ClockReading | undefined> {
  const askedMs = monotonicMs()
  const said = (await asRoot(node, 'date +%s%N', context)).trim()
  const answeredMs = monotonicMs()
  if (!/^\d{19}$/.test(said)) return undefined
  return {
    harnessBoot: readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim(),
    offsetMs: Number(said) / 1e6 - (askedMs + answeredMs) / 2,
    errorMs: (answeredMs - askedMs) / 2,
    atMs: askedMs,
  }
}

/**
 * How far the node's clock has fallen behind since `before`: 0 if negligible, undefined if that cannot be known here.
 */
export async function clockLagMs(before: ClockReading, node: string, context: NodeAccess): Promise<number | undefined> {
  const now = await readClock(node, context)
  if (now?.harnessBoot !== before.harnessBoot) return undefined
  const lagMs = before.offsetMs - now.offsetMs
  // A lag longer than the freeze means that something else set the clock, so it is not corrected.
  if (lagMs > monotonicMs() - (before.atMs ?? -Infinity) + negligibleLagMs) return undefined
  return lagMs > negligibleLagMs + before.errorMs + now.errorMs ? Math.round(lagMs) : 0
}

/** Only ever steps the clock forward, and leaves alone one that the hypervisor or a time daemon has corrected. */
export async function catchUpClock(before: ClockReading, node: string, context: NodeAccess): Promise<void> {
  const lagMs = await clockLagMs(before, node, context)
  if (!lagMs) return
  // The node compares again, so that a correction made meanwhile is not applied twice.
  const step = `now=$(($(date +%s%N) / 1000000))
[ $now -lt ${Math.floor(before.offsetMs + monotonicMs() - negligibleLagMs / 2)} ] || exit 0
now=$((now + ${lagMs}))
date -s @$((now / 1000)).\${now#??????????}`
  await asRoot(node, step, context).catch((cause: Error) => {
    cause.message = `the clock of ${node} is ${lagMs} ms behind after the freeze and could not be set: ${cause.message}`
    throw cause
  })
}

function monotonicMs(): number {
  return Number(process.hrtime.bigint() / 1000n) / 1000
}
