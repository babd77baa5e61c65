// Helpers for all faults: run a root command on a node, and handle a node that is powered off.
import { type Power, AccessError, type Access, type CommandOptions } from '../access.ts'
import type { Duration } from '../time/duration.ts'
import { eventually, NotObserved, type PollResult } from '../time/eventually.ts'
import type { FaultContext, Proof } from '../fault.ts'
import { isOff } from '../leases/fenced-nodes.ts'
import { offWithin } from '../leases/limits.ts'

/** A command that takes longer than this counts as hung, in ms. */
const commandLimitMs = 20_000

/**
 * As long as systemd gives a service to start, and to stop, unless its unit says otherwise (DefaultTimeoutStartSec=).
 */
export const serviceMs = 90_000
/** The same, plus time for systemd to report the result. */
export const serviceWithin: Duration = '100s'

/** All that a command on a node needs. */
export interface NodeAccess {
  access: Pick<Access, 'root' | 'container'>
  signal: AbortSignal
}

/** Runs a command as root; `lastsMs` is its expected duration. Throws with its output unless it exits 0. */
export async function asRoot(
  node: string,
  command: string,
  { access, signal, lastsMs = 0, userEnv }: NodeAccess & Pick<CommandOptions, 'userEnv'> & { lastsMs?: number },
): Promise<string> {
  const timeoutMs = commandLimitMs + lastsMs
  const { code, stdout, stderr } = await access.root(node).run(command, { signal, timeoutMs, userEnv })
  if (code !== 0) throw new Error(`${node}: ${(stderr || stdout).trim() || `exited ${code}`}`)
  return stdout
}

/** Runs the work. Resolves with `off` if it fails because the node is powered off, which ends in-memory faults. */
export async function unlessOff<T>(
  node: string,
  { access, signal }: FaultContext,
  work: () => Promise<T>,
): Promise<T | 'off'> {
  try {
    return await work()
  } catch (error) {
    if (
      error instanceof AccessError &&
      ['unreachable', 'timeout', 'broken'].includes(error.kind) &&
      (await isOff(node, access, signal))
    )
      return 'off'
    throw error
  }
}

export const goneWithPower: Proof = {
  proven: true,
  evidence: 'the node is powered off, which has ended the fault',
}

/** Turns a wait into a proof, with its last observation as the evidence or the reason. */
export async function proofOf(wait: Promise<{ observed: string }>): Promise<Proof> {
  try {
    return { proven: true, evidence: (await wait).observed }
  } catch (error) {
    if (error instanceof NotObserved) return { proven: false, why: error.message }
    throw error
  }
}

/** Waits until the power driver reports that the machine is off. */
export function proveOff(power: Power, machine: string, signal: AbortSignal): Promise<Proof> {
  const observe = async (signal: AbortSignal): Promise<PollResult<string>> => {
    const value = await power.status(signal)
    return { value, satisfied: value === 'off', observed: `power is ${value}` }
  }
  return proofOf(eventually(`${machine} is off`, observe, { within: offWithin, signal }))
}

/** Rejects unless powering the machine off and on would leave it as it is now. */
export async function requireRestorable(machine: string, power: Power, signal: AbortSignal): Promise<void> {
  await power.requireReturn?.(signal)
  const outlet = await power.partlyOff?.(signal)
  if (outlet !== undefined)
    throw new Error(
      `${machine} has no power from ${outlet}, which a heal would switch on. ` +
        'Switch it on, or remove it from the target file',
    )
}
