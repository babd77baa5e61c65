// Undoes what a journal leaves open, exactly that, in reverse order, and says what it did and what is left.
import { messageOf } from '../text/error-text.ts'
import { setTimeout as pause } from 'node:timers/promises'
import { AccessError, quote, type Access } from '../access.ts'
import { sayMs, type Duration } from '../time/duration.ts'
import { eventually, NotObserved, type PollResult } from '../time/eventually.ts'
import { recordedName, type Fault, type FaultContext, type FaultKind, type Proof } from '../fault.ts'
import type { FaultPhase, HistoryWriter } from '../history/history.ts'
import { putInForce } from './in-force.ts'
import { openLeases, type Healer, type Journal, type JournalProcess } from './journal.ts'
import { bootLimitMs, faultLimitMs } from './limits.ts'
import type { Ownership } from './ownership.ts'
import { either, limited } from '../time/deadline.ts'
import { isAlive } from '../host/process-identity.ts'
import type { Writer } from '../workload/workload.ts'

/** So often the product may be asked to remove what is left, answer, and have removed nothing: then it will not. */
const inVain = 10
/** Longest that ending one left process may take, in ms. */
const endLimitMs = 20_000

export interface Healing {
  journal: Journal
  history: HistoryWriter
  kinds: Readonly<Record<string, FaultKind>>
  access: Access
  by: Healer
  /** where several machines share the cluster */
  ownership?: Ownership
}

/** What heals a whole run. */
export interface RunHealing extends Healing {
  /** what the workload made is removed by it */
  writer(): Promise<Pick<Writer, 'remove' | 'close'>>
  /** says what of the product's own configuration is not as before the run, where nobody has said so yet */
  configuration?(signal?: AbortSignal): Promise<HealReport>
}

export interface HealReport {
  /** one line each: what was undone */
  healed: string[]
  /** one text each: what is left, why, and how to undo it by hand */
  left: string[]
}

/** A fault that is still there, or may be. The message says how to undo it by hand. */
export class NotHealed extends Error {
  override name = 'NotHealed'
}

/** Heals every open lease (or those chosen), and goes on past what cannot be healed. */
export async function healOpenLeases(
  healing: Healing,
  { only = () => true, signal }: { only?: (lease: { id: string }) => boolean; signal?: AbortSignal } = {},
): Promise<HealReport> {
  const report: HealReport = { healed: [], left: [] }
  for (const { id, fault } of openLeases(healing.journal.read()).filter(only)) {
    try {
      const { evidence } = await healLease(healing, { id, fault }, signal)
      report.healed.push(`${fault.title}: ${evidence}`)
    } catch (error) {
      report.left.push(messageOf(error))
    }
  }
  return report
}

/**
 * When the command that they belong to is gone, processes that may still inject faults have to go first. Says which it
 * ended.
 */
export async function endOwners(journal: Journal): Promise<string[]> {
  const owners = new Map(journal.read().leases.map(({ owner }) => [`${owner.pid} ${owner.startTime}`, owner]))
  const living = [...owners.values()].filter(owner => owner.pid !== process.pid && isAlive(owner))
  for (const { pid } of living) process.kill(pid, 'SIGKILL')
  for (const owner of living) while (isAlive(owner)) await pause(10)
  return living.map(({ pid }) => `process ${pid} of the run was ended, or it might have gone on`)
}

/** Everything that a run which is gone has left: faults, processes on the nodes and here, and what the workload made. */
export async function healRun(healing: RunHealing, signal?: AbortSignal): Promise<HealReport> {
  const faults = await healOpenLeases(healing, { signal })
  if ((await healing.ownership?.successor()) !== undefined) {
    const { healed, left } = await endProcesses(healing, { signal })
    return { healed: [...faults.healed, ...healed], left }
  }
  // What had been undone before was the scenario's to finish.
  if (faults.healed.length > 0 && faults.left.length === 0) faults.left.push(...(await putAllInForce(healing, signal)))
  const processes = await endProcesses(healing, { signal })
  const made = await removeMade(healing, { signal })
  const configuration = (await healing.configuration?.(signal)) ?? { healed: [], left: [] }
  const unreadable = healing.journal
    .read()
    .unreadable.map(
      line =>
        `the journal ${healing.journal.path} has a line that cannot be read, so nobody knows what it began: ${line.slice(0, 200)}`,
    )
  return {
    healed: [...faults.healed, ...processes.healed, ...made.healed, ...configuration.healed],
    left: [...faults.left, ...processes.left, ...made.left, ...configuration.left, ...unreadable],
  }
}

