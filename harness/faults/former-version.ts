// Before a node gets another version its former one is noted, and whatever happens it is brought back in the end.
import { nameOf, type NodeLike } from '../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../fault.ts'
import { message } from '../message.ts'
import type { OwnUpgrade } from '../target.ts'
import { install, sayCommand, untilInstalled, upgradeLimitMs, versionOf } from './upgrade.ts'

interface FormerVersion extends Required<Pick<OwnUpgrade, 'version' | 'back'>> {
  /** what it runs, from `prepare` on */
  former?: string
}

export function formerVersion(node: NodeLike, { version, back }: FormerVersion): Fault<FormerVersion> {
  return {
    kind: 'former-version',
    node: nameOf(node),
    parameters: { version, back },
    title: message('fault.let-have-another-version-for-while', 'let {node} have another version for a while', {
      node: nameOf(node),
    }),
  }
}

/** `untilHealthy` comes before each node's turn: the node before it may still be on its way back into the cluster. */
export const formerVersionKind = (
  untilHealthy: (context: FaultContext) => Promise<void>,
): FaultKind<FormerVersion> => ({
  name: 'former-version',
  what: 'What a node runs is noted before it is upgraded, and brought back in the end.',
  details: 'Where the node has another version then, the command of the target file restores the former one.',
  effect: () => 'unharmed',
  needs: ['upgrade'],
  lastsMs: upgradeLimitMs,

  async prepare(parameters, node, context) {
    return { ...parameters, former: await versionOf(node, parameters.version, context) }
  },

  inject: async () => undefined,
  prove: async ({ former }, node) => ({ proven: true, evidence: `${node} runs ${former}` }),

  async heal({ version, back, former }, node, context) {
    await untilInstalled(node, back, context)
    // One that was broken off in the middle may say nothing.
    const is = await versionOf(node, version, context).catch(() => undefined)
    context.signal.throwIfAborted()
    if (is === former) return
    await untilHealthy(context)
    await install(node, { called: 'rollback', command: back, version }, context)
  },

  async proveHealed({ version, former }, node, context) {
    const is = await versionOf(node, version, context)
    return is === former
      ? { proven: true, evidence: `${node} runs ${is} again` }
      : { proven: false, why: `${node} runs ${is}; before: ${former}` }
  },

  undo: ({ back }, node) => sayCommand(back, node),
})
