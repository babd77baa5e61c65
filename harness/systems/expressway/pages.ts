// A peer's pages as an administrator sees them: reached through the menus, read by their words.
import { readFile } from 'node:fs/promises'
import type { BrowserContext, Cookie, Locator, Page } from 'playwright-core'
import type { KeptBrowser } from '../../access/browser.ts'
import { PageReader } from '../../access/page-reader.ts'
import { readSecret } from '../../access/secrets.ts'
import { fields } from '../../access/phrases.ts'
import type { Seen } from '../../access/seen.ts'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { giveUpPage } from '../../steps/notes.ts'
import { limited } from '../../time/deadline.ts'
import { choose } from './menus.ts'
import { webAddress, type ExpresswayTarget } from './target.ts'
import { clusterDigest } from './wire.ts'
import { anyOf, labelled, peerLabels, wordingFor, type ExpresswayWording } from './words.ts'

interface Clustering {
  /** by address, what stands beside it: `This system`, `Active as expc01 (Resolved …)`, `Failed` */
  peers: Record<string, string>
  /** by address, what the page thinks of its certificate: `Valid`, `Invalid (…)`; absent where it does not know it */
  certificates: Record<string, string>
  /** `Active` when the whole cluster replicates */
  database: string
}

export interface FileToSend {
  name: string
  content: string | Uint8Array
}

/** What an administrator does on a page: presses, ticks, types or chooses, or gives it a file, by the words that it has. */
type PageStep =
  | { press: string }
  /** on the page, unless the browser has asked in a box of its own */
  | { confirm: string }
  | { tick: string }
  | { fill: string; value: string }
  | { choose: string; file: string | FileToSend }

/** A person gives up on a page that takes longer. One that has to ask a silent peer takes a second. */
const pageWithinMs = 5000
const pageLimitMs = 10_000
/** All peers are told what is saved, and one of them may be silent. */
const savedWithinMs = 15_000
const saveLimitMs = 30_000
const farewellMs = 10_000
const loginWithin: Duration = '30s'
/** A long list has many pages, of some tenths of a second each. */
const listLimitMs = 60_000

const clusteringPage = ['System', 'Clustering']

interface Opened {
  context: BrowserContext
  page: Page
  reader: PageReader
}

export class PeerPages {
  readonly #target: ExpresswayTarget
  readonly #node: string
  readonly url: string
  readonly #browser: KeptBrowser
  readonly #words: ExpresswayWording
  readonly #timeoutFactor: number
  #opened: Opened | undefined
  /** what the browser asked in a box of its own, since the last thing that was pressed to change something */
  #asked: string | undefined
  #confirms = false
  /** its cookies, where the page that they came with has been given up */
  #session: Cookie[] = []
  /** it has sent who logs in, and has not heard yet whether there is a session now */
  #entering = false
  /** settles when that is heard of a page that has been given up meanwhile */
  #entered: Promise<void> | undefined

  /** `patience`: by how many times longer it waits for each page, where a late one says nothing of the product */
  constructor(target: ExpresswayTarget, node: string, browser: KeptBrowser, timeoutFactor = 1) {
    const address = webAddress(node, target)
    this.#target = target
    this.#node = node
    this.url = `https://${address.includes(':') ? `[${address}]` : address}:${target.web.port}/`
    this.#browser = browser
    this.#words = wordingFor(target)
    this.#timeoutFactor = timeoutFactor
  }

  async clustering(signal: AbortSignal): Promise<Clustering> {
    return this.#visit(clusteringPage, seen => readClustering(seen, this.#words), signal)
  }

  /** Of the XML that peers have for programs to compare: the same on all of them. */
  clusterDigest(signal: AbortSignal): Promise<string> {
    return clusterDigest(this.#node, this.#target, signal)
  }

  /** Everything that the overview says, menus and links apart: also what is still to be done. */
  overview(signal: AbortSignal): Promise<string> {
    return this.#visit(
      ['Status', 'Overview'],
      seen =>
        seen.phrases.flatMap(({ role, text }) => (role === 'link' || text === '' ? [] : [text])).join(' ') || undefined,
      signal,
    )
  }

