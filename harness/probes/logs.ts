// Collects what the product logged on each node during a scenario, with times on the run's clock and the period that
// each log covers.
import type { Access, Shell } from '../access.ts'
import { now } from '../time/clock.ts'
import type { Evidence, HistoryWriter } from '../history/history.ts'
import type { ProductLog } from '../logs.ts'
import type { Target } from '../target/target.ts'
import { measureClock, sharedClock } from './clock-offset.ts'
import { containerRoot, withOutput } from './container-output.ts'
import { findLogs, type FoundLogs } from './find-logs.ts'
import { shortly } from './sampling.ts'
import { runFromStdin, scriptOnNode } from './on-node.ts'
import { withOwnConnectionsFolded } from './own-connections.ts'
import { rounded } from './samples.ts'
import {
  type LogSample,
  type LogSpan,
  type Mark,
  type DatedLine,
  readLogs,
  isErrorLine,
  sayOf,
  lineOf,
} from './log-sample.ts'

/** Reading takes 0.1 s, but many seconds on a busy emulated machine. This timeout is for a node that hangs. */
const limitMs = 60_000

export class ProductLogs {
  readonly #access: Access
  readonly #history: HistoryWriter
  readonly #target: Target
  readonly #product: ProductLog
  /** by node; an error if the node could not be read */
  readonly #marks = new Map<string, { t: number; mark: Mark } | { error: string }>()
  #found: Promise<FoundLogs | undefined> | undefined

  constructor({
    access,
    history,
    target,
    product,
  }: {
    access: Access
    history: HistoryWriter
    target: Target
    product: ProductLog
  }) {
    this.#access = access
    this.#history = history
    this.#target = target
    this.#product = product
  }

  /** Marks the current end of each log, where `collect()` will start. If that fails, the node's logs are unreadable. */
  async mark(signal: AbortSignal): Promise<void> {
    this.#found = findLogs(this.#access, this.#product, signal)
    await this.#onEach(async node => {
      const t = now(this.#history.clock)
      this.#marks.set(
        node,
        await this.#read(node, {}, signal).then(
          said => ({ t, mark: JSON.parse(said) as Mark }),
          (error: unknown) => ({ error: shortly(error) }),
        ),
      )
    })
  }

  /**
   * Records one sample per node, or an error if its logs could not be read. Passes the lines to `keep` as evidence. Of
   * a log that is too long, it keeps the lines around the `moments`, which are times on the run's clock.
   */
  async collect(
    signal: AbortSignal,
    keep: (title: string, text: string) => Evidence,
    moments: number[] = [],
  ): Promise<{ observed: string; evidence: Evidence[] }> {
    const kept = await this.#onEach(async node => {
      const t = now(this.#history.clock)
      const seen = await this.#sample(node, moments, signal).catch((error: unknown) => ({ error: shortly(error) }))
      const [value, lines] = 'error' in seen ? [undefined, []] : [seen.sample, seen.lines]
      this.#history.append({
        type: 'sample',
        t,
        probe: 'logs',
        node,
        tookMs: rounded(now(this.#history.clock) - t),
        ...('error' in seen ? { error: seen.error } : { value }),
      })
      if (!value) return { observed: `${node}: ${'error' in seen ? seen.error : 'nothing'}`, evidence: [] }
      const spans = value.logs.map(sayOf)
      const shown = withOwnConnectionsFolded(lines, {
        peers: this.#target.nodes.flatMap(({ name, addresses }) => (name === node ? [] : Object.values(addresses))),
        mustStay: line => isErrorLine(line, this.#product.lists),
      })
      return {
        observed: `${node}: ${spans.join(', ')}`,
        evidence: [keep(`product's logs of ${node}`, `${spans.join('\n')}\n\n${shown.map(lineOf).join('')}`)],
      }
    })
    return {
      observed: kept.map(({ observed }) => observed).join('; '),
      evidence: kept.flatMap(({ evidence }) => evidence),
    }
  }

  async #sample(
    node: string,
    moments: number[],
    signal: AbortSignal,
  ): Promise<{ sample: LogSample; lines: DatedLine[] }> {
    const since = this.#marks.get(node)
    if (!since || 'error' in since)
      throw new Error(`their position at the start of the scenario is unknown: ${since?.error ?? 'it was never read'}`)
    const offset = this.#target.twin ? sharedClock : await measureClock(this.#access.root(node), signal)
    const agesMs = moments.map(t => Math.round(now(this.#history.clock) - t))
    const { sample, lines } = readLogs(await this.#read(node, { since: since.mark, agesMs }, signal), {
      product: this.#product,
      clock: this.#history.clock,
      offset,
      since: since.t,
      usual: since.mark.usualPerSecond,
    })
    const found = await this.#found
    if (!found) return { sample, lines }
    const empty = { from: sample.since, to: sample.since, lines: 0, dropped: 0 }
    const logs = [...sample.logs, ...this.#unread(node, found, sample).map(log => ({ ...log, ...empty }))]
    return { sample: { ...sample, logs, ...(found.othersWithout.includes(node) && { noProductLog: true }) }, lines }
  }

  #unread(node: string, found: FoundLogs, { logs }: LogSample): Pick<LogSpan, 'log' | 'error' | 'notFound'>[] {
    const failure = found.unsearched.get(node)
    if (failure !== undefined) return [{ log: "the product's log", error: `the search for it failed: ${failure}` }]
    const { units, files } = this.#product
    const absent = found.nodesWithout.includes(node) ? [...units, ...files] : found.unknownUnits
    // logs.py skips an optional file that it does not see.
    const seen = found.files.get(node) ?? []
    const areGone = !logs.some(({ log }) => seen.some(pattern => isMatch(log, pattern)))
    const notFound = [...(found.notFound.get(node) ?? []), ...(areGone ? seen : [])]
    const error = 'it was not found'
    return [...absent.map(log => ({ log, error })), ...notFound.map(log => ({ log, error, notFound: true as const }))]
  }

  async #read(node: string, more: { since?: Mark; agesMs?: number[] }, signal: AbortSignal): Promise<string> {
    const found = await this.#found
    const own = this.#product.ofNodes?.[node]
    const named = own ?? this.#product
    const units = [...new Set([...named.units, ...(found?.units.get(node) ?? [])])]
    // A witness may have none of the product's files.
    const hasNone = units.length === 0 && (own?.files ?? found?.files.get(node))?.length === 0
    const identifiers = hasNone ? ['kernel'] : this.#product.identifiers
    const areFilesOptional = !own && this.#product.optional?.includes('files')
    const container = this.#access.container?.(node) ?? this.#access.podOutput?.(node)
    const files = container
      ? [...named.files, ...(found?.files.get(node) ?? [])].map(path => `${containerRoot}${path}`)
      : named.files
    const script = scriptOnNode('logs.py')
    const shell: Shell = this.#access.root(node)
    const { code, stdout, stderr } = await shell.run(
      runFromStdin(script, 'logs.py', { units, identifiers, files, areFilesOptional, ...more }),
      { stdin: script, signal, timeoutMs: limitMs },
    )
    if (code !== 0) throw new Error(stderr.trim().split('\n').at(-1) ?? `exit code ${code}`)
    return container ? withOutput(stdout, container, more.since, more.agesMs) : stdout
  }

  #onEach<T>(work: (node: string) => Promise<T>): Promise<T[]> {
    return Promise.all(this.#target.nodes.map(({ name }) => work(name)))
  }
}

function isMatch(path: string, pattern: string): boolean {
  const parts = pattern.split('*').map(part => RegExp.escape(part))
  return new RegExp(`^${parts.join('[^/]*')}$`).test(path)
}
