// Makes and undoes the `change` of an `inSync` item. It is journalled like a fault, so any process can undo it.
import { quote, type Access } from '../../../access.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { inShell, longestTimeoutMs } from '../../../faults/custom.ts'
import { bootLimitMs } from '../../../leases/limits.ts'
import { runFor } from '../../../own-commands.ts'
import { dataNodesOf } from '../../../target.ts'
import { messageOf } from '../../../text/error-text.ts'
import { eventually, type PollResult } from '../../../time/eventually.ts'
import { askNodes } from '../on-nodes.ts'
import type { DescribedTarget } from '../target.ts'
import type { ItemChange } from './keys.ts'

type Change = ItemChange & { item: string }

export function changeOf(item: string, commands: ItemChange, node: string): Fault<Change> {
  const title = `the change to \`inSync.${item}\``
  return { kind: inSyncChangeKind.name, node, title, parameters: { ...commands, item }, isChange: true }
}

export const inSyncChangeKind: FaultKind<Change> = {
  name: 'in-sync-change',
  what: 'Changes an `inSync` item while a node is away, to test that the change reaches every node.',
  effect: () => 'unharmed',
  needs: ['in-sync'],
  lastsMs: longestTimeoutMs,

  prepare: (change, node, context) => requireValidSyntax(change, node, context).then(() => change),
  inject: (change, node, context) => runChange('do', change, node, context),
  // The scenario reads the item to see what the commands did.
  prove: async () => ({ proven: true, evidence: '`do` exited 0' }),
  proveHealed: async () => ({ proven: true, evidence: '`undo` exited 0' }),

  /** The cluster may still be recovering, and its primary may have moved. */
  async heal(change, origin, { access, signal }) {
    let firstTry: number | undefined
    const undo = async (signal: AbortSignal): Promise<PollResult<undefined>> => {
      const node = await writableNode(origin, access as Access<DescribedTarget>, signal)
      if (node === undefined) return { value: undefined, satisfied: false, observed: 'not exactly one node is primary' }
      firstTry ??= performance.now()
      const failure = await runChange('undo', change, node, { access, signal }).then(() => undefined, messageOf)
      const final = performance.now() - firstTry > longestTimeoutMs
      return { value: undefined, satisfied: failure === undefined, observed: failure ?? 'it exited 0', final }
    }
    await eventually('`undo` exits 0', undo, { within: `${bootLimitMs(access.target)}ms`, every: '2s', signal })
  },

  undo: ({ undo }, node) => `on the primary (the change was made on ${node}): ${undo.trim()}`,
}

/** For `--plan`. */
export function plannedChanges({ inSync = {} }: DescribedTarget): string[] {
  return Object.entries(inSync).flatMap(([name, { change }]) =>
    change
      ? [
          `change: in each scenario that takes a node away, Haywire changes inSync.${name} on the primary`,
          `  by:   ${change.do.trim()}`,
          `  undo: ${change.undo.trim()}`,
        ]
      : [],
  )
}

type Context = Pick<FaultContext, 'access' | 'signal'>

export async function runChange(key: keyof ItemChange, change: Change, node: string, context: Context): Promise<void> {
  const called = `inSync.${change.item}.change.${key}`
  await runFor(node, called, inShell(change[key]), { ...context, limitMs: longestTimeoutMs })
}

/** It runs neither command. */
export async function requireValidSyntax(change: Change, node: string, context: Context): Promise<void> {
  for (const key of ['do', 'undo'] as const)
    await runChange(key, { ...change, [key]: `printf '%s\\n' ${quote(change[key])} | sh -n` }, node, context)
}

async function writableNode(
  origin: string,
  access: Access<DescribedTarget>,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { nodes, onNodes, activeActive } = access.target
  if (onNodes.holds === undefined) return origin
  // A node that stays unreachable must not prevent the undo.
  const answers = await Promise.all(dataNodesOf(nodes).map(node => askNodes(access, signal, [node]).catch(() => [])))
  const primaries = answers.flat().flatMap(([node, { holds }]) => (holds ? node : []))
  if (primaries.includes(origin)) return origin
  return primaries.length === 1 || activeActive ? primaries[0] : undefined
}
