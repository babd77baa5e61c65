// Reads the platform's web UI in a browser. Elements are found by their visible text, not by their position.
import type { KeptBrowser } from '../../../access/browser/browser.ts'
import { PageReader } from '../../../access/browser/page-reader.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { NoPage, Tab } from '../../../access/browser/tab.ts'
import { nodeAt } from './console.ts'
import { hostsPage, leadsTo, open } from './menu.ts'
import { statesIn, statusesIn, wordIn, type Host } from './hosts.ts'
import type { ZstackTarget } from '../target.ts'
import { anyOf, wordingFor, type ZstackWording } from '../labels.ts'
import { GuiLogin } from '../../../access/browser/gui-login.ts'
import { sendLogin } from './login.ts'
import { logOut, logoutLimitMs } from '../../../access/browser/logout.ts'
import { aborted, limited } from '../../../time/deadline.ts'

export class ZstackGui {
  readonly wording: ZstackWording
  readonly #target: ZstackTarget
  readonly #tab: Tab
  readonly #browser: KeptBrowser
  #closing: Promise<void> | undefined
  /** Never resend a wrong password: the platform would demand a verification code. */
  readonly #login = new GuiLogin({ rejectionIsFinal: true })

  constructor(target: ZstackTarget, browser: KeptBrowser) {
    this.wording = wordingFor(target)
    this.#target = target
    this.#browser = browser
    this.#tab = new Tab(browser)
  }

  async hosts(signal: AbortSignal): Promise<Host[]> {
    return this.visit(async reader => {
      const rows = (seen: Seen) => seen.rows(this.#columns)?.filter(({ address }) => address !== '')
      if ((await this.#inside(reader, signal)) !== 'hosts') await open(reader, hostsPage(this.wording), signal)
      const found = await reader.until('the hosts', seen => (rows(seen)?.length ? rows(seen) : undefined), signal)
      return found.map(row => this.#host(row))
    }, signal)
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
   * VM that has since stopped.
   */
  visit<T>(work: (reader: PageReader) => Promise<T>, signal: AbortSignal): Promise<T> {
    return this.#tab.attempt(async () => {
      const reader = await this.#load(signal)
      if ((await this.#loginState(reader, signal)) === 'logged in') return work(reader)
      await this.#logIn(reader, signal)
      if (!this.#tab.hasKeptConnection) return work(reader)
      await this.#tab.close()
      return work(await this.#load(signal))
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

  #inside(reader: PageReader, signal: AbortSignal): Promise<'hosts' | 'menu'> {
    return reader.until(
      'the menu',
      seen => (seen.rows(this.#columns) ? 'hosts' : leadsTo(hostsPage(this.wording), seen) ? 'menu' : undefined),
      signal,
    )
  }

  get #columns() {
    const { hostAddress, stateColumn, statusColumn } = this.wording
    return { address: anyOf(hostAddress), enabled: anyOf(stateColumn), ready: anyOf(statusColumn) }
  }

  #host({ address, enabled, ready }: Record<'address' | 'enabled' | 'ready', string>): Host {
    const state = wordIn(statesIn(this.wording), enabled)
    const status = wordIn(statusesIn(this.wording), ready)
    if (!state || !status) throw new NoPage(`the host ${address} is shown as ${JSON.stringify([enabled, ready])}`)
    return { node: nodeAt(this.#target, address) ?? address, state, status }
  }
}
