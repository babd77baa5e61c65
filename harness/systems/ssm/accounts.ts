// What the workload makes: local virtual accounts, by REST, and reads back by REST and from the servers' databases.
import { quote, type Access } from '../../access.ts'
import { brisk, longTimeouts } from '../../access/exchange.ts'
import { contentOf, type ContentField } from '../../workload/content.ts'
import type { Held } from '../../workload/held.ts'
import { heldLogin } from '../../workload/held-login.ts'
import {
  readerOf,
  type CreateAnswer,
  type Writer,
  type RecordReader,
  type StoredRecord,
} from '../../workload/workload.ts'
import { accountsInDump, accountsInList, type AccountList } from './account-lists.ts'
import { LocalAccounts } from './local-accounts.ts'
import { bodyOf, SsmRest } from './rest.ts'
import { replayed } from './sql.ts'
import type { SsmTarget } from './target.ts'
import { accounts } from './writes.ts'
import type { WebExchange } from './web.ts'

/** So many accounts are removed, or asked for one by one, at the same time. */
const atATime = 4
/** A dump of the product's database takes a second. */
const dumpLimitMs = 30_000

/** No public document gives the limits of a description, so a real cluster is asked whether it keeps such a text. */
const descriptionField: ContentField = { longest: 128 }

/** No public document says whether a token is valid on the other server. */
export function heldToken(target: SsmTarget): Held {
  return heldLogin(new SsmRest(target).login(`${accountsPath(target)}/Default/tokens`))
}

export class SsmAccounts implements Writer {
  readonly writes = accounts
  field: ContentField | undefined
  readonly #target: SsmTarget
  readonly #rest: SsmRest
  readonly #path: string
  /** by this process, whatever became of them: each name with its description */
  readonly #tried = new Map<string, string>()
  #local: LocalAccounts | undefined
  /** by which something was deleted */
  #deletion: 'DELETE' | 'POST' | undefined

  constructor(target: SsmTarget) {
    this.#target = target
    this.#rest = new SsmRest(target)
    this.#path = accountsPath(target)
  }

  async logIn(signal: AbortSignal): Promise<void> {
    const outcome = await this.#rest.asUser(
      { method: 'GET', path: `${this.#path}/Default/tokens` },
      longTimeouts,
      signal,
    )
    signal.throwIfAborted()
    bodyOf(this.#path, outcome)
    const { twin, workload } = this.#target
    if (!twin && workload?.cleanUp === 'remove') await this.#expectRemovable(workload.prefix, signal)
    this.field = twin || (await this.#keepsDescriptions(signal)) ? descriptionField : undefined
  }

  /** Whether the healthy cluster lists the longest and most varied description exactly as it was given. */
  async #keepsDescriptions(signal: AbortSignal): Promise<boolean> {
    const { workload } = this.#target
    const name = `${workload?.prefix}-text-${Date.now().toString(36)}`
    const descriptions = [1, 21].map(number => contentOf(number, descriptionField))
    try {
      for (const [index, description] of descriptions.entries()) await this.create(`${name}-${index}`, description)
      const listed = await this.#records(name, signal)
      return descriptions.every(description => listed.some(({ content }) => content === description))
    } finally {
      if (workload?.cleanUp === 'remove') await this.remove(name, signal)
    }
  }

