// Undoes exactly what a journal lists as open, newest first, and reports what was healed and what is left.
import { messageOf } from '../text/error-text.ts'
import { setTimeout as pause } from 'node:timers/promises'
import { AccessError, quote, type Access } from '../access.ts'
import { sayMs, type Duration } from '../time/duration.ts'
import { eventually, NotObserved, type PollResult } from '../time/eventually.ts'
import {
  extraTimeOf,
  needsPerson,
  recordedName,
  type Fault,
  type FaultContext,
  type FaultKind,
  type Proof,
} from '../fault.ts'
import type { FaultPhase, HistoryWriter } from '../history/history.ts'
import { AfterBoot, afterBootOf, sayAfterBootByHand } from './after-boot.ts'
import { awaitBoot, fencedNodesOf, powerOn, sayNotBack } from './fenced-nodes.ts'
import { putInForce } from './in-force.ts'
import {
  noted,
  openLeases,
  stepChange,
  undoNotNeeded,
  type Healer,
  type Journal,
  type JournalLease,
  type JournalProcess,
} from './journal.ts'
import { bootLimitMs, faultLimitMs, servesAgainWithinMs } from './limits.ts'
import { startLostAtBoot } from './lost-at-boot.ts'
import type { Ownership } from './ownership.ts'
import { awaitReturns, type NodesHealth } from './returns.ts'
import { restartServices } from './running-services.ts'
import { either, limited } from '../time/deadline.ts'
import { untilOrphansEnd } from '../host/orphans.ts'
import { isAlive } from '../host/process-identity.ts'
import type { Target } from '../target/target.ts'
import type { Writer } from '../workload/workload.ts'
import { message } from '../message.ts'

/** Give up deleting test data after this many passes in a row that delete nothing. */
const maxIdlePasses = 10
/** The same for passes that fail, once the cluster has had its time to recover. */
const maxFailedPasses = 5
/** The timeout for killing one leftover process. */
const endLimitMs = 20_000

export interface Healing {
  journal: Journal
  history: HistoryWriter
  kinds: Readonly<Record<string, FaultKind>>
  access: Access
  by: Healer
  /** set if several test hosts share the cluster */
  ownership?: Ownership
  /** set if the cluster may fence a node: powers it on again if that has happened */
  revive?(node: string, signal: AbortSignal): Promise<void>
  /** set if something else in this process runs the target's `afterBoot` too */
  afterBoot?: AfterBoot
}

/** Everything needed to clean up after an entire run. */
export interface RunHealing extends Healing {
  health: NodesHealth
  /** Opens the writer that deletes the workload's test data. */
  writer(): Promise<Pick<Writer, 'remove' | 'close'>>
  /** Reports changes to the product's configuration since the run began, unless they were reported already. */
  configuration?(signal?: AbortSignal): Promise<HealReport>
}

export interface HealReport {
  /** what was undone, one line each */
  healed: string[]
  /** what is left, each with the reason and manual instructions */
  left: string[]
}

/** A fault is, or may be, still active. The message says how to undo it manually. */
export class NotHealed extends Error {
  override name = 'NotHealed'
}

/** What a person has to do for the open faults. Say it before healing, which may wait for exactly that. */
export function tasksForPerson(journal: Journal, kinds: Healing['kinds'], target: Target): string[] {
  return openLeases(journal.read())
    .filter(({ fault }) => needsPerson(fault, kinds, target))
    .map(
      ({ id, fault: { kind, node, parameters, title } }) =>
        `to end "${title}": ${kinds[kind]?.undo(parameters, node, id, target)}`,
    )
}

/** Heals every open lease that `only` accepts, and continues past errors. */
export async function healOpenLeases(
  healing: Healing,
  { only = () => true, signal }: { only?: (lease: { id: string; fault: Fault }) => boolean; signal?: AbortSignal } = {},
): Promise<HealReport> {
  const report: HealReport = { healed: [], left: [] }
  for (const { id, fault, phase, owner, wasProven } of openLeases(healing.journal.read()).filter(only)) {
    try {
      // A command that the dead run has left on this host could take effect after the undo.
      if (phase !== 'proven' && !isAlive(owner)) await untilOrphansEnd(owner, signal)
      const { evidence } = await healLease(
        healing,
        { id, fault, unproven: wasProven ? undefined : 'interrupted' },
        signal,
      )
      report.healed.push(`${fault.title}: ${evidence}`)
    } catch (error) {
      report.left.push(messageOf(error))
    }
  }
  return report
}