/** Nobody judges the run any more: it is done without a lease. */
function putAllInForce(healing: Healing, signal: AbortSignal | undefined): Promise<string[]> {
  const { journal, kinds, access } = healing
  const act = async ({ kind, node, parameters }: Fault, until: AbortSignal): Promise<void> => {
    const context: FaultContext = { access, lease: '', deadlineMs: 0, signal: until, armed: () => undefined }
    const found = kinds[kind]
    await found?.inject(parameters, node, context)
    await found?.prove(parameters, node, context)
    await found?.proveHealed(parameters, node, context)
  }
  const faults = journal.read().leases.map(({ fault }) => fault)
  return putInForce(faults, { kinds, access }, act, signal)
}

/**
 * Removes what the workload made, where the target wants that. Whoever heals may come while the VIP is still on its way
 * back.
 */
export async function removeMade(
  { journal, writer, by, access }: Pick<RunHealing, 'journal' | 'writer' | 'by'> & { access?: Access },
  {
    signal = new AbortController().signal,
    // A boot and a takeover; it counts anew as long as things go.
    within = access ? `${bootLimitMs(access.target)}ms` : '150s',
    every = '2s',
  }: { signal?: AbortSignal | undefined; within?: Duration; every?: Duration } = {},
): Promise<HealReport> {
  const report: HealReport = { healed: [], left: [] }
  let product: Awaited<ReturnType<typeof writer>> | undefined
  for (const prefix of journal.read().made) {
    try {
      const making = (product ??= await writer())
      const removed = await removeCalled(prefix, making, { within, every, signal })
      noted(() => journal.append({ type: 'accounts', phase: 'removed', by, prefix }))
      report.healed.push(`${removed} things that the workload had made were removed: ${prefix}…`)
    } catch (error) {
      report.left.push(
        `what the workload made is left: ${messageOf(error)}\n  by hand: delete whatever has a name that begins with ${prefix}`,
      )
    }
  }
  await product?.close?.()
  return report
}

/** How many are gone. Thousands may take longer than `within`: it counts anew as long as some go. */
async function removeCalled(
  prefix: string,
  making: Pick<Writer, 'remove'>,
  { within, every, signal }: { within: Duration; every: Duration; signal: AbortSignal },
): Promise<number> {
  const stuck = new AbortController()
  using ended = either(signal, stuck.signal)
  let removed = 0
  /** in a pass that is under way, or was broken off */
  let going = 0
  let left = Infinity
  let without = 0
  const observe = async (until: AbortSignal): Promise<PollResult<undefined>> => {
    const pass = await making.remove(prefix, until, () => {
      going += 1
    })
    removed += pass.removed
    going = 0
    without = pass.left < left ? 0 : without + 1
    left = pass.left
    if (without === inVain)
      stuck.abort(new Error(`the product removes none of ${left} any more${pass.why ? `: ${pass.why}` : ''}`))
    return { value: undefined, satisfied: pass.left === 0, observed: `${pass.left} are listed` }
  }
  for (;;) {
    const before = removed
    try {
      await eventually(`nothing is called ${prefix}…`, observe, { within, every, signal: ended.signal })
      return removed
    } catch (error) {
      removed += going
      going = 0
      if (removed === before || !(error instanceof NotObserved)) throw error
    }
  }
}

/** Ends the processes that a run which is gone has left on the nodes and here, the youngest first (or those chosen). */
export async function endProcesses(
  { journal, access, by }: Pick<Healing, 'journal' | 'access' | 'by'>,
  { only = () => true, signal }: { only?: (left: JournalProcess) => boolean; signal?: AbortSignal } = {},
): Promise<HealReport> {
  const report: HealReport = { healed: [], left: [] }
  for (const process of journal
    .read()
    .processes.filter(({ ended }) => !ended)
    .filter(only)
    .reverse()) {
    try {
      const how = await endProcess(process, access, signal)
      noted(() => journal.append({ type: 'process', id: process.id, phase: 'ended', detail: `${how}, by ${by}` }))
      report.healed.push(`${process.what}: ${how}`)
    } catch (error) {
      report.left.push(
        `${process.what}: process ${process.pid} on ${process.node ?? 'this host'} could not be ended: ${messageOf(error)}\n  by hand: kill ${process.pid}, if it is still that one`,
      )
    }
  }
  return report
}