  /** That virtual accounts can be deleted by REST is in no public document: one is tried before hundreds are made. */
  async #expectRemovable(prefix: string, signal: AbortSignal): Promise<void> {
    const name = `${prefix}-trial-${Date.now().toString(36)}`
    const made = await this.create(name)
    // One that was not acknowledged may be there even so.
    const { left } = made.phase === 'fail' ? { left: 0 } : await this.remove(name, signal)
    if (left > 0)
      throw new Error(
        `this release does not delete virtual accounts by REST, so nothing is made on it: with \`cleanUp: keep\` in \`workload\` they are made, and stay. One was tried: delete ${name} by hand`,
      )
    if (made.phase !== 'ok') throw new Error(`a virtual account cannot be made by REST: ${made.error}`)
  }

  async create(name: string, description = 'made by Haywire'): Promise<CreateAnswer> {
    this.#tried.set(name, description)
    try {
      const form = { name, description }
      return judgeCreate(await this.#rest.asUser({ method: 'POST', path: this.#path, form }, brisk))
    } catch (error) {
      // It was never asked for.
      return { phase: 'fail', error: `log-in: ${(error as Error).message}` }
    }
  }

  readers(access: Access): RecordReader[] {
    const databases = this.#target.capabilities.sql
      ? this.#target.nodes.map(({ name }) =>
          readerOf(name, async (prefix, signal) =>
            accountsInDump(await dumpedRows(access, name, prefix, signal), prefix, this.#tried),
          ),
        )
      : []
    return [{ ...readerOf('vip', (prefix, signal) => this.#records(prefix, signal)), forClients: true }, ...databases]
  }

  /**
   * What is still there afterwards is left: not every release can delete them by REST. What has another name than the
   * workload's was made by a scenario, on the product's pages.
   */
  async remove(prefix: string, signal: AbortSignal, gone?: () => void): Promise<{ removed: number; left: number }> {
    if (!prefix.startsWith(`${this.#target.workload?.prefix}-`))
      return (this.#local ??= new LocalAccounts(this.#target)).remove(prefix, signal)
    const found = await this.#listed(prefix, signal)
    await each(found, async name => {
      if (await this.#delete(name, signal)) gone?.()
    })
    const left = found.length === 0 ? 0 : (await this.#listed(prefix, signal)).length
    return { removed: found.length - left, left }
  }

  /** How is not public: as REST usually has it, or as the interface of Cisco Software Central does. */
  async #delete(name: string, signal: AbortSignal): Promise<boolean> {
    const path = `${this.#path}/${encodeURIComponent(name)}`
    const ways = [{ method: 'DELETE', path } as const, { method: 'POST', path: `${path}/delete` } as const]
    for (const way of this.#deletion === undefined ? ways : ways.filter(({ method }) => method === this.#deletion)) {
      const outcome = await this.#rest.asUser(way, longTimeouts, signal)
      signal.throwIfAborted()
      if ('error' in outcome) throw new Error(`${way.path}: ${outcome.error}`)
      if (outcome.answer.status < 300) {
        this.#deletion = way.method
        return true
      }
      if (![404, 405].includes(outcome.answer.status)) return false
    }
    return false
  }

  async close(): Promise<void> {
    await this.#local?.close()
  }

  async #listed(prefix: string, signal: AbortSignal): Promise<string[]> {
    return (await this.#records(prefix, signal)).map(({ name }) => name)
  }

  /** By the list, which may have pages, or be missing: what this process made and is not on it is asked for by name. */
  async #records(prefix: string, signal: AbortSignal): Promise<StoredRecord[]> {
    const first = await this.#page('', signal)
    const { records } = first.total > first.records.length ? await this.#page(`?limit=${first.total}`, signal) : first
    const listed = records.filter(({ name }) => name.startsWith(prefix))
    const others = await this.#there(prefix, new Set(listed.map(({ name }) => name)), signal)
    return [...listed, ...others.map(name => ({ name }))]
  }

  async #page(query: string, signal: AbortSignal): Promise<AccountList> {
    const outcome = await this.#rest.asUser({ method: 'GET', path: `${this.#path}${query}` }, longTimeouts, signal)
    signal.throwIfAborted()
    const hasNone = 'answer' in outcome && [404, 405].includes(outcome.answer.status)
    return hasNone ? { records: [], total: 0 } : accountsInList(bodyOf(this.#path, outcome))
  }

  /** One that exists has a list of tokens, if an empty one. */
  async #there(prefix: string, but: ReadonlySet<string>, signal: AbortSignal): Promise<string[]> {
    const found: string[] = []
    await each(
      [...this.#tried.keys()].filter(name => name.startsWith(prefix) && !but.has(name)),
      async name => {
        const path = `${this.#path}/${encodeURIComponent(name)}/tokens`
        const outcome = await this.#rest.asUser({ method: 'GET', path }, longTimeouts, signal)
        signal.throwIfAborted()
        if ('answer' in outcome && outcome.answer.status === 404) return
        bodyOf(path, outcome)
        found.push(name)
      },
    )
    return found
  }
}

function accountsPath({ api }: SsmTarget): string {
  return `/api/v1/accounts/${encodeURIComponent(api?.account ?? 'Default')}/virtual-accounts`
}

async function each(names: string[], act: (name: string) => Promise<void>): Promise<void> {
  const waiting = names.toReversed()
  const oneByOne = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) await act(next)
  }
  await Promise.all(Array.from({ length: atATime }, oneByOne))
}

/** What the answer says of the account. */
export function judgeCreate(outcome: WebExchange): CreateAnswer {
  if ('error' in outcome) return { phase: outcome.sent ? 'info' : 'fail', error: outcome.error }
  const { status, server } = outcome.answer
  if (status === 200 || status === 201) return { phase: 'ok', ...(server === undefined ? {} : { node: server }) }
  // 4xx is the product's no. A 5xx may have been said after the account was written, whatever its page says.
  return { phase: status >= 400 && status < 500 ? 'fail' : 'info', error: `http ${status}` }
}

/** The rows with that prefix in whatever table they are: how the product keeps its accounts is not public. */
async function dumpedRows(access: Access, node: string, prefix: string, signal: AbortSignal): Promise<string> {
  await replayed(access, node, signal)
  const dump = `for database in $(psql -XAtqc 'select datname from pg_database where datallowconn and not datistemplate'); do pg_dump --data-only "$database" || exit; done | grep -aF ${quote(prefix)}`
  const { code, stdout, stderr } = await access
    .root(node)
    .run(`cd / && runuser -u postgres -- sh -c ${quote(dump)}`, { signal, timeoutMs: dumpLimitMs })
  // 1: grep found nothing.
  if (code !== 0 && (code !== 1 || stderr !== '')) throw new Error(stderr.trim() || `the dump ended with ${code}`)
  return stdout
}
