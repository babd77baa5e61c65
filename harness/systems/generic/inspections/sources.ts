// Reads a source of any kind. No browser starts until a page is read.
import { AccessError, type Access } from '../../../access.ts'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { redactorFor } from '../../../access/secrets.ts'
import { unnoted } from '../../../scenario/steps/notes.ts'
import { dataNodesOf, type PodTarget, type TargetNode } from '../../../target/target.ts'
import { primariesAmong } from '../sampler/primaries.ts'
import { askedStatus, type Status } from '../sampler/status.ts'
import type { GenericTarget } from '../target.ts'
import type { NamedCheck, Source } from './keys.ts'
import { mostCharacters, readLimitS, tooMuch, type Output } from './output.ts'
import { isOnEachNode, urlAt, type Place } from './placeholders.ts'
import { folderOf, readOnNode, readOnThisHost, withPipefail, type ReadLimits } from './read-command.ts'
import { PageSession } from './read-page.ts'
import { readUrl } from './read-url.ts'
import { goesToShell, timeoutOf } from '../../../source.ts'
import { withServer } from './paths.ts'
import { readVerbatim } from './read-console.ts'
import { withComplaintJudged } from './judge.ts'
import { clientPodFor, unlessRelayFailed } from '../endpoint-route.ts'
import { whyUnroutable } from '../pod-routes.ts'

/** Logins last as long as the browser, because a product may allow few sessions. */
const sessions = new WeakMap<KeptBrowser, Map<string, PageSession>>()

export class Sources {
  readonly target: GenericTarget
  readonly #access: Access<GenericTarget>
  readonly #browser: KeptBrowser
  readonly #sessions: Map<string, PageSession>
  readonly #status: Status
  /** removes the secrets that the target file refers to */
  readonly redacted: (text: string) => string
  /** the timeout of the command at this place in the target file */
  readonly limitS: (key: string) => number

