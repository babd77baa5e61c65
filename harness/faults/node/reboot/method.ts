// What differs between the reboots of machines, appliances and containers: the request, and the sign of a new boot.
import { isUnanswered } from '../../../running-actions.ts'
import type { FaultContext, FaultPlan, Proof } from '../../../fault.ts'
import { longForm, runSource } from '../../../source.ts'
import type { SourceLike } from '../../../target/keys/source.ts'
import type { Target } from '../../../target/target.ts'
import type { Duration } from '../../../time/duration.ts'

export type BootState = 'down' | 'unchanged' | 'rebooted'

export interface Before {
  /** what the method's `inspect` has returned */
  boot: string
  /** in ms since 1970 */
  atMs: number
}

export interface RebootSources {
  reboot: SourceLike
  /** its value is the time since the node's boot */
  uptime: SourceLike
}

export type Reaching = Pick<FaultContext, 'access' | 'signal'>

export interface RebootMethod {
  /** how often to call `stateOf` */
  every: Duration
  /** set if the success of `request` proves that the node went down */
  proof?: Proof
  whyImpossible?(node: string, target: Target): string | undefined
  /** Identifies the present boot, and changes nothing. Rejects if a reboot would be unsafe, or could not be proven. */
  inspect(node: string, context: Reaching): Promise<string>
  request(before: Before, node: string, context: Reaching & Pick<FaultContext, 'stopped'>): Promise<string | void>
  /** Completes a request of several parts that has stopped halfway. */
  finish?(before: Before, node: string, context: FaultContext): Promise<void>
  /** May reject with an AccessError while the node is down. */
  stateOf(before: Before, node: string, context: Reaching): Promise<BootState>
  plan(node: string, target: Target): Pick<FaultPlan, 'do' | 'proof'>
}

/** A reboot may end the session before the answer arrives. The proof decides whether it has worked. */
export function ignoreLostSession(error: unknown): undefined {
  if (!isUnanswered(error)) throw error
}

export function requestBy(source: SourceLike, node: string, context: Reaching): Promise<string | undefined> {
  return runSource(source, { ...context, node, called: 'reboot' }).catch(ignoreLostSession)
}

export function whyNotOnNode(source: SourceLike): string | undefined {
  const { clientCommand, module } = longForm(source)
  if ((clientCommand ?? module) === undefined) return undefined
  return '`onNodes.reboot` would run on the test host; give it a `command`, `url` or `page`'
}

/** A command to a silent node would wait for its timeout, and see the node's return late. */
export async function acceptsLogins(node: string, { access, signal }: Reaching): Promise<boolean> {
  // A lost packet is sent again after 1 s.
  return (await access.knock(node, { withinMs: 1500, signal })) === 'accepts'
}
