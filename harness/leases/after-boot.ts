// Runs the target's `afterBoot` once in each new boot of a node. The journal says in which boot that was last done, so
// any process can continue.
import { AccessError } from '../access.ts'
import type { HistoryWriter } from '../history/history.ts'
import { message } from '../message.ts'
import { actionLimitMs, lacksShell, nodeOf, requireAnswer, shellOn, onNodesOf, type NodeEnv } from '../own-commands.ts'
import { deviceOf, type Target } from '../target/target.ts'
import { messageOf } from '../text/error-text.ts'
import { now } from '../time/clock.ts'
import { limited } from '../time/deadline.ts'
import { eventually, type PollResult } from '../time/eventually.ts'
import { patientTimeoutMs, requireBoot, type Boot } from './boot.ts'
import { awaitBoot, isOff, type FencedNodes } from './fenced-nodes.ts'
import type { HealReport } from './heal.ts'
import { noted, openFaults, type BootPhase, type JournalBoot } from './journal.ts'
import { bootLimitMs, faultLimitMs } from './limits.ts'
import { requireTypable, runSource, timeoutOf } from '../source.ts'
import type { SourceLike } from '../target/keys/source.ts'

/** SSH answers before a boot has finished. A unit may wait for the cluster itself, so the wait has a limit. */
const startupS = 60
const awaitStartup = `waited=0
while [ $waited -lt ${startupS} ] && systemctl is-system-running 2>/dev/null | grep -qxE 'initializing|starting'; do
  sleep 1; waited=$((waited + 1))
done`

type Parts = FencedNodes & { history: HistoryWriter }
/** Only the target of a generic cluster has these keys. */
type NodeCommands = Partial<Record<'onNodes' | 'onWitnesses', { afterBoot?: SourceLike; env?: NodeEnv }>>

/** The node's command, if the target has one. */
export function afterBootOf(target: Target, node: string): SourceLike | undefined {
  if (deviceOf(target, node)) return undefined
  const generic: Target & NodeCommands = target
  return (nodeOf(target, node)?.role === 'witness' ? generic.onWitnesses : onNodesOf(generic, node))?.afterBoot
}

export function sayAfterBootByHand(node: string): string {
  return `once ${node} has booted, run the \`afterBoot\` of the target file on it`
}

export class AfterBoot {
  readonly #parts: Parts
  readonly #nodes: string[]
  /** so that the command never runs twice at once on a node */
  readonly #queues = new Map<string, Promise<unknown>>()
  /** A command that has failed is repeated only in another boot, or with other faults in force. */
  readonly #failures = new Map<string, Error>()
  #begun: Promise<unknown> | undefined

  constructor(parts: Parts) {
    const { target } = parts.access
    this.#parts = parts
    this.#nodes = target.nodes.map(({ name }) => name).filter(node => afterBootOf(target, node) !== undefined)
  }

  /** Journals the boots of the healthy cluster, once. No fault may be injected until this has succeeded. */
  async begin(signal: AbortSignal): Promise<void> {
    const { access } = this.#parts
    for (const node of this.#nodes) requireTypable('afterBoot', afterBootOf(access.target, node), node, access)
    this.#begun ??= Promise.all(
      this.#nodes.map(async node => this.#journal(node, 'ready', await this.#bootOf(node, signal, patientTimeoutMs))),
    ).catch((error: unknown) => {
      this.#begun = undefined
      throw error
    })
    await this.#begun
  }

  /** Looks at each node once more. A later boot of one that is ready is not this run's doing. Never rejects. */
  async end(signal: AbortSignal): Promise<void> {
    await Promise.allSettled(
      this.#watched.map(node => this.#inTurn(node, signal).then(() => this.#journal(node, 'left'))),
    )
  }