/**
 * Kills the processes of a dead run that could still inject faults, and returns a line for each. Call it before
 * healing.
 */
export async function endOwners(journal: Journal): Promise<string[]> {
  const owners = new Map(journal.read().leases.map(({ owner }) => [`${owner.pid} ${owner.startTime}`, owner]))
  const living = [...owners.values()].filter(owner => owner.pid !== process.pid && isAlive(owner))
  for (const { pid } of living) process.kill(pid, 'SIGKILL')
  for (const owner of living) while (isAlive(owner)) await pause(10)
  return living.map(({ pid }) => `killed process ${pid} of the run, so that it injects no more faults`)
}

/** Cleans up after a run: its faults, its processes on the nodes and the test host, and its test data. */
export async function healRun(healing: RunHealing, signal?: AbortSignal): Promise<HealReport> {
  const faults = await healFaults(healing, signal)
  if ((await healing.ownership?.successor()) !== undefined) {
    // The next owner has waited for the nodes, and may have injected faults of its own by now.
    noted(() => healing.journal.append({ type: 'away', by: healing.by, nodes: [] }))
    const { healed, left } = await endProcesses(healing, { signal })
    return { healed: [...faults.healed, ...healed], left }
  }
  // Follow-up actions are needed only if a fault was healed here. Otherwise the scenario has run them.
  if (faults.healed.length > 0 && faults.left.length === 0) faults.left.push(...(await putAllInForce(healing, signal)))
  // Days after the faults have ended, someone else may have rebooted a node.
  const isRecent = healing.by === 'guardian' || faults.healed.length > 0
  const services =
    isRecent && faults.left.length === 0 ? await startLostAtBoot(healing, signal) : { healed: [], left: [] }
  const returns = await awaitReturns(healing, signal)
  const processes = await endProcesses(healing, { signal })
  const made = await removeMade(healing, { signal })
  const configuration = (await healing.configuration?.(signal)) ?? { healed: [], left: [] }
  const unreadable = healing.journal
    .read()
    .unreadable.map(
      line =>
        `the journal ${healing.journal.path} has an unreadable line, which may describe an active fault: ` +
        line.slice(0, 200),
    )
  const reports = [returns.left.length > 0 ? { ...faults, healed: [] } : faults, services, returns]
  reports.push(processes, made, configuration)
  return {
    healed: reports.flatMap(({ healed }) => healed),
    left: [...reports.flatMap(({ left }) => left), ...unreadable],
  }
}

/** Powers fenced nodes on first, since a heal may need them, but waits for them last, since a fault may hide them. */
async function healFaults(healing: Healing, signal: AbortSignal | undefined): Promise<HealReport> {
  const fenced = await fencedNodesOf(healing, healing.kinds)
  const switched = await Promise.allSettled(fenced.map(node => powerOn(node, healing, signal)))
  const report = await healOpenLeases(healing, { only: ({ fault }) => !fault.isChange, signal })
  const lost: string[] = []
  for (const [index, node] of fenced.entries())
    try {
      const outcome = switched[index]
      if (outcome?.status === 'rejected') throw outcome.reason
      if (!outcome?.value) continue
      if (await awaitBoot(node, healing, signal))
        report.healed.push(`${node} was powered off during a fault: it is on again`)
    } catch (error) {
      report.left.push(sayNotBack(node, error))
      lost.push(node)
    }
  const { healed, left } = await new AfterBoot(healing).onAll(lost, signal)
  // Undoing a change needs a cluster that works.
  const changes = await healChanges(healing, signal)
  return { healed: [...report.healed, ...healed, ...changes.healed], left: [...report.left, ...left, ...changes.left] }
}

/** One change may show in what proves another one gone, so those that are left get a turn after the others. */
async function healChanges(healing: Healing, signal: AbortSignal | undefined): Promise<HealReport> {
  const changes = {
    only: ({ fault }: { fault: Fault }) => fault.isChange === true && fault.kind !== stepChange,
    signal,
  }
  const reported = unprovenChangesIn(healing.journal)
  const steps = await undoSteps(healing, signal)
  const first = await healOpenLeases(healing, changes)
  const isDone = first.healed.length === 0 || first.left.length === 0
  const { healed, left } = isDone ? { ...first, healed: [] } : await healOpenLeases(healing, changes)
  return {
    healed: [...steps.healed, ...first.healed, ...healed],
    left: [...steps.left, ...left, ...stopTracking(reported, healing)],
  }
}

