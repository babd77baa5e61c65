// SSM's Accounts window as functions, as released. Today it is the class `AccountsPage`.
import type { PageReader } from '../access/browser/page-reader.ts'
import { AccountsPage, type Account } from '../systems/ssm/access/pages/accounts.ts'
import { choose, send } from '../systems/ssm/access/pages/form.ts'
import { usual } from '../systems/ssm/labels.ts'

export function findAccount(reader: PageReader, name: string, signal: AbortSignal): Promise<Account | undefined> {
  return new AccountsPage(reader, usual).find(name, signal)
}

export function search(reader: PageReader, name: string, signal: AbortSignal): Promise<Account[]> {
  return new AccountsPage(reader, usual).search(name, signal)
}

export async function fillNewAccount(
  reader: PageReader,
  { name, virtualAccount }: { name: string; virtualAccount: string },
  signal: AbortSignal,
): Promise<void> {
  await reader.fill('Account Name', name, signal)
  await reader.fill('Cisco Virtual Account', virtualAccount, signal)
  await send(reader, 'Submit', signal)
}

export async function activate(reader: PageReader, name: string, signal: AbortSignal): Promise<void> {
  await findAccount(reader, name, signal)
  await choose(reader, name, 'Activate', signal)
}

export async function remove(reader: PageReader, name: string, signal: AbortSignal): Promise<void> {
  await findAccount(reader, name, signal)
  await choose(reader, name, 'Delete', signal)
}
