// Records a node's version before an upgrade, and restores it at the end whatever happens.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { message } from '../../message.ts'
import type { OwnUpgrade } from '../../target/target.ts'
import { install, sayCommand, untilInstalled, upgradeLimitMs, versionOf } from './upgrade.ts'
import { storedId } from '../../history/stored-ids.ts'

interface RestoreVersion extends Required<Pick<OwnUpgrade, 'version' | 'back'>> {
  /** the node's version, set by `prepare` */
  former?: string
}

export function restoreVersion(node: NodeLike, { version, back }: RestoreVersion): Fault<RestoreVersion> {
  return {
    kind: storedId('fault', 'restore-version'),
    node: nameOf(node),
    parameters: { version, back },
    title: message('fault.let-have-another-version-for-while', 'record the version of {node}, to restore it later', {
      node: nameOf(node),
    }),
  }
}

/** `untilHealthy` runs before each node's turn, because the previous node may still be rejoining the cluster. */
export const restoreVersionKind = (
  untilHealthy: (context: FaultContext) => Promise<void>,
): FaultKind<RestoreVersion> => ({
  name: storedId('fault', 'restore-version'),
  what: "Records a node's version before an upgrade, and restores it at the end.",
  details: 'If the version has changed, healing runs `upgrade.rollback` from the target file.',
  effect: () => 'unharmed',
  mechanism: 'rollback',
  needs: ['upgrade'],
  lastsMs: upgradeLimitMs,

  async prepare(parameters, node, context) {
    return { ...parameters, former: await versionOf(node, parameters.version, context) }
  },

  inject: async () => undefined,
  prove: async ({ former }, node) => ({ proven: true, evidence: `${node} runs ${former}` }),

  async heal({ version, back, former }, node, context) {
    await untilInstalled(node, back, context)
    // After an interrupted upgrade, the node may report no version.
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

  plan: ({ version }, node) => ({
    do: [sayCommand(version, node)],
    proof: ['it prints a version'],
  }),

  undo: ({ back }, node) => sayCommand(back, node),
})