/** Runs the `undo` of each step, newest first. If one has run and failed, only `haywire heal` repeats it. */
export async function undoSteps(healing: Healing, signal?: AbortSignal): Promise<HealReport> {
  const open = openLeases(healing.journal.read()).filter(({ fault }) => fault.kind === stepChange)
  const { failed = [], due = [] } = Object.groupBy(open, ({ phase }) =>
    phase === 'healed' && healing.by !== 'heal' ? 'failed' : 'due',
  )
  const { healed, left } = await healOpenLeases(healing, { only: ({ id }) => due.some(one => one.id === id), signal })
  return { healed, left: [...left, ...failed.map(({ fault }) => `${fault.title} is not healed: its undo is unproven`)] }
}

/** The changes whose undo `haywire heal` has run, without proof that they are gone. */
function unprovenChangesIn(journal: Journal): JournalLease[] {
  return journal
    .read()
    .leases.filter(({ fault, phase, healer }) => fault.isChange && phase === 'healed' && healer === 'heal')
}

/** Nobody can restore a revision number, and an open lease would keep every later run from starting. */
function stopTracking(reported: JournalLease[], { journal, by }: Healing): string[] {
  const unproven = unprovenChangesIn(journal).filter(({ id }) => reported.some(lease => lease.id === id))
  for (const { id } of unproven)
    journal.append({ type: 'lease', id, phase: 'cancelled', by, detail: 'left to the user' })
  return unproven.map(
    ({ fault }) => `Haywire has stopped tracking ${fault.title}. Check it, then run \`haywire heal\` again`,
  )
}

/** Runs the follow-up actions without leases, as the run is no longer being judged. */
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

/** Deletes the workload's test data, if the target asks for that. It retries, as the VIP may not be back yet. */
export async function removeMade(
  { journal, writer, by, access }: Pick<RunHealing, 'journal' | 'writer' | 'by'> & { access?: Access },
  {
    signal = new AbortController().signal,
    // Enough for a boot and a failover. The timeout restarts while records are being deleted.
    within = access ? `${bootLimitMs(access.target)}ms` : '150s',
    every = '2s',
  }: { signal?: AbortSignal | undefined; within?: Duration; every?: Duration } = {},
): Promise<HealReport> {
  const report: HealReport = { healed: [], left: [] }
  let product: Awaited<ReturnType<typeof writer>> | undefined
  const { made, disturbedMs = Infinity } = journal.read()
  // It counts from the last heal, so that the guardian does not repeat the run's wait.
  const dueMs = access ? disturbedMs + servesAgainWithinMs(access.target) : Infinity
  for (const prefix of made) {
    try {
      const making = (product ??= await writer())
      const removed = await removeCalled(prefix, making, { within, every, dueMs, signal })
      noted(() => journal.append({ type: 'accounts', phase: 'removed', by, prefix }))
      report.healed.push(`removed ${removed} test records of the workload: ${prefix}…`)
    } catch (error) {
      report.left.push(
        `the workload's test data is left: ${messageOf(error)}\n` +
          `  by hand: delete all records whose names begin with ${prefix}`,
      )
    }
  }
  await product?.close?.()
  return report
}

/** Returns the number of deleted records. Thousands may take long, so `within` restarts while there is progress. */
async function removeCalled(
  prefix: string,
  making: Pick<Writer, 'remove'>,
  { within, every, dueMs, signal }: { within: Duration; every: Duration; dueMs: number; signal: AbortSignal },
): Promise<number> {
  const stuck = new AbortController()
  using ended = either(signal, stuck.signal)
  let removed = 0
  /** deleted in the current pass, which may be aborted */
  let deletedInPass = 0
  let left = Infinity
  let idlePasses = 0
  let failedPasses = 0
  const gone = (): void => {
    deletedInPass += 1
    failedPasses = 0
  }
  const observe = async (until: AbortSignal): Promise<PollResult<undefined>> => {
    const pass = await making.remove(prefix, until, gone).catch((error: unknown) => {
      failedPasses += 1
      if (failedPasses >= maxFailedPasses && Date.now() > dueMs) stuck.abort(error)
      throw error
    })
    failedPasses = 0
    removed += pass.removed
    deletedInPass = 0
    idlePasses = pass.left < left ? 0 : idlePasses + 1
    left = pass.left
    if (idlePasses === maxIdlePasses)
      stuck.abort(
        new Error(`the product does not delete the remaining ${left} records${pass.why ? `: ${pass.why}` : ''}`),
      )
    return { value: undefined, satisfied: pass.left === 0, observed: `${pass.left} are listed` }
  }
  for (;;) {
    const before = removed
    try {
      await eventually(`all records named ${prefix}… are deleted`, observe, { within, every, signal: ended.signal })
      return removed
    } catch (error) {
      removed += deletedInPass
      deletedInPass = 0
      if (removed === before || !(error instanceof NotObserved)) throw error
    }
  }
}

