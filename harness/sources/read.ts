// Reads a source of any kind. No browser starts until a page is read.
import { AccessError, type Access } from '../access.ts'
import type { KeptBrowser } from '../access/browser/browser.ts'
import { clientPodFor, unlessRelayFailed, whyUnroutable } from '../probes/endpoint-route.ts'
import { unnoted } from '../scenario/steps/notes.ts'
import { goesToShell, timeoutOf } from '../source.ts'
import { NotSent } from './encoding/not-sent.ts'
import { withValuesQuoted } from './encoding/shell.ts'
import { withComplaintJudged } from './judge.ts'
import type { Source } from './keys.ts'
import { withListedLogs } from './listed-logs.ts'
import { mostCharacters, tooMuch, type Output } from './output.ts'
import { readPage } from './page/sessions.ts'
import { withServer } from './paths.ts'
import type { Place } from './placeholders.ts'
import { readOnNode, readOnThisHost, type ReadLimits, withStrictScript } from './read-command.ts'
import { readVerbatim } from './read-console.ts'
import { readUrl } from './read-url.ts'
import type { Purpose } from '../source-result.ts'
import { maskedByStructure } from '../values/masked.ts'

interface Reading extends ReadLimits, Purpose {
  /** its name in messages, such as its place in the target file */
  key: string
  access: Access
  browser: KeptBrowser
}

/** The source's own `timeout` replaces `limitS`. Rejects only if Haywire's own access fails, or if it is aborted. */
export async function read(source: Source, place: Place, reading: Reading): Promise<Output> {
  const limitS = Math.ceil((timeoutOf(source) ?? 1000 * reading.limitS) / 1000)
  const output = await untilAbort(
    () => readByKind(withServer(source, reading.access.target), place, { ...reading, limitS }),
    reading.signal,
  ).catch(unlessNotSent)
  if (output.text.length > mostCharacters) return { text: '', failure: tooMuch, unanswered: true }
  const masked = output.masked ?? maskedByStructure(output)
  return withComplaintJudged({ ...output, ...(masked !== undefined && { masked }) }, source, place)
}

/** Pages share one browser, and are read in turn. If all loaded at once on a small host, each would time out. */
export async function readEach<T>({ page }: Source, places: Place[], read: (place: Place) => Promise<T>): Promise<T[]> {
  if (page === undefined) return Promise.all(places.map(read))
  const results: T[] = []
  for (const place of places) results.push(await read(place))
  return results
}

/**
 * Keeps the raw output out of the step's evidence, and stops waiting at the abort, which a user's module may ignore.
 * Any failure of Haywire's own access makes an assertion unknown.
 */
export async function untilAbort<T>(read: () => Promise<T>, signal: AbortSignal): Promise<T> {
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

function unlessNotSent(error: unknown): Output {
  if (!(error instanceof NotSent)) throw error
  return { text: '', failure: `was sent nothing, because ${error.message}`, unanswered: true, isUntouched: true }
}

function readByKind(source: Source, place: Place, reading: Reading): Promise<Output> {
  const [{ node }, { key, access }] = [place, reading]
  const unroutable = whyUnroutable(source, access.target)
  if (unroutable !== undefined) throw new AccessError('missing', `\`${key}\`: ${unroutable}`)
  const forShell = (): Source => withStrictScript(withValuesQuoted(source, place, reading.isAction), reading)
  if (source.clientCommand !== undefined) return readOnThisHost(forShell(), place, access.target, reading)
  if ((source.url ?? source.page) !== undefined) return readOverHttp(source, place, reading)
  if (!node) throw new AccessError('missing', `\`${key}\` is a command, so it needs a node`)
  const isScript = goesToShell(source, access.target, node)
  const sent = isScript ? forShell() : source
  if (isScript && !source.answers) return readOnNode(sent, place, access, reading)
  const type = (typed: Source): Promise<Output> => readVerbatim(typed, { ...place, node }, access, reading)
  return reading.isValue && !isScript ? withListedLogs(sent, place, type, reading.signal) : type(sent)
}

function readOverHttp(source: Source, place: Place, reading: Reading): Promise<Output> {
  const { target } = reading.access
  const pods = clientPodFor({ url: source.url ?? source.page ?? '', via: source.via }, target)
  const request = (): Promise<Output> =>
    source.url === undefined
      ? readPage(source, place, { ...reading, target, pods })
      : readUrl(source, place, target, reading.limitS, pods, reading.isAction)
  return unlessRelayFailed(pods, request, ({ failure }) => failure !== undefined)
}
