// Makes and undoes the `change` of an `inSync` item. It is journalled like a fault, so any process can undo it.
import { quote, type Access } from '../../../access.ts'
import { KeptBrowser } from '../../../access/browser/browser.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { inShell, longestTimeoutMs } from '../../../faults/custom.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { bootLimitMs } from '../../../leases/limits.ts'
import { afterLateEffect } from '../../../faults/late-effects.ts'
import { runFor } from '../../../own-commands.ts'
import { dataNodesOf } from '../../../target/target.ts'
import { messageOf } from '../../../text/error-text.ts'
import { eventually, type PollResult } from '../../../time/eventually.ts'
import { askNodes, holdsService } from '../on-nodes.ts'
import { mostTimeoutMs } from '../sampler/pace.ts'
import type { GenericTarget } from '../target.ts'
import { serviceAt, syncedItemsOf } from './by-shard.ts'
import { statusLag } from './checks.ts'
import { mismatchesOf, type Fingerprint, type ItemReader } from './fingerprint.ts'
import type { ItemChange } from '../../../sources/keys.ts'
import { Sources } from './sources.ts'
import { placesOf } from '../../../sources/where.ts'

export interface Change extends ItemChange {
  item: string
  /** the item before the first fault; absent in the journal of an earlier version */
  original?: Fingerprint
}

/** The changes whose `undo` a scenario of this process has run, with its logins: a product may allow few. */
const undoneInScenario = new WeakMap<Change, Sources>()

export function changeOf(item: string, commands: Omit<Change, 'item'>, node: string): Fault<Change> {
  const title = `the change to \`inSync.${item}\``
  return { kind: inSyncChangeKind.name, node, title, parameters: { ...commands, item }, isChange: true }
}

export const inSyncChangeKind: FaultKind<Change> = {
  name: 'in-sync-change',
  what: 'Changes an `inSync` item while a node is away, to test that the change reaches every node.',
  effect: () => 'unharmed',
  needs: ['in-sync'],
  lastsMs: 2 * (longestTimeoutMs + statusLag.limit),

  prepare: (change, node, context) => requireValidSyntax(change, node, context).then(() => change),
  inject: (change, node, context) => runChange('do', change, node, context),
  // The scenario reads the item to see what `do` did.
  prove: async () => ({ proven: true, evidence: '`do` exited 0' }),

  heal: (change, origin, context) =>
    afterLateEffect({ commandOn: origin }, context, async () => {
      if (!undoneInScenario.has(change)) await undoIfChanged(change, origin, context)
    }),

  async proveHealed(change, origin, context) {
    const access = context.access as Access<GenericTarget>
    const { item: name, original } = change
    const item = new Map(syncedItemsOf(access.target)).get(name)
    if (!item || !original) return { proven: true, evidence: '`undo` exited 0; the item was not read, so check it' }
    await using browser = new KeptBrowser()
    const sources = undoneInScenario.get(change) ?? new Sources(access, browser, undefined, () => mostTimeoutMs / 1000)
    undoneInScenario.delete(change)
    const reader = { name, item, sources }
    const proof = await proveOriginal(original, reader, context.signal)
    if (proof.proven) return proof
    // If sync is dead, an undo on a new primary does not reach the node that was changed.
    if (await isOriginalOn(origin, original, reader, context.signal)) return proof
    const failure = await runChange('undo', change, origin, context).then(() => undefined, messageOf)
    if (failure !== undefined) return { proven: false, why: `${proof.why}\n${failure}` }
    return proveOriginal(original, reader, context.signal)
  },

  undo: ({ undo }, node) => `on the primary (the change was made on ${node}): ${undo.trim()}`,
}

type Context = Pick<FaultContext, 'access' | 'signal' | 'unproven'>

/** Runs `undo` and leaves the lease open, so that the scenario can judge how it spreads before a heal repairs that. */
export async function undoInScenario(fault: Fault<Change>, access: Access, sources: Sources): Promise<void> {
  await undoIfChanged(fault.parameters, fault.node, { access, signal: new AbortController().signal }, sources)
  undoneInScenario.set(fault.parameters, sources)
}

async function runChange(key: keyof ItemChange, change: Change, node: string, context: Context): Promise<void> {
  const called = `inSync.${change.item}.change.${key}`
  await runFor(node, called, inShell(change[key]), { ...context, limitMs: longestTimeoutMs })
}