  constructor(
    access: Access<GenericTarget>,
    browser: KeptBrowser,
    status = askedStatus(access),
    limitS: Sources['limitS'] = () => readLimitS,
  ) {
    this.limitS = limitS
    this.#status = status
    this.target = access.target
    this.#access = access
    this.#browser = browser
    this.#sessions = sessions.get(browser) ?? new Map()
    sessions.set(browser, this.#sessions)
    this.redacted = redactorFor(access.target)
  }

  /** `key` is its place in the target file. Rejects only if Haywire's own access fails, or if it is aborted. */
  async read(key: string, source: Source, place: Place, signal: AbortSignal, isAction = false): Promise<Output> {
    const limits = { signal, isAction, limitS: Math.ceil((timeoutOf(source) ?? 1000 * this.limitS(key)) / 1000) }
    const output = await untilAbort(() => this.#read(key, withServer(source, this.target), place, limits), signal)
    if (output.text.length > mostCharacters) return { text: '', failure: tooMuch, unanswered: true }
    return withComplaintJudged(output, source, place)
  }

  /** Reads an entry of `inSync`. In a shell, a pipeline fails if any part of it does. */
  readItem(name: string, item: Source, place: Place, signal: AbortSignal): Promise<Output> {
    const isScript = item.command === undefined || (place.node && goesToShell(item, this.target, place.node))
    return this.read(`inSync.${name}`, isScript ? withPipefail(item) : item, place, signal)
  }

  /**
   * The one node among these that is primary; in an active-active cluster, the first that accepts writes. Each group is
   * asked only if the earlier ones have no primary.
   */
  async primaryAmong(groups: TargetNode[][], signal: AbortSignal): Promise<TargetNode | undefined> {
    if (this.target.onNodes.holds === undefined) return undefined
    for (const group of groups) {
      const asking = { status: this.#status, enough: 1, signal }
      const { primaries } = await untilAbort(() => primariesAmong(dataNodesOf(group), asking), signal)
      const [primary, other] = group.filter(({ name }) => primaries.includes(name))
      if (primary) return other && !this.target.activeActive ? undefined : primary
    }
    return undefined
  }

  closePages(): Promise<void> {
    return closePagesIn(this.#browser)
  }

  #read(key: string, source: Source, place: Place, limits: ReadLimits): Promise<Output> {
    const { node } = place
    const unroutable = whyUnroutable(source, this.target)
    if (unroutable !== undefined) throw new AccessError('missing', `\`${key}\`: ${unroutable}`)
    if (source.clientCommand !== undefined) return readOnThisHost(source, place, this.target, limits)
    if ((source.url ?? source.page) !== undefined) return this.#readOverHttp(key, source, place, limits)
    if (!node) throw new AccessError('missing', `\`${key}\` is a command, so it needs a node`)
    return goesToShell(source, this.target, node) && !source.answers
      ? readOnNode(source, place, this.#access, limits)
      : readVerbatim(source, { ...place, node }, this.#access, limits)
  }

  #readOverHttp(key: string, source: Source, place: Place, limits: ReadLimits): Promise<Output> {
    const pods = clientPodFor({ url: source.url ?? source.page ?? '', via: source.via }, this.target)
    const read = (): Promise<Output> =>
      source.url === undefined
        ? this.#readPage(key, source, place, limits, pods)
        : readUrl(source, place, this.target.nodes, limits.limitS, pods)
    return unlessRelayFailed(pods, read, ({ failure }) => failure !== undefined)
  }

  /** The entries of `checks` and `inSync` are read at the same time. All other pages of a server share one login. */
  #readPage(
    key: string,
    source: Source,
    place: Place,
    { signal, isAction }: ReadLimits,
    pods?: PodTarget,
  ): Promise<Output> {
    const url = urlAt(source.page ?? '', place)
    const [section, name = ''] = key.split('.')
    const isEntry = (section === 'checks' || section === 'inSync') && this.target[section]?.[name] !== undefined
    const id = isEntry ? `${key} ${url}` : JSON.stringify([new URL(url).origin, source.login, source.loginSteps])
    const session =
      this.#sessions.get(id) ?? new PageSession(source, this.#browser, { url, folder: folderOf(this.target), pods })
    this.#sessions.set(id, session)
    return session.read(place, signal, { source, url, isAction })
  }
}

export async function closePagesIn(browser: KeptBrowser): Promise<void> {
  await Promise.all(Array.from(sessions.get(browser)?.values() ?? [], session => session.close()))
}

/** Where a source is read, if these nodes can be asked. */
export function placesOf(source: NamedCheck, nodes: readonly TargetNode[], primary?: TargetNode): Place[] {
  if (!isOnEachNode(source)) return [{ primary }]
  const { on = 'all' } = source
  const chosen = Array.isArray(on)
    ? nodes.filter(({ name }) => on.includes(name))
    : dataNodesOf(nodes).filter(node => on === 'all' || (on === 'primary') === (node.name === primary?.name))
  return chosen.map(node => ({ node, primary }))
}

/** Pages share one browser, and are read in turn. If all loaded at once on a small host, each would time out. */
export async function readEach<T>({ page }: Source, places: Place[], read: (place: Place) => Promise<T>): Promise<T[]> {
  if (page === undefined) return Promise.all(places.map(read))
  const results: T[] = []
  for (const place of places) results.push(await read(place))
  return results
}

/** `node-1`, or what is read if that belongs to no node. */
export function placeName({ url, page }: Source, place: Place): string {
  const address = url ?? page
  return place.node?.name ?? (address === undefined ? 'the command' : urlAt(address, place))
}

/**
 * Keeps the raw output out of the step's evidence, and stops waiting at the abort, which a user's module may ignore.
 * Any failure of Haywire's own access makes an assertion unknown.
 */
async function untilAbort<T>(read: () => Promise<T>, signal: AbortSignal): Promise<T> {
  signal.throwIfAborted()
  const { promise: aborted, reject } = Promise.withResolvers<never>()
  const abort = (): void => reject(signal.reason)
  signal.addEventListener('abort', abort)
  try {
    return await Promise.race([aborted, unnoted(read)])
  } catch (error) {
    if (!(error instanceof AccessError) || error.kind === 'host-changed') throw error
    throw new AccessError('broken', error.message, { cause: error })
  } finally {
    signal.removeEventListener('abort', abort)
  }
}
