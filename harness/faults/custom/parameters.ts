// What the journal keeps of a user's fault, and on which machine each of its parts runs.
import { AccessError } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import type { Effect } from '../../history/history.ts'
import { introduction, nodeOf } from '../../own-commands.ts'
import type { Source } from '../../target/keys/source.ts'
import { dataNodesOf, type Target } from '../../target/target.ts'
import type { Baseline } from '../baseline.ts'

export interface FaultSource extends Source {
  on?: string | undefined
  manual?: string | undefined
  /** the proof holds if the source answers no */
  negated?: true
}

/** A string runs as root on the victim, in `sh -e`. */
export type FaultStep = string | FaultSource

export interface CustomFault {
  /** only a switchover that leaves nothing behind lacks `proveUndone` */
  commands: { inject: FaultStep; prove: FaultStep; undo?: FaultStep; proveUndone?: FaultStep }
  /** environment variables for the commands */
  env?: Record<string, string>
  effect: Effect
  /** how long each command may take, and how long a proof is repeated */
  timeoutMs: number
  /** the cluster may repair it before Haywire does */
  mayEndByItself: boolean
  /** the file that defined it, for people; it is never loaded from here */
  module: string
  /** the node that `on: peer` means, once it has been chosen */
  peer?: string
  /** what `prove` showed before the fault, without secrets, if no exit code tells its "no" from an error */
  usualAnswer?: string
  /** what an exact `prove` selected before the fault, if that stands in for `proveUndone` */
  baseline?: Baseline
}

export type Field = keyof CustomFault['commands']

/** A fault with its victim. */
export interface Aimed<Context = Pick<FaultContext, 'access' | 'signal'> & { lease?: string }> {
  fault: CustomFault
  node: string
  context: Context
}

export const anyPeer = 'peer'

/** The `undo` of a fault that leaves nothing behind. */
export const nothing = ':'

export function machineFor(step: FaultStep | undefined, { peer }: CustomFault, victim: string): string {
  const on = typeof step === 'object' ? step.on : undefined
  return (on === anyPeer ? peer : undefined) ?? on ?? victim
}

export function isOnVictim(step: FaultStep | undefined, fault: CustomFault, victim: string): boolean {
  return typeof step === 'string' || (step?.command !== undefined && machineFor(step, fault, victim) === victim)
}

/** The nodes that `on: peer` may mean. */
export function peersOf(victim: string, target: Target): string[] {
  if (nodeOf(target, anyPeer)) return [anyPeer]
  return dataNodesOf(target.nodes).flatMap(({ name }) => (name === victim ? [] : name))
}

/** Chooses the first other node that answers, if a part runs on a peer. */
export async function withPeer({ fault, node, context: { access, signal } }: Aimed): Promise<CustomFault> {
  if (!Object.values(fault.commands).some(step => machineFor(step, fault, node) === anyPeer)) return fault
  for (const peer of peersOf(node, access.target))
    if ((await access.knock(peer, { withinMs: 3000, signal })) === 'accepts') return { ...fault, peer }
  throw new AccessError('unreachable', `\`on: peer\` needs another node than ${node}, and none answers`)
}

/** They name the victim, wherever a part runs. */
export function variablesFor({ env }: CustomFault, victim: string, target?: Target): Record<string, string> {
  const known = target && nodeOf(target, victim)
  return { HAYWIRE_NODE: victim, ...(known && introduction(known)), ...env }
}

export function taskOf(step: FaultStep | undefined): string | undefined {
  return typeof step === 'object' ? step.manual : undefined
}
