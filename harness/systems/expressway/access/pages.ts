// Drives a peer's web UI as an administrator would: it navigates by the menus and finds elements by their visible text.
import { readFile } from 'node:fs/promises'
import type { BrowserContext, Cookie, Locator, Page } from 'playwright-core'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { whenLoadFails } from '../../../access/browser/failed-load.ts'
import { PageReader } from '../../../access/browser/page-reader.ts'
import { markScriptedLinks } from '../../../access/browser/scripted-links.ts'
import { readSecret } from '../../../access/secrets.ts'
import { fields } from '../../../access/browser/phrases.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { dropped, hostChanged } from '../../../access/browser/tab.ts'
import { milliseconds, type Duration } from '../../../time/duration.ts'
import { giveUpPage } from '../../../scenario/steps/notes.ts'
import { either, limited } from '../../../time/deadline.ts'
import { choose } from './menus.ts'
import { bracketed } from '../../../text/ip-address.ts'
import { webAddress, type ExpresswayTarget } from '../target.ts'
import { clusterDigest } from './api.ts'
import { anyOf, labelled, peerLabels, wordingFor, type ExpresswayWording } from '../labels.ts'
import { productTrial } from '../../../access/password-trial.ts'

interface Clustering {
  /** each peer's state by address: `This system`, `Active as expc01 (Resolved …)`, `Failed` */
  peers: Record<string, string>
  /** each peer's certificate status by address, if shown: `Valid`, `Invalid (…)` */
  certificates: Record<string, string>
  /** `Active` when the whole cluster replicates */
  database: string
}

export interface FileToSend {
  name: string
  content: string | Uint8Array
}

/** One action on a page. Buttons and fields are named by their visible text. */
type PageStep =
  | { press: string }
  /** a button on the page, skipped if the browser has shown a confirmation dialog instead */
  | { confirm: string }
  | { tick: string }
  | { fill: string; value: string }
  | { choose: string; file: string | FileToSend }

/** A user would give up after this. A page that has to query an unresponsive peer takes a second. */
const pageWithinMs = 5000
const pageLimitMs = 10_000
/** Saving notifies all peers, and one of them may be unresponsive. */
const savedWithinMs = 15_000
const saveLimitMs = 30_000
const farewellMs = 10_000
const loginWithin: Duration = '30s'
/** A long list has many pages, and each takes a few tenths of a second. */
const listLimitMs = 60_000

const clusteringPage = ['System', 'Clustering']

/** The pages that list the calls and registrations of the whole cluster. */
export const activityPages = {
  callStatus: ['Status', 'Calls', 'Calls'],
  registrationsByDevice: ['Status', 'Registrations', 'By device'],
}
export type ActivityPage = keyof typeof activityPages

interface Opened {
  context: BrowserContext
  page: Page
  reader: PageReader
  /** aborts when the browser shows its error page */
  failed: AbortSignal
}

export class PeerPages {
  readonly #target: ExpresswayTarget
  readonly #node: string
  readonly url: string
  readonly #browser: KeptBrowser
  readonly #words: ExpresswayWording
  readonly #timeoutFactor: number
  #opened: Opened | undefined
  /** the text of any confirmation dialog since the last button that changed something */
  #asked: string | undefined
  #confirms = false
  /** the session's cookies, kept after its page was abandoned */
  #session: Cookie[] = []
  /** the login was submitted, and its result is not known yet */
  #entering = false
  /** settles when the login on an abandoned page has finished */
  #entered: Promise<void> | undefined

  /** The last argument multiplies each page's timeout, for uses in which a slow page says nothing about the product. */
  constructor(target: ExpresswayTarget, node: string, browser: KeptBrowser, timeoutFactor = 1) {
    const address = webAddress(node, target)
    this.#target = target
    this.#node = node
    this.url = `https://${bracketed(address)}:${target.web.port}/`
    this.#browser = browser
    this.#words = wordingFor(target)
    this.#timeoutFactor = timeoutFactor
  }