  /** What stands in these fields of System > Clustering, by their labels. */
  async clusteringFields(labels: string[], signal: AbortSignal): Promise<Record<string, string>> {
    return this.#visit(clusteringPage, seen => readFields(seen, labels, this.#words), signal)
  }

  /**
   * System > Clustering with those of these fields that it has (all that it has, by their own names), in its order, and the
   * words of its links.
   */
  async clusteringLayout(
    signal: AbortSignal,
    wanted?: readonly string[],
  ): Promise<
    Clustering & {
      labels: string[]
      /** of those fields, what stands there */
      values: Record<string, string>
      /** what stands beside the other fields, or is their name */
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

  /** Fills these fields of System > Clustering in and saves; what the page says of that. */
  async saveClustering(fields: Record<string, string>, signal: AbortSignal): Promise<string> {
    await this.clusteringFields(Object.keys(fields), signal)
    using limit = limited(saveLimitMs * this.#timeoutFactor, signal)
    const { reader } = this.#opened ?? (await this.#open(limit.signal))
    for (const [label, value] of Object.entries(fields))
      await reader.fill(labelled(label, this.#words), value, limit.signal)
    return this.#send(reader, 'Save', `${savedWithinMs * this.#timeoutFactor}ms`, limit.signal)
  }

  /** Does that on a page, step by step; what it says in the end. */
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

  /** The file that a page answers with, to a form or a link, when that is pressed after these steps. */
  async download(menus: string[], steps: PageStep[], button: string, signal: AbortSignal): Promise<FileToSend> {
    await this.administer(menus, steps, signal)
    const { page, reader } = this.#opened ?? (await this.#opening(menus, signal))
    const [file] = await Promise.all([
      page
        .waitForEvent('download', { timeout: saveLimitMs })
        // The browser's own copy goes with the session, which a restart of the peer ends.
        .then(async download => ({
          name: download.suggestedFilename(),
          content: await readFile(await download.path()),
        })),
      reader.press(labelled(button, this.#words), signal),
    ])
    return file
  }

  /** Those of these fields that have a star on that page. */
  async starred(menus: string[], labels: string[], signal: AbortSignal): Promise<string[]> {
    const { reader } = await this.#opening(menus, signal)
    const seen = await reader.look(signal)
    return labels.filter(label => seen.isStarred(labelled(label, this.#words)))
  }

  /** Whether that page answers with a file when that is pressed and nothing was filled in. */
  async givesFile(menus: string[], button: string, signal: AbortSignal): Promise<boolean> {
    const { page, reader } = await this.#opening(menus, signal)
    const comes = page.waitForEvent('download', { timeout: pageWithinMs, signal }).then(
      () => true,
      () => false,
    )
    await reader.press(labelled(button, this.#words), signal)
    return comes
  }

  /** Whether that page has something to press with these words: what it makes in the background is offered in the end. */
  async offers(menus: string[], button: string, signal: AbortSignal): Promise<boolean> {
    const { reader } = await this.#opening(menus, signal)
    return (await reader.look(signal)).button(labelled(button, this.#words)) !== undefined
  }

  /** The page behind these menus, which says where it is, whatever that is made of. */
  async #opening(menus: string[], signal: AbortSignal): Promise<Opened> {
    const title = menus.at(-1) ?? ''
    const words = labelled(title, this.#words)
    const isThere = (seen: Seen): true | undefined =>
      seen.phrases.some(({ role, text }) => role !== 'link' && new RegExp(words, 'i').test(text)) ? true : undefined
    await this.#visit(menus, isThere, signal)
    if (!this.#opened) throw new Error(`the page ${title} has been closed`)
    return this.#opened
  }

  /** Identities of the alarms of all peers that this one reaches. */
  async alarms(signal: AbortSignal): Promise<string[]> {
    return this.#visit(['Status', 'Alarms'], seen => readAlarms(seen, this.#words), signal)
  }

  /** Names on the list of those that may not register, which may have many pages. */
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

  /** Subjects of the authorities that it trusts. */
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

  /** Gives the session back: a peer may have few for one administrator. */
  async close(): Promise<void> {
    await this.#entered
    using limit = limited(farewellMs)
    // A peer that is away has no session either.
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
    await reader?.until('who wants to log in', seen => seen.field(anyOf(this.#words.password)), signal)
  }

  /** The session stays: the next page is opened in it. */
  async #giveUp(): Promise<void> {
    const opened = this.#opened
    this.#opened = undefined
    if (!opened) return
    if (this.#entering) this.#entered = this.#untilEntered(opened)
    else await this.#leave(opened)
  }

  /** Nobody else could give back a session that begins only now. */
  async #untilEntered(opened: Opened): Promise<void> {
    this.#entering = false
    using limit = limited(milliseconds(loginWithin))
    const reader = new PageReader(opened.page, { within: loginWithin })
    await reader.until('its menus', seen => this.#isIn(seen) || undefined, limit.signal).catch(() => undefined)
    await this.#leave(opened)
  }

  async #leave({ context, page }: Opened): Promise<void> {
    this.#session = (await context.cookies().catch(() => undefined)) ?? this.#session
    await giveUpPage(page, () => context.close().catch(() => undefined))
  }

  /** Through the menus by their words. A page that did not come is given up whole: the next visit begins anew. */
  async #visit<T>(menus: string[], read: (seen: Seen) => T | undefined, signal: AbortSignal): Promise<T> {
    const title = menus.at(-1) ?? ''
    const isNew = this.#opened === undefined
    try {
      const { page, reader } = this.#opened ?? (await this.#open(signal))
      using limit = limited(pageLimitMs * this.#timeoutFactor, signal)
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
      await this.#giveUp()
      signal.throwIfAborted()
      throw error
    }
  }

  async #open(signal: AbortSignal): Promise<Opened> {
    await this.#entered
    const { opened, isOut } = await this.#load(signal)
    if (isOut) await this.#logIn(opened.page, signal)
    return opened
  }

  /** Its first page, in the session that there is. */
  async #load(signal: AbortSignal): Promise<{ opened: Opened; isOut: boolean }> {
    const browser = await this.#browser.launched()
    // Who the peer is, is proven at its door, with its certificate: the browser does not know the twin's CA.
    const context = await browser.newContext({ ignoreHTTPSErrors: true, viewport: { width: 1280, height: 900 } })
    const page = await context.newPage()
    // Whether somebody is sure may be asked by the browser, too. What nobody pressed is never confirmed.
    page.on('dialog', dialog => {
      this.#asked = dialog.message()
      void (this.#confirms ? dialog.accept() : dialog.dismiss()).catch(() => undefined)
    })
    const reader = new PageReader(page, { within: `${pageWithinMs * this.#timeoutFactor}ms` })
    const opened = { context, page, reader }
    this.#opened = opened
    await context.addCookies(this.#session)
    await page.goto(this.url, { signal, waitUntil: 'domcontentloaded', timeout: pageLimitMs * this.#timeoutFactor })
    const isOut = await reader.until(
      'its menus, or who wants to log in',
      seen => (seen.field(anyOf(this.#words.password)) ? true : this.#isIn(seen) ? false : undefined),
      signal,
    )
    return { opened, isOut }
  }

  /** Waited for longer than for other pages: a session that was begun and not heard of is one less for everybody. */
  async #logIn(page: Page, signal: AbortSignal): Promise<void> {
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
      'its menus after the login',
      seen => {
        if (this.#isIn(seen)) return ''
        const said = wordsOf(seen).filter(text => !before.includes(text))
        return seen.field(anyOf(password)) && said.length > 0 ? said.join(' ') : undefined
      },
      signal,
    )
    this.#entering = false
    if (refusal !== '') throw new Error(`the page does not let ${this.#target.web.username} in: ${refusal}`)
  }

  #isIn(seen: Seen): boolean {
    return seen.shows(anyOf(this.#words.system)) && !seen.field(anyOf(this.#words.password))
  }
}

/** The field of a file stands beside its words, or is labelled with them. */
async function fileField(page: Page, words: string): Promise<Locator> {
  const labelled = page.getByLabel(words)
  if ((await labelled.count()) > 0) return labelled.first()
  const field = page.locator('input[type=file]')
  // Of all that has both, the innermost: a whole form has every field.
  return page.locator('tr, p, li, div', { hasText: words, has: field }).last().locator(field).first()
}

function uploaded(file: string | FileToSend) {
  return typeof file === 'string'
    ? file
    : { name: file.name, mimeType: 'application/octet-stream', buffer: Buffer.from(file.content) }
}

/** What the page says became of a change: a bar with one of a few first words, or what screen readers read out. */
export function saidOn(seen: Seen, words: ExpresswayWording = wordingFor({})): string {
  const told = [...seen.told('alert'), ...seen.told('status')]
  if (told.length > 0) return told.join(' ')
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
    const address = /[\w-]+(?:[.:][\w-]+)+/.exec(text)?.[0]
    const state = /Clustering:\s*(.*)$/s.exec(text)?.[1]
    // A mark stands between the two.
    const certificate = /Certificate:\s*(\w+(?:\s*\([^)]*\))?)/.exec(text)?.[1]
    return address === undefined ? [] : [{ address, state: (state ?? 'not told').trim(), certificate }]
  })
  return {
    peers: Object.fromEntries(lines.map(({ address, state }) => [address, state])),
    certificates: Object.fromEntries(
      lines.flatMap(({ address, certificate }) => (certificate === undefined ? [] : [[address, certificate]])),
    ),
    // Its heading may have the same words.
    database: /\bActive\b/i.test(database) && !/\b(?:not|in) ?active\b/i.test(database) ? 'Active' : database.trim(),
  }
}

/** A page without a table has no alarm to show. Throws where the table does not say which alarms those are. */
export function readAlarms(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = seen.phrases.some(({ role, text }) => role !== 'link' && titled(anyOf(words.alarms), text))
  const rows = seen.rows({ severity: anyOf(words.severity), id: anyOf(words.alarmId) })
  if (isThere && !rows && seen.shows(anyOf(words.severity))) throw new Error('the alarms on the page have no ID')
  return isThere ? [...new Set((rows ?? []).flatMap(({ id }) => /\d{5}/.exec(id)?.[0] ?? []))].sort() : undefined
}

/** A page without a table has no entry to show. */
export function readDenied(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = seen.phrases.some(({ role, text }) => role !== 'link' && titled(anyOf(words.denyList), text))
  const heads = { type: anyOf(words.patternType), string: anyOf(words.patternString) }
  // Below an empty table stand other things.
  const rows = seen.rows(heads)?.filter(({ type }) => anyOf(words.patternTypes).test(type))
  return rows?.map(({ string }) => string) ?? (isThere ? [] : undefined)
}

/** A page without a table has no authority to show. */
export function readTrusted(seen: Seen, words: ExpresswayWording = wordingFor({})): string[] | undefined {
  const isThere = seen.phrases.some(({ role, text }) => role !== 'link' && titled(anyOf(words.trustedCa), text))
  const rows = seen.rows({ subject: anyOf(words.subject), issuer: anyOf(words.issuer) }) ?? []
  return isThere ? rows.map(({ subject }) => subject) : undefined
}

/** The title of a page ends with these words: `Registration Deny List`, `You are here: Status > Alarms`. */
function titled({ source }: RegExp, text: string): boolean {
  return new RegExp(`(?:^|\\s)(?:${source})\\s*$`, 'i').test(text)
}
