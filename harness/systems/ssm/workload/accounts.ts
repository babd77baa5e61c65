// The SSM workload: creates local virtual accounts through REST, and reads them back through REST and SQL.
import { quote, type Access } from '../../../access.ts'
import { brisk, longTimeouts } from '../../../access/http/exchange.ts'
import { contentOf, type ContentField } from '../../../workload/content.ts'
import type { Held } from '../../../workload/held.ts'
import { heldLogin } from '../../../workload/held-login.ts'
import {
  readerOf,
  type CreateAnswer,
  type Writer,
  type RecordReader,
  type StoredRecord,
} from '../../../workload/workload.ts'
import { accountsInDump, accountsInList, type AccountList } from '../parse/account-lists.ts'
import { LocalAccounts } from '../access/local-accounts.ts'
import { isNoResult, bodyOf, SsmRest } from '../access/rest.ts'
import { replayed } from '../access/sql.ts'
import type { SsmTarget } from '../target.ts'
import { accounts } from './writes.ts'
import type { WebExchange } from '../access/web.ts'

/** How many accounts are deleted or looked up concurrently. */
const atATime = 4
/** A dump normally takes about a second. */
const dumpLimitMs = 30_000

/** The limits of a description are not documented, so a real cluster is first tested with such a text. */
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
  /** Every account this process tried to create, whatever the outcome: name to description. */
  readonly #tried = new Map<string, string>()
  /** Those of them whose request may have reached the product. No other can exist. */
  readonly #sent = new Set<string>()
  #local: LocalAccounts | undefined
  /** The HTTP method that has worked for deleting. */
  #deletion: 'DELETE' | 'POST' | undefined

  constructor(target: SsmTarget, rest: SsmRest = new SsmRest(target)) {
    this.#target = target
    this.#rest = rest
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

  /** Whether the healthy cluster lists the longest and most varied descriptions unchanged. */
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

  /** Deleting virtual accounts through REST is not documented, so try it with one before creating hundreds. */
  async #expectRemovable(prefix: string, signal: AbortSignal): Promise<void> {
    const name = `${prefix}-trial-${Date.now().toString(36)}`
    const made = await this.create(name)
    // An unacknowledged account may exist anyway.
    const { left } = made.phase === 'fail' ? { left: 0 } : await this.remove(name, signal)
    if (left > 0)
      throw new Error(
        `this release cannot delete virtual accounts through REST, so Haywire creates none. To create and keep ` +
          `them, set \`cleanUp: keep\` in \`workload\`. Delete the trial account ${name} manually`,
      )
    if (made.phase !== 'ok') throw new Error(`cannot create a virtual account through REST: ${made.error}`)
  }

  async create(name: string, description = 'made by Haywire'): Promise<CreateAnswer> {
    this.#tried.set(name, description)
    const wasSent = this.#sent.has(name)
    this.#sent.add(name)
    try {
      const form = { name, description }
      const outcome = await this.#rest.asUser({ method: 'POST', path: this.#path, form }, brisk)
      if ('error' in outcome && !outcome.sent && !wasSent) this.#sent.delete(name)
      return judgeCreate(outcome)
    } catch (error) {
      // The request was never sent.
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
   * Deletes the accounts with this prefix and counts those that remain, because not every release can delete them
   * through REST. A prefix other than the workload's belongs to local accounts that a scenario created in the GUI.
   */
  async remove(prefix: string, signal: AbortSignal, gone?: () => void): Promise<{ removed: number; left: number }> {
    if (!prefix.startsWith(`${this.#target.workload?.prefix}-`))
      return (this.#local ??= new LocalAccounts(this.#target)).remove(prefix, signal)
    const found = await this.listed(prefix, signal)
    await each(found, async name => {
      if (await this.#delete(name, signal)) gone?.()
    })
    const left = found.length === 0 ? 0 : (await this.listed(prefix, signal)).length
    return { removed: found.length - left, left }
  }

  /** The call is not documented: tries the REST convention, then the one that Cisco Software Central's API uses. */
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

  /** The names of the virtual accounts with this prefix. */
  async listed(prefix: string, signal: AbortSignal): Promise<string[]> {
    return (await this.#records(prefix, signal)).map(({ name }) => name)
  }

  /**
   * The list may be paged or missing, so accounts that this process created and that it lacks are looked up by name.
   */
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

  /** An account exists if it has a token list, even an empty one. */
  async #there(prefix: string, but: ReadonlySet<string>, signal: AbortSignal): Promise<string[]> {
    const found: string[] = []
    await each(
      [...this.#sent].filter(name => name.startsWith(prefix) && !but.has(name)),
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

/** Classifies the response to a create request as acknowledged, refused or unknown. */
export function judgeCreate(outcome: WebExchange): CreateAnswer {
  if ('error' in outcome) return { phase: outcome.sent ? 'info' : 'fail', error: outcome.error }
  const { status, server, body } = outcome.answer
  if (status < 300 && isNoResult(body)) return { phase: 'info', error: `http ${status}, but no result` }
  if (status === 200 || status === 201) return { phase: 'ok', ...(server === undefined ? {} : { node: server }) }
  // A 4xx is a definite refusal. A 5xx may be sent after the account was stored, whatever its body says.
  return { phase: status >= 400 && status < 500 ? 'fail' : 'info', error: `http ${status}` }
}

/** The rows with this prefix from all tables, because the schema is not public. */
async function dumpedRows(access: Access, node: string, prefix: string, signal: AbortSignal): Promise<string> {
  await replayed(access, node, signal)
  const dump = `for database in $(psql -XAtqc 'select datname from pg_database where datallowconn and not datistemplate'); do pg_dump --data-only "$database" || exit; done | grep -aF ${quote(prefix)}`
  const { code, stdout, stderr } = await access
    .root(node)
    .run(`cd / && runuser -u postgres -- sh -c ${quote(dump)}`, { signal, timeoutMs: dumpLimitMs })
  // grep exits 1 if nothing matches.
  if (code !== 0 && (code !== 1 || stderr !== '')) throw new Error(stderr.trim() || `the dump exited with code ${code}`)
  return stdout
}
