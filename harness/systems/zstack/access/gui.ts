// Reads the platform's web UI in a browser. Elements are found by their visible text, not by their position.
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { PageReader } from '../../../access/browser/page-reader.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { wordsOf } from '../../../access/browser/secrets-on-page.ts'
import { AccessError, type Access } from '../../../access.ts'
import type { Output } from '../../../source-result.ts'
import { shownOutputOf } from '../../../sources/page/whole-page.ts'
import { hasOwnOutput } from '../../../target/keys/readings.ts'
import { NotObserved } from '../../../time/eventually.ts'
import { Unreadable } from '../../../unreadable.ts'
import { readFacts } from '../../shared/facts/read-facts.ts'
import { layoutOnTape } from '../../../sources/page/taped-page.ts'
import { outputOf } from '../../../repair-text.ts'
import { hostFacts, hostRows, hostsOf, hostsPageRead } from '../facts/hosts-page.ts'
import { NoPage, Tab } from '../../../access/browser/tab.ts'
import { nodeAt } from './console.ts'
import { hostsPage, leadsTo, open } from './menu.ts'
import { statesIn, statusesIn, type Host } from './hosts.ts'
import type { ZstackTarget } from '../target.ts'
import { anyOf, wordingFor, type ZstackWording } from '../labels.ts'
import { GuiLogin } from '../../../access/browser/gui-login.ts'
import { sendLogin } from './login.ts'
import { logOut, logoutLimitMs } from '../../../access/browser/logout.ts'
import { aborted, limited } from '../../../time/deadline.ts'

/** The pages and actions that have worked in a browser. If one fails later, its wording is not the cause. */
const understood = new WeakMap<KeptBrowser, Set<string>>()

/** The next visit logs in again. */
class SessionExpired extends AccessError {}

export class ZstackGui {
  readonly wording: ZstackWording
  readonly #target: ZstackTarget
  readonly #tab: Tab
  readonly #browser: KeptBrowser
  readonly #access: Pick<Access, 'readSource'> | undefined
  #closing: Promise<void> | undefined
  /** Never resend a wrong password: the platform would demand a verification code. */
  readonly #login = new GuiLogin({ rejectionIsFinal: true })

  /** `access` reads the sources that the target file has in place of a page. */
  constructor(target: ZstackTarget, browser: KeptBrowser, access?: Pick<Access, 'readSource'>) {
    this.#access = access
    this.wording = wordingFor(target)
    this.#target = target
    this.#browser = browser
    this.#tab = new Tab(browser, { url: target.managementVm.ui, pinned: target.trustedCertificates })
  }

