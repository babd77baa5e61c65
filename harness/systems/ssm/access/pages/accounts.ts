// The Accounts window: listing, requesting, approving and deleting accounts.
import type { PageReader } from '../../../../access/browser/page-reader.ts'
import type { Seen, TextPattern } from '../../../../access/browser/page-query.ts'
import { choose, openMenu, send } from './form.ts'
import { readList } from './table.ts'
import { anyOf, type SsmWord, type SsmWording } from '../../labels.ts'
import { among } from '../../parse/wording.ts'

export interface Account {
  name: string
  requestedBy: string
  smartAccount: string
  virtualAccount: string
  status: string
}

/** Placeholders for the Smart Account, which a twin's Central ignores, and for the notification address. */
const smartAccount = 'haywire.example'
const email = 'haywire@haywire.example'

export function readAccounts(seen: Seen, words: SsmWording): Account[] | undefined {
  return readList(seen, {
    name: anyOf(words.account),
    requestedBy: anyOf(words.requestedBy),
    smartAccount: anyOf(words.smartAccount),
    virtualAccount: anyOf(words.virtualAccount),
    status: anyOf(words.accountStatus),
  })
}

export class AccountsPage {
  readonly #reader: PageReader
  readonly #words: SsmWording

  constructor(reader: PageReader, words: SsmWording) {
    this.#reader = reader
    this.#words = words
  }

  /** Finds the account with exactly this name through the page's search; undefined if it is not listed. */
  async find(name: string, signal: AbortSignal): Promise<Account | undefined> {
    return (await this.search(name, signal)).find(account => account.name === name)
  }

  /** All accounts whose names contain this text. */
  async search(name: string, signal: AbortSignal): Promise<Account[]> {
    await this.#reader.fill(this.#label('searchAccount'), name, signal, { enter: true })
    return this.#reader.until(
      `the accounts that match ${name}`,
      seen => {
        const rows = readAccounts(seen, this.#words)
        return rows?.every(row => row.name.includes(name)) ? rows : undefined
      },
      signal,
    )
  }

  /** Submits the New Account form. Rejects with NoPage if the product refuses. */
  async request(
    { name, virtualAccount }: Pick<Account, 'name' | 'virtualAccount'>,
    signal: AbortSignal,
  ): Promise<void> {
    await this.#reader.fill(this.#label('accountName'), name, signal)
    await this.#reader.fill(this.#label('smartAccount'), smartAccount, signal)
    await this.#reader.fill(this.#label('virtualAccount'), virtualAccount, signal)
    await this.#reader.fill(this.#label('email'), email, signal)
    await send(this.#reader, this.#label('submit'), signal)
  }

  /** Expects the Account Requests tab to be open. */
  approve(name: string, signal: AbortSignal): Promise<void> {
    return choose(this.#reader, name, this.#label('approve'), signal)
  }

  /** An account must be deactivated, with a reason, before it can be deleted. */
  async remove(name: string, signal: AbortSignal): Promise<void> {
    const account = await this.find(name, signal)
    if (account && !among(account.status, this.#words.inactive)) {
      await openMenu(this.#reader, name, this.#label('deactivate'), signal)
      await this.#reader.fill(this.#label('reason'), 'made by Haywire', signal)
      await send(this.#reader, this.#label('deactivate'), signal)
      await this.find(name, signal)
    }
    await openMenu(this.#reader, name, this.#label('delete'), signal)
    await send(this.#reader, this.#label('ok'), signal)
  }

  #label(word: SsmWord): TextPattern {
    return anyOf(this.#words[word])
  }
}
