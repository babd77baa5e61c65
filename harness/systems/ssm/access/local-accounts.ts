// Deletes the local accounts that scenarios created, through the GUI: REST can neither list nor delete them.
import { KeptBrowser } from '../../../access/browser/browser.ts'
import { SsmGui } from './gui.ts'
import type { SsmTarget } from '../target.ts'

export class LocalAccounts {
  readonly #browser = new KeptBrowser()
  /** Shared by all attempts, so that a refused password is never sent again. */
  readonly #gui: SsmGui

  constructor(target: SsmTarget) {
    this.#gui = new SsmGui(target, this.#browser)
  }

  /** Deletes the accounts whose names start with this prefix, one at a time. */
  async remove(prefix: string, signal: AbortSignal): Promise<{ removed: number; left: number }> {
    const found = await this.#gui.accountsCalled(prefix, signal)
    for (const name of found) await this.#gui.deleteAccount(name, signal)
    const left = found.length === 0 ? 0 : (await this.#gui.accountsCalled(prefix, signal)).length
    return { removed: found.length - left, left }
  }

  async close(): Promise<void> {
    await this.#gui.close()
    // The deletions stand even if the browser has crashed and cannot be closed.
    await this.#browser.close().catch(() => undefined)
  }
}