  /** A state or status that Haywire cannot read throws `Unreadable` when it is used. */
  async hosts(signal: AbortSignal): Promise<Host[]> {
    const target = this.#target
    const facts = hostFacts(target)
    const entries = Object.values(facts).flatMap(({ name }) => target.readings?.[name] ?? [])
    if (![0, Object.keys(facts).length].includes(entries.filter(hasOwnOutput).length))
      throw new Unreadable(`the columns of the hosts need one source: put it under \`readings.${hostsPageRead}\``)
    const access = { target, readSource: this.#access?.readSource?.bind(this.#access) }
    const read = (): Promise<{ raw: Seen; output: Output }> =>
      this.visit(reader => this.#hostsPage(reader, entries.length > 0, signal), signal, 'the page of hosts')
    const ask = (): ReturnType<typeof read> =>
      read().catch((error: unknown) => (error instanceof SessionExpired ? read() : Promise.reject(error)))
    return hostsOf(await readFacts(facts, { access, signal, ask }))
  }

  /** Finds the headings of the host table's columns from the values in them. */
  async hostColumns(signal: AbortSignal): Promise<Record<string, string>> {
    const states = Object.values(statesIn(this.wording))
    const statuses = Object.values(statusesIn(this.wording))
    const says = (words: RegExp[]) => (cell: string) => words.some(word => word.test(cell))
    const fits: Record<string, (cell: string) => boolean> = {
      hostAddress: cell => nodeAt(this.#target, cell.trim()) !== undefined,
      stateColumn: says(states),
      statusColumn: says(statuses),
    }
    return this.visit(async reader => {
      await open(reader, hostsPage(this.wording), signal)
      const table = await reader.until(
        'a table',
        seen => {
          const heads = seen.phrases.filter(({ role, text }) => role === 'columnheader' && text !== '')
          const rows = seen.rows(Object.fromEntries(heads.map(({ text }) => [text, text])))
          return rows?.length ? { heads: heads.map(({ text }) => text), rows } : undefined
        },
        signal,
      )
      return Object.fromEntries(
        Object.entries(fits).flatMap(([word, fit]) => {
          const head = table.heads.find(head => table.rows.every(row => fit(row[head] ?? '')))
          return head === undefined ? [] : [[word, head]]
        }),
      )
    }, signal)
  }

  /**
   * Logs in if necessary and runs `work`. Reloads the page every time, because an open page keeps showing data from a
   * VM that has since stopped. If the work that is `called` so has never succeeded, and the page has a text but not the
   * expected labels, this rejects with `Unreadable`.
   */
  visit<T>(work: (reader: PageReader) => Promise<T>, signal: AbortSignal, called?: string): Promise<T> {
    const known = understood.get(this.#browser) ?? new Set()
    understood.set(this.#browser, known)
    return this.#tab.attempt(async () => {
      let reader = await this.#load(signal)
      let wasLoggedIn = false
      try {
        wasLoggedIn = (await this.#loginState(reader, signal)) === 'logged in'
        if (!wasLoggedIn) {
          await this.#logIn(reader, signal)
          if (this.#tab.hasKeptConnection) reader = await this.#tab.close().then(() => this.#load(signal))
        }
        const result = await work(reader)
        if (called !== undefined) known.add(called)
        return result
      } catch (error) {
        // The application draws its menu from a stored session, and learns only from a request that this has expired.
        if (wasLoggedIn && error instanceof NotObserved && (await this.#asksToLogIn(reader, signal))) {
          await this.#tab.forget()
          throw new SessionExpired('broken', "Haywire's session in the web UI had expired", { cause: error })
        }
        if (called === undefined || known.has(called) || !(error instanceof NotObserved) || error.unseen) throw error
        throw notUnderstood(called, error, await reader.look(signal)) ?? error
      }
    }, signal)
  }

  /** Keeps the login, but leaves the page, which would go on polling the platform. */
  async leave(signal: AbortSignal): Promise<void> {
    await this.#tab.attempt(async () => (await this.#tab.page()).goto('about:blank', { signal }), signal)
  }

  /** Logs out, and closes the page. */
  async close(): Promise<void> {
    if (this.#browser.farewells.has(this.#farewell)) await (this.#closing ??= this.#logOut())
    this.#closing = undefined
    await this.#tab.forget()
  }

  readonly #farewell = (): Promise<void> => this.close()

  async #logOut(): Promise<void> {
    using limit = limited(logoutLimitMs)
    const { signal } = limit
    // A platform that is down cannot end the session.
    const leaving = this.#tab.attempt(async () => {
      const reader = await this.#load(signal)
      return (await this.#loginState(reader, signal)) !== 'logged in' || logOut(await this.#tab.page(), reader, signal)
    }, signal)
    await this.#browser.noteLogout('the web UI', Promise.race([leaving, aborted(signal)]))
    this.#browser.farewells.delete(this.#farewell)
  }

  async #load(signal: AbortSignal): Promise<PageReader> {
    const page = await this.#tab.page()
    await this.#tab.goTo(page, new URL('/', this.#target.managementVm.ui).href, signal)
    return new PageReader(page, { within: this.#target.twin ? '10s' : '30s' })
  }

  async #asksToLogIn(reader: PageReader, signal: AbortSignal): Promise<boolean> {
    const seen = await reader.look(signal).catch(() => undefined)
    return seen?.field(anyOf(this.wording.password)) !== undefined
  }

  #loginState(reader: PageReader, signal: AbortSignal): Promise<'logged out' | 'logged in'> {
    return reader.until(
      'the login form or the menu',
      seen =>
        seen.field(anyOf(this.wording.password))
          ? 'logged out'
          : leadsTo(hostsPage(this.wording), seen)
            ? 'logged in'
            : undefined,
      signal,
    )
  }

  async #logIn(reader: PageReader, signal: AbortSignal): Promise<void> {
    const answer = await this.#login.attempt(() => sendLogin(reader, this.#target, signal), signal)
    if (answer.verdict !== 'accepted') throw new NoPage(answer.why)
    this.#browser.farewells.add(this.#farewell)
    await this.#tab.keepCookies()
  }

  async #hostsPage(reader: PageReader, hasEntry: boolean, signal: AbortSignal): Promise<{ raw: Seen; output: Output }> {
    const target = this.#target
    const rowsIn = (seen: Seen): unknown[] | undefined =>
      hostRows(seen, 'statusColumn', target) ?? hostRows(seen, 'stateColumn', target)
    const isOpen = await reader.until(
      'the menu',
      seen => (rowsIn(seen) ? true : leadsTo(hostsPage(this.wording), seen) ? false : undefined),
      signal,
    )
    if (!isOpen) await open(reader, hostsPage(this.wording), signal)
    let hasHeadings = false
    const isDrawn = (seen: Seen): boolean => {
      const rows = rowsIn(seen)
      hasHeadings = rows !== undefined
      if (rows) return rows.length > 0
      return target.nodes.every(({ addresses }) => Object.values(addresses).some(address => seen.shows(address)))
    }
    const raw = await reader
      .until('the hosts', seen => (isDrawn(seen) ? seen : undefined), signal)
      .catch((error: unknown) => {
        throw hasHeadings && error instanceof NotObserved ? new NoPage('the table of hosts stays empty') : error
      })
    // Only a selector needs the layout, which takes a second look.
    const output = await layoutOnTape('the hosts', hasEntry, async () =>
      shownOutputOf(await reader.untilDisplayed('the hosts', () => true, signal)),
    )
    return { raw, output: output ?? { text: wordsOf(raw) } }
  }
}

/** Undefined if the page is blank or shows an error: then it has failed. */
function notUnderstood(called: string, error: NotObserved, seen: Seen): Unreadable | undefined {
  const text = wordsOf(seen)
  if (text.trim() === '' || seen.phrases.some(({ role }) => role === 'alert')) return undefined
  const repair = {
    output: outputOf(called, text),
    advice: 'If the page has other words, set them in `labels` in the target file.',
  }
  return new Unreadable(`Haywire does not understand ${called}: ${error.message.split('\n')[0]}`, { repair })
}
