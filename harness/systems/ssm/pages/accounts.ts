// The window Accounts: the list, a request for a new account and its approval, and the menu that takes one away.
import type { PageReader } from '../../../access/page-reader.ts'
import type { TextPattern } from '../../../access/seen.ts'
import { choose, openMenu, send } from './form.ts'
import { readList } from './table.ts'
import { anyOf, type SsmWord, type SsmWording } from '../words.ts'

export interface Account {
  name: string
  requestedBy: string
  smartAccount: string
  virtualAccount: string
  status: string
}

/** For the account at Cisco, which a twin's Central does not look at, and for who is told. */
const smartAccount = 'haywire.example'
const email = 'haywire@haywire.example'

export class AccountsPage {
  readonly #reader: PageReader
  readonly #words: SsmWording

  constructor(reader: PageReader, words: SsmWording) {
    this.#reader = reader
    this.#words = words
  }

  /** The account of exactly that name, by the page's own search; undefined when it is not listed. */
  async find(name: string, signal: AbortSignal): Promise<Account | undefined> {
    return (await this.search(name, signal)).find(account => account.name === name)
  }

  /** All that are found by a part of their names. */
  async search(name: string, signal: AbortSignal): Promise<Account[]> {
    await this.#reader.fill(this.#label('searchAccount'), name, signal, { enter: true })
    const heads = {
      name: this.#label('account'),
      requestedBy: this.#label('requestedBy'),
      smartAccount: this.#label('smartAccount'),
      virtualAccount: this.#label('virtualAccount'),
      status: this.#label('accountStatus'),
    }
    return this.#reader.until(
      `the accounts that are found by ${name}`,
      seen => {
        const rows = readList(seen, heads)
        return rows?.every(row => row.name.includes(name)) ? rows : undefined
      },
      signal,
    )
  }

  /** Sends the form of a new account. Rejects with NoPage when the product says no. */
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

  /** On the tab Account Requests. */
  approve(name: string, signal: AbortSignal): Promise<void> {
    return choose(this.#reader, name, this.#label('approve'), signal)
  }

  /** First it is deactivated, for a reason; only then can it be deleted. */
  async remove(name: string, signal: AbortSignal): Promise<void> {
    const account = await this.find(name, signal)
    if (account && !this.#words.inactive.includes(account.status)) {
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