/** Kills the run's leftover processes that `only` accepts, on the nodes and the test host, newest first. */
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
        `${process.what}: could not kill process ${process.pid} on ${process.node ?? 'this host'}: ` +
          `${messageOf(error)}\n  by hand: kill ${process.pid}, if it is still the same process`,
      )
    }
  }
  return report
}

/** Undoes one fault, proves that it is gone, and records each phase. Rejects with `NotHealed`. */
export async function healLease(
  healing: Healing,
  { id, fault, unproven }: { id: string; fault: Fault } & Pick<FaultContext, 'unproven'>,
  signal?: AbortSignal,
): Promise<{ said: string; evidence: string }> {
  const { journal, history, kinds, access, by, ownership, revive, afterBoot = new AfterBoot(healing) } = healing
  const kind = kinds[fault.kind]
  const effect = kind?.effect(fault.parameters)
  const mayBoot = effect === 'off' || effect === 'restarted' || effect === 'upgraded'
  const needsAfterBoot = mayBoot && afterBootOf(access.target, fault.node) !== undefined
  const limitMs = faultLimitMs(access.target) + extraTimeOf(fault, kinds).lastsMs
  using limit = limited(limitMs, signal)
  const context: FaultContext = {
    access,
    lease: id,
    deadlineMs: limitMs,
    signal: limit.signal,
    mayBeLate: by === 'heal',
    unproven,
    armed: () => undefined,
  }
  const byWhom = by === 'harness' ? '' : `by ${by}: `
  const note = (phase: FaultPhase, detail: string, { tookMs, said }: { tookMs?: number; said?: string } = {}): void => {
    if (phase === 'healed' || phase === 'proven-healed')
      noted(() => journal.append({ type: 'lease', id, phase, by, detail }))
    if (fault.kind === stepChange && phase === 'proven-healed') {
      const notNeeded = said === undoNotNeeded || undefined
      const title = sayUndone(kind?.undo(fault.parameters, fault.node, id) ?? '', notNeeded)
      const step = { step: `undo#${id}`, stage: by === 'harness' ? 'heal' : 'judge', title, undoes: id, notNeeded }
      noted(() => history.append({ type: 'step', phase: 'end', ...step, observed: byWhom + detail }))
    }
    if (fault.isChange) return
    noted(() =>
      history.append({
        type: 'fault',
        id,
        fault: recordedName(fault),
        node: fault.node,
        phase,
        detail: `${byWhom}${detail}`,
        ...(tookMs !== undefined && { tookMs }),
        ...(said === undoNotNeeded && { undoNotRun: kind?.undo(fault.parameters, fault.node, id, access.target) }),
      }),
    )
  }
  noted(() => journal.append({ type: 'lease', id, phase: 'healing', by }))
  const started = performance.now()
  try {
    if (!kind) throw new Error(`this version of Haywire does not know the fault ${fault.kind}`)
    const { said, proof } = await retryWhileUnreachable(
      // The connection to a node breaks if the node is fenced during the heal.
      { signal: context.signal, alsoIfBroken: revive !== undefined && effect !== 'off' },
      async (): Promise<{ said: string; proof: Proof }> => {
        // Check on every attempt: another test host may have taken over the cluster while the node was unreachable.
        const successor = await ownership?.successor()
        if (successor !== undefined) {
          const evidence = `left to ${successor}, who has the cluster now and healed it first`
          note('healed', evidence)
          return { said: '', proof: { proven: true, evidence } }
        }
        for (const node of [fault.node, ...(kind.alsoHealsOn?.(fault.parameters) ?? [])])
          await revive?.(node, context.signal)
        // Such a heal may need the cluster software, on a node that the cluster has rebooted.
        if (effect === 'hurt' || effect === 'stopped') await afterBoot.tryOn(fault.node, context.signal)
        const said = (await kind.heal(fault.parameters, fault.node, context)) ?? ''
        const tookMs = Math.ceil(performance.now() - started)
        note('healed', `after ${sayMs(tookMs)}`, { tookMs })
        // Its proof needs a disk that the cluster software may have to mount, or that software itself.
        if (effect === 'restarted' || (effect === 'off' && fault.custom))
          await afterBoot.require(fault.node, context.signal)
        return { said, proof: await proveWithServices(kind, fault, journal, context) }
      },
    )
    if (!proof.proven)
      throw new Error(
        fault.kind === stepChange ? proof.why : `it was undone, but could not be proven gone: ${proof.why}`,
      )
    if (by === 'guardian' && unproven && needsPerson(fault, kinds, access.target))
      throw new Error('it is not in effect now, but a person may still be doing it')
    const hasRun = needsAfterBoot && (await afterBoot.require(fault.node, signal))
    const evidence = hasRun ? `${proof.evidence}; \`afterBoot\` exited 0` : proof.evidence
    note('proven-healed', evidence, { said })
    return { said, evidence }
  } catch (cause) {
    const why = limit.expired ? `not within ${sayMs(limitMs)}: ${messageOf(cause)}` : messageOf(cause)
    const undo =
      kind?.undo(fault.parameters, fault.node, id, fault.custom && access.target) ??
      'use the version of Haywire that injected it'
    const then = needsAfterBoot ? `; ${sayAfterBootByHand(fault.node)}` : ''
    throw new NotHealed(`${fault.title} is not healed: ${why}\n  by hand: ${undo}${then}`, { cause })
  }
}

