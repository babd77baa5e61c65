// A fault that restarts a peer's software. Sessions and calls end, and the peer is back once it serves its login page.
import { AccessError } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { eventually } from '../../../time/eventually.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { timeoutsFor } from '../limits.ts'
import { ExpresswayConsole, observeWhetherAway } from '../access/console.ts'
import type { ExpresswayTarget } from '../target.ts'
import { showsLogin } from '../access/api.ts'
import { Unanswered } from '../../../access/unanswered.ts'

/** The console answers before the restart begins. */
const goneWithin: Duration = '60s'

type Restarted = Record<string, never>

export function restarted(node: NodeLike): Fault<Restarted> {
  return { kind: 'restarted', node: nameOf(node), parameters: {}, title: commandOn('xCommand Restart', node) }
}

export const restartedKind: FaultKind<Restarted> = {
  name: 'restarted',
  what: 'Restarts a peer’s software (xCommand Restart).',
  details: 'Saved changes take effect, and the other peers lose it meanwhile. Healing waits until the web UI is back.',
  effect: () => 'off',
  needs: [],
  step: { make: node => restarted(node) },

  async inject(_parameters, node, { access, signal }) {
    await new ExpresswayConsole(access).enter(node, 'xCommand Restart', signal).catch((error: unknown) => {
      // The restart may end the session before the answer arrives.
      if (!(error instanceof AccessError) || error.kind !== 'broken' || error instanceof Unanswered) throw error
    })
  },

  prove: (_parameters, node, context) => proveAway(node, goneWithin, context),
  heal: () => Promise.resolve(),
  proveHealed: (_parameters, node, context) => proveBack(node, timeoutsFor(context.access.target).outage, context),
  plan: (_parameters, node) => ({
    do: [`in the console of ${node}: xCommand Restart`],
    proof: [`${node} stops answering`],
  }),

  undo: (_parameters, node) => `wait until ${node} shows its login page`,
}

export function proveAway(node: string, within: Duration, { access, signal }: FaultContext): Promise<Proof> {
  const console = new ExpresswayConsole(access)
  return proofOf(eventually(`${node} is down`, until => observeWhetherAway(console, node, until), { within, signal }))
}

export function proveBack(node: string, within: Duration, { access, signal }: FaultContext): Promise<Proof> {
  return proofOf(
    eventually(
      `${node} is back`,
      async until => {
        const isThere = await showsLogin(node, access.target as ExpresswayTarget, until)
        return {
          value: isThere,
          satisfied: isThere,
          observed: isThere ? 'it shows its login page' : 'no login page yet',
        }
      },
      { within, every: '100ms', signal },
    ),
  )
}