  async clustering(signal: AbortSignal): Promise<Clustering> {
    return this.#visit(clusteringPage, seen => readClustering(seen, this.#words), signal)
  }

  /** A digest of the cluster configuration XML, which must be the same on all peers. */
  clusterDigest(signal: AbortSignal): Promise<string> {
    return clusterDigest(this.#node, this.#target, signal)
  }

  /** The text of the overview page, including pending actions, without menus and links. */
  overview(signal: AbortSignal): Promise<string> {
    return this.#visit(
      ['Status', 'Overview'],
      seen =>
        seen.phrases.flatMap(({ role, text }) => (role === 'link' || text === '' ? [] : [text])).join(' ') || undefined,
      signal,
    )
  }

  /** The values of these fields on System > Clustering, by label. */
  async clusteringFields(labels: string[], signal: AbortSignal): Promise<Record<string, string>> {
    return this.#visit(clusteringPage, seen => readFields(seen, labels, this.#words), signal)
  }

  /** Reads System > Clustering: which `wanted` fields it has (by default all), in page order, and its links. */
  async clusteringLayout(
    signal: AbortSignal,
    wanted?: readonly string[],
  ): Promise<
    Clustering & {
      labels: string[]
      /** the values of the wanted fields */
      values: Record<string, string>
      /** the labels of the other fields */
      names: string[]
      links: string[]
      marksOwn: boolean
    }
  > {
    const read = (seen: Seen) => {
      const clustering = readClustering(seen, this.#words)
      const places = (wanted ?? []).flatMap(label => {
        const field = seen.field(labelled(label, this.#words))
        return field ? [{ label, field, place: seen.phrases.indexOf(field) }] : []
      })
      const known = places.map(({ field }) => field)
      const names = seen.phrases.flatMap((phrase, place) => {
        const name = phrase.name || (seen.phrases[place - 1]?.text ?? '')
        return fields.includes(phrase.role) && !known.includes(phrase) && name !== '' ? [name] : []
      })
      const links = seen.phrases.flatMap(({ role, name, text }) => (role === 'link' ? [name ?? text] : []))
      return (
        clustering && {
          ...clustering,
          labels: wanted ? places.toSorted((a, b) => a.place - b.place).map(({ label }) => label) : names,
          values: Object.fromEntries(places.map(({ label, field }) => [label, field.text])),
          names,
          links,
          marksOwn: seen.phrases.some(({ text }) => text.includes('†')),
        }
      )
    }
    return this.#visit(clusteringPage, read, signal)
  }

  /** Fills in these fields on System > Clustering and saves. Returns the page's message. */
  async saveClustering(fields: Record<string, string>, signal: AbortSignal): Promise<string> {
    await this.clusteringFields(Object.keys(fields), signal)
    using limit = limited(saveLimitMs * this.#timeoutFactor, signal)
    const { reader } = this.#opened ?? (await this.#open(limit.signal))
    for (const [label, value] of Object.entries(fields))
      await reader.fill(labelled(label, this.#words), value, limit.signal)
    return this.#send(reader, 'Save', `${savedWithinMs * this.#timeoutFactor}ms`, limit.signal)
  }

  /** Opens a page and performs the steps. Returns the page's last message. */
  async administer(menus: string[], steps: PageStep[], signal: AbortSignal, limitMs = saveLimitMs): Promise<string> {
    using limit = limited(limitMs, signal)
    const { page, reader } = await this.#opening(menus, limit.signal)
    let said = ''
    for (const step of steps)
      if ('fill' in step) await reader.fill(labelled(step.fill, this.#words), step.value, limit.signal)
      else if ('tick' in step) await reader.tick(labelled(step.tick, this.#words), limit.signal)
      else if ('choose' in step)
        await fileField(page, step.choose).then(field => field.setInputFiles(uploaded(step.file)))
      else if (!('confirm' in step) || this.#asked === undefined)
        said = await this.#send(reader, 'confirm' in step ? step.confirm : step.press, `${limitMs}ms`, limit.signal)
    return said
  }

  async #send(reader: PageReader, button: string, answeredWithin: Duration, signal: AbortSignal): Promise<string> {
    this.#asked = undefined
    this.#confirms = true
    try {
      const seen = await reader.send(labelled(button, this.#words), signal, { answeredWithin })
      return saidOn(seen, this.#words)
    } finally {
      this.#confirms = false
    }
  }

  /** Performs the steps, presses a button or link, and returns the downloaded file. */
  async download(menus: string[], steps: PageStep[], button: string, signal: AbortSignal): Promise<FileToSend> {
    await this.administer(menus, steps, signal)
    const { page, reader } = this.#opened ?? (await this.#opening(menus, signal))
    const [file] = await Promise.all([
      page
        .waitForEvent('download', { timeout: saveLimitMs })
        // Read it now: the browser deletes its copy with the session, which a restart of the peer ends.
        .then(async download => ({
          name: download.suggestedFilename(),
          content: await readFile(await download.path()),
        })),
      reader.press(labelled(button, this.#words), signal),
    ])
    return file
  }

  /** The labels that have a star on this page. */
  async starred(menus: string[], labels: string[], signal: AbortSignal): Promise<string[]> {
    const { reader } = await this.#opening(menus, signal)
    const seen = await reader.look(signal)
    return labels.filter(label => seen.isStarred(labelled(label, this.#words)))
  }

  /** Whether pressing the button with an empty form starts a download. */
  async givesFile(menus: string[], button: string, signal: AbortSignal): Promise<boolean> {
    const { page, reader } = await this.#opening(menus, signal)
    const comes = page.waitForEvent('download', { timeout: pageWithinMs, signal }).then(
      () => true,
      () => false,
    )
    await reader.press(labelled(button, this.#words), signal)
    return comes
  }

  /** Whether the page has this button or link. Some appear only when a background job has finished. */
  async offers(menus: string[], button: string, signal: AbortSignal): Promise<boolean> {
    const { reader } = await this.#opening(menus, signal)
    return (await reader.look(signal)).button(labelled(button, this.#words)) !== undefined
  }

  /** Opens a page through the menus, and waits for its title in any element other than a link. */
  async #opening(menus: string[], signal: AbortSignal): Promise<Opened> {
    const title = menus.at(-1) ?? ''
    const words = labelled(title, this.#words)
    const isThere = (seen: Seen): true | undefined =>
      seen.phrases.some(({ role, text }) => role !== 'link' && new RegExp(words, 'i').test(text)) ? true : undefined
    await this.#visit(menus, isThere, signal)
    if (!this.#opened) throw new Error(`the page ${title} has been closed`)
    return this.#opened
  }

  /** The ids of the alarms of all peers that this peer can reach. */
  async alarms(signal: AbortSignal): Promise<string[]> {
    return this.#visit(['Status', 'Alarms'], seen => readAlarms(seen, this.#words), signal)
  }

  /** The peers that the first page of this list names. */
  busyPeers(page: ActivityPage, signal: AbortSignal): Promise<string[]> {
    return this.#visit(activityPages[page], seen => readBusyPeers(seen, page, this.#words), signal)
  }

  /** The names on the registration deny list, from all of its pages. */
  async denied(signal: AbortSignal): Promise<string[]> {
    using limit = limited(listLimitMs, signal)
    const read = (seen: Seen) => {
      const names = readDenied(seen, this.#words)
      return names && { names, seen }
    }
    let part = await this.#visit(['Configuration', 'Registration', 'Deny List'], read, limit.signal)
    const all = [...part.names]
    const next = anyOf(this.#words.nextPage)
    while (this.#opened && part.seen.button(next)) {
      const before = part.seen
      const { reader } = this.#opened
      await reader.press(next, limit.signal)
      part = await reader.until('the next page', seen => (seen.says(before) ? undefined : read(seen)), limit.signal)
      all.push(...part.names)
    }
    return all
  }

  /** The subjects of the trusted CAs. */
  async trusted(signal: AbortSignal): Promise<string[]> {
    return this.#visit(
      ['Maintenance', 'Security', 'Trusted CA certificate'],
      seen => readTrusted(seen, this.#words),
      signal,
    )
  }

  /** Leaves a page that has no menus, so that the next visit does not wait for them there. */
  leavePage(): Promise<void> {
    return this.#giveUp()
  }

  /** Logs out, because a peer may allow only a few sessions per administrator. */
  async close(): Promise<void> {
    await this.#entered
    using limit = limited(farewellMs)
    // A peer that is down has no session to end.
    await this.#logOut(limit.signal).catch(() => undefined)
    const opened = this.#opened
    this.#opened = undefined
    this.#session = []
    await opened?.context.close().catch(() => undefined)
  }

  async #logOut(signal: AbortSignal): Promise<void> {
    if (!this.#opened && (this.#session.length === 0 || (await this.#load(signal)).isOut)) return
    const reader = this.#opened?.reader
    await reader?.press(anyOf(this.#words.logOut), signal)
    await reader?.until('the login form', seen => seen.field(anyOf(this.#words.password)), signal)
  }

  /** Abandons the current page but keeps its session for the next one. */
  async #giveUp(): Promise<void> {
    const opened = this.#opened
    this.#opened = undefined
    if (!opened) return
    if (this.#entering) this.#entered = this.#untilEntered(opened)
    else await this.#leave(opened)
  }

  /** Waits for a pending login, because its session could otherwise never be logged out. */
  async #untilEntered(opened: Opened): Promise<void> {
    this.#entering = false
    using limit = limited(milliseconds(loginWithin), opened.failed)
    const reader = new PageReader(opened.page, { within: loginWithin })
    await reader.until('the menus', seen => this.#isIn(seen) || undefined, limit.signal).catch(() => undefined)
    await this.#leave(opened)
  }

  async #leave({ context, page }: Opened): Promise<void> {
    this.#session = (await context.cookies().catch(() => undefined)) ?? this.#session
    await giveUpPage(page, () => context.close().catch(() => undefined))
  }

  /**
   * Opens a page through the menus and reads it. After a failure the page is abandoned, and the next visit starts over.
   */
  async #visit<T>(menus: string[], read: (seen: Seen) => T | undefined, signal: AbortSignal): Promise<T> {
    const title = menus.at(-1) ?? ''
    if (this.#opened?.failed.aborted) await this.#giveUp()
    const isNew = this.#opened === undefined
    try {
      const { page, reader, failed } = this.#opened ?? (await this.#open(signal))
      using ended = either(signal, failed)
      using limit = limited(pageLimitMs * this.#timeoutFactor, ended.signal)
      await choose(
        page,
        reader,
        menus.map(menu => new RegExp(labelled(menu, this.#words))),
        limit.signal,
      )
      const found = await reader.until(
        `the page ${title}`,
        seen => {
          if (seen.field(anyOf(this.#words.password))) return { page: undefined }
          const page = read(seen)
          return page === undefined ? undefined : { page }
        },
        limit.signal,
      )
      if (found.page !== undefined) return found.page
      if (isNew) throw new Error('logged out')
      // A restart of the peer has ended the session.
      await this.#giveUp()
      this.#session = []
      return await this.#visit(menus, read, limit.signal)
    } catch (error) {
      const cause: unknown = this.#opened?.failed.reason ?? error
      await this.#giveUp()
      signal.throwIfAborted()
      throw dropped(cause) ? hostChanged(cause) : cause
    }
  }

  async #open(signal: AbortSignal): Promise<Opened> {
    await this.#entered
    const { opened, isOut } = await this.#load(signal)
    using ended = either(signal, opened.failed)
    if (isOut) await this.#logIn(opened.page, ended.signal)
    return opened
  }

  /** Loads the start page, in the existing session if there is one. */
  async #load(signal: AbortSignal): Promise<{ opened: Opened; isOut: boolean }> {
    const browser = await this.#browser.launched()
    // The endpoint probe verifies the peer's certificate. The browser does not know the twin's CA.
    const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: { width: 1280, height: 900 } })
    await context.addInitScript(markScriptedLinks)
    const page = await context.newPage()
    // The page may ask for confirmation in a browser dialog. Accept only one that follows a deliberate button press.
    page.on('dialog', dialog => {
      this.#asked = dialog.message()
      void (this.#confirms ? dialog.accept() : dialog.dismiss()).catch(() => undefined)
    })
    const reader = new PageReader(page, { within: `${pageWithinMs * this.#timeoutFactor}ms` })
    const opened = { context, page, reader, failed: whenLoadFails(page) }
    this.#opened = opened
    await context.addCookies(this.#session)
    await page.goto(this.url, { signal, waitUntil: 'domcontentloaded', timeout: pageLimitMs * this.#timeoutFactor })
    const isOut = await reader.until(
      'the menus or the login form',
      seen => (seen.field(anyOf(this.#words.password)) ? true : this.#isIn(seen) ? false : undefined),
      signal,
    )
    return { opened, isOut }
  }

  /** Has a longer timeout than other pages, because an abandoned login uses up one of the peer's few sessions. */
  async #logIn(page: Page, signal: AbortSignal): Promise<void> {
    using trial = await productTrial(this.#target, { ...this.#target.web, at: 'GUI', place: this.url }, signal)
    if (trial.refusal !== undefined) throw new Error(trial.refusal)
    const reader = new PageReader(page, { within: loginWithin })
    const { username, password, login } = this.#words
    const wordsOf = (seen: Seen): string[] =>
      seen.phrases.flatMap(({ role, text }) => (fields.includes(role) || text === '' ? [] : [text]))
    const before = wordsOf(await reader.look(signal))
    await reader.fill(anyOf(username), this.#target.web.username, signal)
    await reader.fill(anyOf(password), readSecret(this.#target.web.password), signal)
    this.#entering = true
    await reader.press(anyOf(login), signal)
    const refusal = await reader.until(
      'the menus after the login',
      seen => {
        if (this.#isIn(seen)) return ''
        const said = wordsOf(seen).filter(text => !before.includes(text))
        return seen.field(anyOf(password)) && said.length > 0 ? said.join(' ') : undefined
      },
      signal,
    )
    this.#entering = false
    if (refusal === '') return trial.accepted()
    const failure = `the web UI refused the login of ${this.#target.web.username}: ${refusal}`
    // A peer whose sessions are all in use refuses the right password too.
    if (!/session/i.test(refusal)) trial.rejected(failure)
    throw new Error(failure)
  }

  #isIn(seen: Seen): boolean {
    return seen.shows(anyOf(this.#words.system)) && !seen.field(anyOf(this.#words.password))
  }
}

/** Finds a file input by its label, or by the text beside it. */
async function fileField(page: Page, words: string): Promise<Locator> {
  const labelled = page.getByLabel(words)
  if ((await labelled.count()) > 0) return labelled.first()
  const field = page.locator('input[type=file]')
  // Take the innermost element that has both, because the form contains every field.
  return page.locator('tr, p, li, div', { hasText: words, has: field }).last().locator(field).first()
}

function uploaded(file: string | FileToSend) {
  return typeof file === 'string'
    ? file
    : { name: file.name, mimeType: 'application/octet-stream', buffer: Buffer.from(file.content) }
}

/** The page's message after a change: an ARIA alert or status, or a bar that starts with a known word. */
export function saidOn(seen: Seen, words: ExpresswayWording = wordingFor({})): string {
  const announced = [...seen.told('alert'), ...seen.told('status')]
  if (announced.length > 0) return announced.join(' ')
  const outcome = anyOf(words.outcome)
  const { text } = seen.phrases.find(({ role, text }) => role !== 'link' && outcome.exec(text)?.index === 0) ?? {}
  return text === undefined ? '' : `${outcome.exec(text)?.[0]}: ${seen.values({ outcome }).outcome}`
}

/** Undefined unless the page has all of them. */
function readFields(seen: Seen, labels: string[], words: ExpresswayWording): Record<string, string> | undefined {
  const fields = labels.flatMap((label): [string, string][] => {
    const field = seen.field(labelled(label, words))
    return field ? [[label, field.text]] : []
  })
  return fields.length === labels.length ? Object.fromEntries(fields) : undefined
}

/** Undefined for another page. */
export function readClustering(seen: Seen, words: ExpresswayWording = wordingFor({})): Clustering | undefined {
  const peer = (number: number): RegExp => anyOf(peerLabels(number, words))
  const { database, ...fields } = seen.values({
    1: peer(1),
    2: peer(2),
    3: peer(3),
    4: peer(4),
    5: peer(5),
    6: peer(6),
    database: anyOf(words.databaseStatus),
  })
  if (database === undefined || fields[1] === undefined) return undefined
  const lines = Object.values(fields).flatMap((text = '') => {
    const address = /[\w-]+(?:(?:\.|::?)[\w-]+)+/.exec(text)?.[0]
    const state = /Clustering:\s*(.*)$/s.exec(text)?.[1]
    // An icon separates the certificate status from the state.
    const certificate = /Certificate:\s*(\w+(?:\s*\([^)]*\))?)/.exec(text)?.[1]
    return address === undefined ? [] : [{ address, state: (state ?? 'not shown').trim(), certificate }]
  })
  return {
    peers: Object.fromEntries(lines.map(({ address, state }) => [address, state])),
    certificates: Object.fromEntries(
      lines.flatMap(({ address, certificate }) => (certificate === undefined ? [] : [[address, certificate]])),
    ),
    // The section's heading may contain the same words.
    database: /\bActive\b/i.test(database) && !/\b(?:not|in) ?active\b/i.test(database) ? 'Active' : database.trim(),
  }
}

/** A page without a table has no alarms. Throws if the table has no ID column. */
export function readAlarms(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = hasTitle(seen, words.alarms)
  const rows = seen.rows({ severity: anyOf(words.severity), id: anyOf(words.alarmId) })
  if (isThere && !rows && seen.shows(anyOf(words.severity))) throw new Error('the alarms on the page have no ID')
  return isThere ? [...new Set((rows ?? []).flatMap(({ id }) => /\d{5}/.exec(id)?.[0] ?? []))].sort() : undefined
}

/** A page without a Peer column names no peers. */
export function readBusyPeers(seen: Seen, page: ActivityPage, words: ExpresswayWording): string[] | undefined {
  const rows = seen.rows({ protocol: anyOf(words.protocolColumn), peer: anyOf(words.peerColumn) }) ?? []
  return hasTitle(seen, words[page]) ? [...new Set(rows.map(({ peer }) => peer))] : undefined
}

/** A page without a table has no entries. */
export function readDenied(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = hasTitle(seen, words.denyList)
  const heads = { type: anyOf(words.patternType), string: anyOf(words.patternString) }
  // Other content follows an empty table and could be read as rows.
  const rows = seen.rows(heads)?.filter(({ type }) => anyOf(words.patternTypes).test(type))
  return rows?.map(({ string }) => string) ?? (isThere ? [] : undefined)
}

/** A page without a table has no CAs. */
export function readTrusted(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = hasTitle(seen, words.trustedCa)
  const rows = seen.rows({ subject: anyOf(words.subject), issuer: anyOf(words.issuer) }) ?? []
  return isThere ? rows.map(({ subject }) => subject) : undefined
}

/** Whether a title ends with these words: `Registration Deny List`, `You are here: Status > Alarms`. */
function hasTitle({ phrases }: Seen, labels: readonly string[]): boolean {
  const title = new RegExp(`(?:^|\\s)(?:${anyOf(labels).source})\\s*$`, 'i')
  return phrases.some(({ role, text }) => role !== 'link' && title.test(text))
}