  /** Never rejects: a failure stays in the journal. By default it waits only for a node that is known to be booting. */
  async tryOn(node: string, signal: AbortSignal, { waits = false } = {}): Promise<void> {
    if (!this.#watched.includes(node)) return
    const isBooting = waits || this.#known(node)?.isOwed
    await (isBooting ? this.#on(node, { signal }) : this.#inTurn(node, signal)).catch(() => undefined)
  }

  /** For a node that a fault or its heal may have booted. Resolves with whether this call ran the command. */
  async require(node: string, signal: AbortSignal | undefined): Promise<boolean> {
    if (!this.#nodes.includes(node)) return false
    this.#journal(node, 'owed')
    return this.#on(node, { signal, powersOn: true })
  }

  /** Call it after the faults' heals, since a fault may hide a node. It skips the nodes that are known to be `lost`. */
  async onAll(lost: string[], signal?: AbortSignal): Promise<HealReport> {
    const report: HealReport = { healed: [], left: [] }
    await Promise.all(
      this.#watched.map(async node => {
        // The heal of its fault is still to come, or has reported why it failed.
        if (lost.includes(node) || openFaults(this.#parts.journal.read()).some(({ fault }) => fault.node === node))
          return
        try {
          // Days later, someone may have switched it off on purpose.
          const powersOn = this.#parts.by !== 'heal' && this.#known(node)?.isOwed === true
          if (await this.#on(node, { signal, powersOn }))
            report.healed.push(`${node} has booted: \`afterBoot\` exited 0`)
        } catch (error) {
          if (!this.#isBare(node)) this.#journal(node, 'owed')
          report.left.push(`${node} is not back: ${messageOf(error)}\n  by hand: ${sayAfterBootByHand(node)}`)
        }
      }),
    )
    return report
  }

  /**
   * Waits for the node, and runs the command if it is due. Resolves with whether this call ran it. With `powersOn`, a
   * node that is fenced meanwhile is powered on again.
   */
  async #on(
    node: string,
    { signal, powersOn = false }: { signal?: AbortSignal | undefined; powersOn?: boolean },
  ): Promise<boolean> {
    const { access } = this.#parts
    const commandMs = timeoutOf(afterBootOf(access.target, node)) ?? actionLimitMs
    using limit = limited(faultLimitMs(access.target) + commandMs, signal)
    const observe = async (until: AbortSignal): Promise<PollResult<boolean | Error>> => {
      const value = await this.#inTurn(node, until).catch(async (error: Error) => {
        if (!(error instanceof AccessError)) return error
        if (!(await isOff(node, access, until))) throw error
        if (!powersOn) return this.#known(node)?.isOwed ? new Error(`${node} is powered off`) : false
        const keptOff = await awaitBoot(node, this.#parts, until).catch((why: Error) => why)
        if (keptOff instanceof Error) return keptOff
        throw error
      })
      return { value, satisfied: true, observed: 'it answers' }
    }
    const { value } = await eventually(`${node} answers, so that \`afterBoot\` can run`, observe, {
      within: `${bootLimitMs(access.target) + commandMs}ms`,
      every: '1s',
      signal: limit.signal,
    })
    if (value instanceof Error) throw value
    return value
  }

  #isBare(node: string): boolean {
    return lacksShell(this.#parts.access.target, node)
  }

  /** A node without a shell has no boot id, so its boots are counted: it is in the next one if the command is owed. */
  async #bootOf(node: string, signal: AbortSignal, timeoutMs?: number): Promise<Boot> {
    const { access } = this.#parts
    if (!this.#isBare(node)) return requireBoot(access, node, signal, timeoutMs)
    const { boot = '0', isOwed } = this.#known(node) ?? {}
    if (isOwed) await requireAnswer(access, node, signal)
    return { id: isOwed ? String(Number(boot) + 1) : boot, ageMs: 0 }
  }

  get #watched(): string[] {
    return this.#nodes.filter(node => this.#known(node))
  }

  #known(node: string): JournalBoot | undefined {
    return this.#parts.journal.read().boots?.find(boot => boot.node === node)
  }

  #inTurn(node: string, signal: AbortSignal): Promise<boolean> {
    const work = (): Promise<boolean> => this.#runIfDue(node, signal)
    const done = (this.#queues.get(node) ?? Promise.resolve()).then(work, work)
    this.#queues.set(node, done)
    return done
  }

  async #runIfDue(node: string, signal: AbortSignal): Promise<boolean> {
    const isOurs = (await this.#parts.ownership?.successor()) === undefined
    const boot = isOurs ? await this.#bootOf(node, signal) : undefined
    const known = this.#known(node)
    if (!boot || this.#isUnrelated(boot, known)) {
      this.#journal(node, 'left')
      return false
    }
    const isDue = boot.id !== known?.boot
    if (isDue) await this.#run(node, boot, signal)
    if (isDue || known.isOwed) this.#journal(node, 'ready', boot)
    return isDue
  }

  /** `haywire heal` may run days later, when someone has rebooted a node and keeps it out of the cluster on purpose. */
  #isUnrelated({ ageMs }: Boot, known: JournalBoot | undefined): boolean {
    const { by, access } = this.#parts
    if (by !== 'heal' || !known || known.isOwed) return false
    return Date.now() - ageMs > known.faultsEndMs + bootLimitMs(access.target)
  }

  async #run(node: string, boot: Boot, signal: AbortSignal): Promise<void> {
    const { access, journal, history } = this.#parts
    const situation = [node, boot.id, ...openFaults(journal.read()).map(({ id }) => id)].join(' ')
    const failure = this.#failures.get(situation)
    if (failure) throw failure
    this.#journal(node, 'owed')
    if (!this.#isBare(node)) await shellOn(access, node).run(awaitStartup, { signal, timeoutMs: 2 * startupS * 1000 })
    const after = Number(now(history.clock).toFixed(3))
    const record = (detail: string): void =>
      noted(() => history.append({ type: 'power', node, action: 'after-boot', after, detail }))
    try {
      await runSource(afterBootOf(access.target, node) ?? '', { access, node, called: 'afterBoot', signal })
    } catch (cause) {
      signal.throwIfAborted()
      if (cause instanceof AccessError && cause.kind !== 'timeout') throw cause
      const why = cause instanceof AccessError ? `\`afterBoot\` on ${node} timed out` : messageOf(cause)
      this.#failures.set(situation, new Error(why, { cause }))
      record(why)
      throw cause
    }
    record(message('state.after-boot-ran', 'Haywire ran `afterBoot` on {node}', { node }))
  }

  #journal(node: string, phase: BootPhase, boot?: Boot): void {
    const { journal, by } = this.#parts
    noted(() => journal.append({ type: 'boot', node, phase, by, ...(boot && { boot: boot.id }) }, { durable: true }))
  }
}