function sayUndone(undo: string, notNeeded = false): string {
  return notNeeded
    ? message('step.undo-not-needed', 'Not run, because the proof shows no change: {undo}', { undo })
    : message('step.undone-proven', 'Undone afterwards, as the proof shows: {undo}', { undo })
}

/** The proof may wait for a service that went down with the fault, and another may need what the proof waits for. */
async function proveWithServices(
  kind: FaultKind,
  { parameters, node }: Fault,
  journal: Journal,
  context: FaultContext,
): Promise<Proof> {
  const stopped = kind.stops?.(parameters, node)
  if (!stopped) return kind.proveHealed(parameters, node, context)
  const units = { stopped, dependents: kind.dependents?.(parameters) ?? [] }
  const started = await restartServices(units, journal, context)
  const proof = await kind.proveHealed(parameters, node, context)
  started.push(...(await restartServices(units, journal, context)))
  if (!proof.proven || started.length === 0) return proof
  const names = [...new Set(started)].join(', ')
  return { proven: true, evidence: `${proof.evidence}; Haywire started ${names}, which the fault had taken down` }
}

/** Retries while the node is unreachable, as a watchdog or its peers may have rebooted it. */
async function retryWhileUnreachable<T>(
  { signal, alsoIfBroken }: { signal: AbortSignal; alsoIfBroken: boolean },
  work: () => Promise<T>,
): Promise<T> {
  const retried = ['unreachable', 'timeout', ...(alsoIfBroken ? ['broken'] : [])]
  for (;;)
    try {
      return await work()
    } catch (error) {
      if (!(error instanceof AccessError) || !retried.includes(error.kind)) throw error
      await pause(1000, undefined, { signal }).catch(() => {
        throw error
      })
    }
}

async function endProcess(left: JournalProcess, access: Access, signal: AbortSignal | undefined): Promise<string> {
  if (left.node === undefined) {
    if (!isAlive(left)) return 'had already exited'
    process.kill(left.pid, 'SIGKILL')
    return 'was killed'
  }
  // Field 22 of stat is the start time. The name before it, in parentheses, may contain any character.
  const script = `stat=$(cat /proc/${left.pid}/stat 2>/dev/null); set -- \${stat##*) }
if [ "\${20-}" = ${left.startTime} ]; then kill -9 ${left.pid} && echo ended; fi || exit 1
${left.files === undefined ? '' : `rm -rf ${quote(left.files)}`}`
  const { code, stdout, stderr } = await access.root(left.node).run(script, { timeoutMs: endLimitMs, signal })
  if (code !== 0) throw new Error(stderr.trim())
  return stdout.includes('ended') ? 'was killed' : 'had already exited'
}