/** Undoes one fault and proves it; the phases go into the journal and the history. Rejects with NotHealed. */
export async function healLease(
  { journal, history, kinds, access, by, ownership }: Healing,
  { id, fault }: { id: string; fault: Fault },
  signal?: AbortSignal,
): Promise<{ said: string; evidence: string }> {
  const kind = kinds[fault.kind]
  const limitMs = faultLimitMs(access.target) + (kind?.lastsMs ?? 0)
  using limit = limited(limitMs, signal)
  const context: FaultContext = {
    access,
    lease: id,
    deadlineMs: limitMs,
    signal: limit.signal,
    armed: () => undefined,
  }
  const byWhom = by === 'harness' ? '' : `by ${by}: `
  const note = (phase: FaultPhase, detail: string): void => {
    if (phase === 'healed' || phase === 'proven-healed')
      noted(() => journal.append({ type: 'lease', id, phase, by, detail }))
    noted(() =>
      history.append({
        type: 'fault',
        id,
        fault: recordedName(fault),
        node: fault.node,
        phase,
        detail: `${byWhom}${detail}`,
      }),
    )
  }
  noted(() => journal.append({ type: 'lease', id, phase: 'healing', by }))
  const started = performance.now()
  try {
    if (!kind) throw new Error(`this version of Haywire knows no fault ${fault.kind}`)
    const { said, proof } = await reaching(context.signal, async (): Promise<{ said: string; proof: Proof }> => {
      // Asked again each time: the node may have been out of reach for as long as somebody else needed to take the cluster.
      const successor = await ownership?.successor()
      if (successor !== undefined) {
        const evidence = `left to ${successor}, who has the cluster now and healed it first`
        note('healed', evidence)
        return { said: '', proof: { proven: true, evidence } }
      }
      const said = (await kind.heal(fault.parameters, fault.node, context)) ?? ''
      note('healed', `after ${sayMs(performance.now() - started)}`)
      return { said, proof: await kind.proveHealed(fault.parameters, fault.node, context) }
    })
    if (!proof.proven) throw new Error(`it was undone, but its end is not proven: ${proof.why}`)
    note('proven-healed', proof.evidence)
    return { said, evidence: proof.evidence }
  } catch (cause) {
    const why = limit.expired ? `not within ${sayMs(limitMs)}: ${messageOf(cause)}` : messageOf(cause)
    throw new NotHealed(
      `${fault.title} is not healed: ${why}\n  by hand: ${kind?.undo(fault.parameters, fault.node, id) ?? 'with the version of Haywire that began it'}`,
      { cause },
    )
  }
}

/** Does it again where the node was not to be reached: it may be booting, by a watchdog or by its peers' doing. */
async function reaching<T>(signal: AbortSignal, work: () => Promise<T>): Promise<T> {
  for (;;)
    try {
      return await work()
    } catch (error) {
      if (!(error instanceof AccessError) || !['unreachable', 'timeout'].includes(error.kind)) throw error
      await pause(1000, undefined, { signal }).catch(() => {
        throw error
      })
    }
}

/**
 * A full disk keeps nobody from healing: what is not written down is healed again by whoever reads the journal next,
 * which does no harm.
 */
export function noted(write: () => unknown): void {
  try {
    write()
  } catch {
    // Judging says what is missing from the history.
  }
}

async function endProcess(left: JournalProcess, access: Access, signal: AbortSignal | undefined): Promise<string> {
  if (left.node === undefined) {
    if (!isAlive(left)) return 'had ended'
    process.kill(left.pid, 'SIGKILL')
    return 'was ended'
  }
  // Field 22 of stat is the start time; the name before it, in parentheses, may hold anything.
  const script = `stat=$(cat /proc/${left.pid}/stat 2>/dev/null); set -- \${stat##*) }
if [ "\${20-}" = ${left.startTime} ]; then kill -9 ${left.pid} && echo ended; fi || exit 1
${left.files === undefined ? '' : `rm -rf ${quote(left.files)}`}`
  const { code, stdout, stderr } = await access.root(left.node).run(script, { timeoutMs: endLimitMs, signal })
  if (code !== 0) throw new Error(stderr.trim())
  return stdout.includes('ended') ? 'was ended' : 'had ended'
}
