// Drives a peer's web UI as an administrator would: it navigates by the menus and finds elements by their visible text.
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from 'playwright-core'
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { fields } from '../../../access/browser/phrases.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { markJudged } from '../../../scenario/steps/notes.ts'
import { limited } from '../../../time/deadline.ts'
import type { ExpresswayTarget } from '../target.ts'
import { clusterDigest } from './api.ts'
import { anyOf, labelled, wordingFor, type ExpresswayWording } from '../labels.ts'
import {
  type Clustering,
  activityPages,
  type ActivityPage,
  readFields,
  readClustering,
  hasTitle,
  readAlarms,
  readBusyPeers,
  readDenied,
  readTrusted,
} from './page-contents.ts'
import { pageWithinMs, type Opened, PeerSession, type SessionOptions } from './session.ts'
import { wordsOf } from '../../../access/browser/secrets-on-page.ts'
import { hasSelector } from '../../../values/exact-read.ts'
import { layoutOnTape } from '../../../sources/page/taped-page.ts'
import { shownOutputOf } from '../../../sources/page/whole-page.ts'
import { attemptToRead, partlyReadable, Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { readFacts, type Origin } from '../../shared/facts/read-facts.ts'
import { pageAlarms } from '../facts/alarms.ts'
import { byAddress, pagePeers } from '../facts/peer-states.ts'
import { sourcesOf, type Sources } from './sources.ts'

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
/** Saving notifies all peers, and one of them may be unresponsive. */
const savedWithinMs = 15_000
const saveLimitMs = 30_000
/** A long list has many pages, and each takes a few tenths of a second. */
const listLimitMs = 60_000

const clusteringPage = ['System', 'Clustering']

export class PeerPages {
  readonly #target: ExpresswayTarget
  readonly #node: string
  readonly url: string
  readonly #words: ExpresswayWording
  readonly #timeoutFactor: number
  readonly #session: PeerSession
  readonly #sources: Sources

  /**
   * `timeoutFactor` multiplies each page's timeout, for uses in which a slow page says nothing about the product. With
   * `usesBookmarks`, only the first visit to a page goes through the menus. `access` reads the target file's own
   * sources.
   */
  constructor(
    target: ExpresswayTarget,
    node: string,
    browser: KeptBrowser,
    timeoutFactor = 1,
    { usesBookmarks = false, access }: { usesBookmarks?: boolean; access?: Sources & SessionOptions['access'] } = {},
  ) {
    this.#target = target
    this.#node = node
    this.#sources = sourcesOf(access ?? { target })
    this.#session = new PeerSession(target, node, browser, { timeoutFactor, usesBookmarks, access })
    this.url = this.#session.url
    this.#words = wordingFor(target)
    this.#timeoutFactor = timeoutFactor
  }

  /** A part that is unreadable or not checked throws `Unreadable` when it is used. */
  async clustering(signal: AbortSignal): Promise<Clustering> {
    const { shown } = await this.#clustering(signal)
    markJudged([/(?:Clustering|Certificate):/, anyOf(this.#words.databaseStatus)])
    return shown
  }

  /** `seen` is absent if the target file's sources give all facts. */
  async #clustering(signal: AbortSignal): Promise<{ shown: Clustering; seen: Seen | undefined }> {
    const all = pagePeers(this.#words)
    const isThere = (seen: Seen): boolean => readClustering(seen, this.#words) !== undefined
    const origin = this.#origin(clusteringPage, Object.values(all), { isThere, title: this.#words.clustering }, signal)
    const facts = await readFacts(all, origin)
    const shown = partlyReadable<Clustering>({
      peers: () => byAddress(facts.addresses, () => facts.states),
      certificates: () => byAddress(facts.addresses, () => facts.certificates),
      database: () => facts.database,
    })
    return { shown, seen: origin.seen }
  }

  /** If the target file replaces one of the facts or leaves it out, the page's title is enough to recognize it. */
  #origin(
    menus: string[],
    facts: Fact<unknown, Seen>[],
    { isThere, title }: { isThere(seen: Seen): boolean; title: readonly string[] },
    signal: AbortSignal,
  ): Origin<Seen> & { seen?: Seen } {
    const { readings = {}, unwatched = {} } = this.#sources.target
    const differs = facts.some(({ name }) => name in readings || name in unwatched)
    const find = (seen: Seen): Seen | undefined =>
      attemptToRead(() => isThere(seen)) || (differs && hasTitle(seen, title)) ? seen : undefined
    const origin: Origin<Seen> & { seen?: Seen } = {
      access: this.#sources,
      node: this.#node,
      signal,
      ask: async () => {
        const seen = (origin.seen = await this.#session.visit(menus, find, signal, other => other))
        // Only a selector needs the layout, which takes a second look.
        const isNeeded = facts.some(({ name }) => hasSelector(readings[name] ?? {}))
        const reader = this.#session.opened?.reader
        const output =
          reader &&
          (await layoutOnTape(`${menus.join(' > ')} on ${this.#node}`, isNeeded, async () =>
            shownOutputOf(await reader.untilDisplayed('the page', () => true, signal)),
          ))
        return { raw: seen, output: output ?? { text: wordsOf(seen) } }
      },
    }
    return origin
  }

  /** A digest of the cluster configuration XML, which must be the same on all peers. */
  clusterDigest(signal: AbortSignal): Promise<string> {
    return clusterDigest(this.#node, this.#target, signal)
  }

  /** The text of the overview page, including pending actions, without menus and links. */
  overview(signal: AbortSignal): Promise<string> {
    return this.#session.visit(
      ['Status', 'Overview'],
      seen =>
        seen.phrases.flatMap(({ role, text }) => (role === 'link' || text === '' ? [] : [text])).join(' ') || undefined,
      signal,
    )
  }

  /** The values of these fields on System > Clustering, by label. */
  async clusteringFields(labels: string[], signal: AbortSignal): Promise<Record<string, string>> {
    const shown = await this.#session.visit(clusteringPage, seen => readFields(seen, labels, this.#words), signal)
    markJudged(labels.map(label => labelled(label, this.#words)))
    return shown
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
    const { shown, seen: visited } = await this.#clustering(signal)
    const seen = visited ?? (await (await this.#opening(clusteringPage, signal)).reader.look(signal))
    const places = (wanted ?? []).flatMap(label => {
      const field = seen.field(labelled(label, this.#words))
      return field ? [{ label, field, place: seen.phrases.indexOf(field) }] : []
    })
    const known = places.map(({ field }) => field)
    const names = seen.phrases.flatMap((phrase, place) => {
      const name = phrase.name || (seen.phrases[place - 1]?.text ?? '')
      return fields.includes(phrase.role) && !known.includes(phrase) && name !== '' ? [name] : []
    })
    return Object.assign(shown, {
      labels: wanted ? places.toSorted((a, b) => a.place - b.place).map(({ label }) => label) : names,
      values: Object.fromEntries(places.map(({ label, field }) => [label, field.text])),
      names,
      links: seen.phrases.flatMap(({ role, name, text }) => (role === 'link' ? [name ?? text] : [])),
      marksOwn: seen.phrases.some(({ text }) => text.includes('†')),
    })
  }

  /** Fills in these fields on System > Clustering and saves. Returns the page's message. */
  async saveClustering(fields: Record<string, string>, signal: AbortSignal): Promise<string> {
    await this.clusteringFields(Object.keys(fields), signal)
    using limit = limited(saveLimitMs * this.#timeoutFactor, signal)
    const { reader } = this.#session.opened ?? (await this.#session.open(limit.signal))
    for (const [label, value] of Object.entries(fields))
      await reader.fill(labelled(label, this.#words), value, limit.signal)
    return this.#session.send(reader, 'Save', `${savedWithinMs * this.#timeoutFactor}ms`, limit.signal)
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
      else if (!('confirm' in step) || this.#session.asked === undefined)
        said = await this.#session.send(
          reader,
          'confirm' in step ? step.confirm : step.press,
          `${limitMs}ms`,
          limit.signal,
        )
    return said
  }

  /** Performs the steps, presses a button or link, and returns the downloaded file. */
  async download(menus: string[], steps: PageStep[], button: string, signal: AbortSignal): Promise<FileToSend> {
    await this.administer(menus, steps, signal)
    const { page, reader } = this.#session.opened ?? (await this.#opening(menus, signal))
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
    await this.#session.visit(menus, isThere, signal)
    const { opened } = this.#session
    if (!opened) throw new Error(`the page ${title} has been closed`)
    return opened
  }

  /** The ids of the alarms of all peers that this peer can reach. */
  async alarms(signal: AbortSignal): Promise<string[]> {
    const ids = pageAlarms(this.#words)
    const isThere = (seen: Seen): boolean => readAlarms(seen, this.#words) !== undefined
    const origin = this.#origin(['Status', 'Alarms'], [ids], { isThere, title: this.#words.alarms }, signal)
    return (await readFacts({ ids }, origin)).ids
  }

  /** The peers that the first page of this list names. */
  busyPeers(page: ActivityPage, signal: AbortSignal): Promise<string[]> {
    return this.#session.visit(activityPages[page], seen => readBusyPeers(seen, page, this.#words), signal)
  }

  /** The names on the registration deny list, from all of its pages. The `sought` ones are found in any column. */
  async denied(signal: AbortSignal, sought: readonly string[] = []): Promise<string[]> {
    using limit = limited(listLimitMs, signal)
    const read = (seen: Seen) => {
      const names = readDenied(seen, this.#words)
      const others = seen.phrases.flatMap(({ text }) => (sought.includes(text) && !names?.includes(text) ? text : []))
      return names && { names: [...names, ...others], seen }
    }
    let part = await this.#session.visit(['Configuration', 'Registration', 'Deny List'], read, limit.signal)
    const all = [...part.names]
    const next = anyOf(this.#words.nextPage)
    while (this.#session.opened && part.seen.button(next)) {
      const before = part.seen
      const { reader } = this.#session.opened
      await reader.press(next, limit.signal)
      part = await reader.until('the next page', seen => (seen.says(before) ? undefined : read(seen)), limit.signal)
      all.push(...part.names)
    }
    if (part.seen.phrases.some(({ text }) => isBeforeLastPage(text)))
      throw new Unreadable(
        'the deny list has further pages. Set `nextPage` under `labels` to the link that turns them.',
      )
    return all
  }

  /** The subjects of the trusted CAs. */
  async trusted(signal: AbortSignal): Promise<string[]> {
    return this.#session.visit(
      ['Maintenance', 'Security', 'Trusted CA certificate'],
      seen => readTrusted(seen, this.#words),
      signal,
    )
  }

  /** Leaves a page that has no menus, so that the next visit does not wait for them there. */
  leavePage(): Promise<void> {
    return this.#session.giveUp()
  }

  /** Logs out. */
  close(): Promise<void> {
    return this.#session.close()
  }
}

function isBeforeLastPage(text: string): boolean {
  const [, page, last] = /\bpage (\d+) of (\d+)/i.exec(text) ?? []
  return Number(page) < Number(last)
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