/** It runs neither command. */
export async function requireValidSyntax(change: Change, node: string, context: Context): Promise<void> {
  for (const key of ['do', 'undo'] as const)
    await runChange(key, { ...change, [key]: `printf '%s\\n' ${quote(change[key])} | sh -n` }, node, context)
}

/** If `do` has found its name in use, `undo` would delete what the user had before. */
async function undoIfChanged(change: Change, origin: string, context: Context, sources?: Sources): Promise<void> {
  const access = context.access as Access<GenericTarget>
  const { item: name, original } = change
  const item = new Map(syncedItemsOf(access.target)).get(name)
  await using browser = new KeptBrowser()
  const reader = item && { name, item, sources: sources ?? new Sources(access, browser) }
  if (original && reader && (await isUnchanged(original, reader, origin, context))) return
  await undoOnPrimary(change, origin, context)
}

/** A node that cannot be read may be the only one that has the change, unless `do` has failed while it was away. */
async function isUnchanged(
  original: Fingerprint,
  reader: ItemReader,
  origin: string,
  { signal, unproven }: Context,
): Promise<boolean> {
  const mismatches = await mismatchesOf(original, reader, signal)
  if (!unproven || mismatches.length === placesOf(reader.item, reader.sources.target.nodes).length)
    return mismatches.length === 0
  return mismatches.every(({ where, isRead }) => !isRead && where !== origin)
}

/** The cluster may still be recovering, and its primary may have moved. */
async function undoOnPrimary(change: Change, origin: string, { access, signal }: Context): Promise<void> {
  let firstTry: number | undefined
  const undo = async (signal: AbortSignal): Promise<PollResult<undefined>> => {
    const node = await writableNode(origin, access as Access<GenericTarget>, signal)
    if (node === undefined) return { value: undefined, satisfied: false, observed: 'not exactly one node is primary' }
    firstTry ??= performance.now()
    const failure = await runChange('undo', change, node, { access, signal }).then(() => undefined, messageOf)
    const final = performance.now() - firstTry > longestTimeoutMs
    return { value: undefined, satisfied: failure === undefined, observed: failure ?? 'it exited 0', final }
  }
  await eventually('`undo` exits 0', undo, { within: `${bootLimitMs(access.target)}ms`, every: '2s', signal })
}

async function isOriginalOn(
  node: string,
  original: Fingerprint,
  reader: ItemReader,
  signal: AbortSignal,
): Promise<boolean> {
  const { item, sources } = reader
  const isRead = placesOf(item, sources.target.nodes).some(place => place.node?.name === node)
  return isRead && (await mismatchesOf(original, { ...reader, item: { ...item, on: [node] } }, signal)).length === 0
}

function proveOriginal(original: Fingerprint, reader: ItemReader, signal: AbortSignal): Promise<Proof> {
  const look = async (signal: AbortSignal): Promise<PollResult<undefined>> => {
    const problems = (await mismatchesOf(original, reader, signal)).map(({ where, why }) => `${where} ${why}`)
    const observed = problems.join('; ') || 'every copy shows the original lines'
    return { value: undefined, satisfied: problems.length === 0, observed, final: performance.now() > due }
  }
  const { bounds, nodes } = reader.sources.target
  const lagMs = Math.min(bounds.viewsAgreeMs ?? Infinity, statusLag.limit)
  const due = performance.now() + lagMs
  const within = `${lagMs + nodes.length * mostTimeoutMs}ms` as const
  return proofOf(eventually(`\`inSync.${reader.name}\` is as before`, look, { within, every: '1s', signal }))
}

async function writableNode(
  origin: string,
  access: Access<GenericTarget>,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { nodes, onNodes, activeActive } = access.target
  if (onNodes.holds === undefined) return origin
  // A node that stays unreachable must not prevent the undo.
  const answers = await Promise.all(dataNodesOf(nodes).map(node => askNodes(access, signal, [node]).catch(() => [])))
  const service = serviceAt(origin, access.target)
  const primaries = answers.flat().flatMap(([node, word]) => (holdsService(word, service) ? node : []))
  if (primaries.includes(origin)) return origin
  return primaries.length === 1 || activeActive ? primaries[0] : undefined
}
