// Reads what the local accounts contain, from the admin workspace and the licensing workspace. It changes nothing.
import type { Seen } from '../../../../access/browser/page-query.ts'
import { NoPage } from '../../../../access/browser/tab.ts'
import type { SsmGui, Way } from '../gui.ts'
import type { AccountInventory, Contents } from '../../expectations/licensing/inventory.ts'
import { anyOf, words } from '../../labels.ts'
import { readAccounts, type Account } from './accounts.ts'
import { readInstances, readLicences } from './licensing.ts'
import { allRows, type OpenWindow } from './paged.ts'
import { synchronization, synchronizations, type Synchronization } from './synchronization.ts'
import { among } from '../../parse/wording.ts'

/** Each account takes several seconds, and is read several times in a scenario. */
const mostAccounts = 10

/** Yields the account `only`, or else every account. The contents of inactive accounts are not read. */
export async function* accountsIn(
  gui: SsmGui,
  only: string | undefined,
  signal: AbortSignal,
): AsyncGenerator<AccountInventory> {
  const all = await accountList(gui, signal)
  const wanted = all.filter(({ name }) => only === undefined || name === only)
  if (wanted.length > mostAccounts)
    throw new NoPage(
      `there are ${wanted.length} local accounts, and Haywire compares at most ${mostAccounts}; ` +
        'name one in `licensing.account`',
    )
  const synchronized = wanted.length === 0 ? [] : await synchronizationsIn(gui, signal)
  const names = all.map(({ name }) => name)
  for (const { name, status } of wanted) {
    const contents = among(status, gui.words.active)
      ? await contentsOf(gui, name, names, signal)
      : { instances: [], licences: [] }
    yield { name, status, synchronized: synchronized.find(row => row.name === name)?.last ?? '--', ...contents }
  }
}

export function accountList(gui: SsmGui, signal: AbortSignal): Promise<Account[]> {
  return inWindow(gui, [words.accounts.is], signal, window =>
    allRows({ called: 'the accounts', read: seen => readAccounts(seen, window.words) }, window),
  )
}

/** `names` are those of all local accounts, by which the page's account selector is recognized. */
export function contentsOf(
  gui: SsmGui,
  account: string,
  names: string[],
  signal: AbortSignal,
  rowsOf = allRows,
): Promise<Contents> {
  return inWindow(gui, [], signal, window => readContents(account, names, window, rowsOf))
}

export function synchronizationsIn(gui: SsmGui, signal: AbortSignal): Promise<Synchronization[]> {
  return inWindow(gui, synchronization, signal, window => allRows(synchronizations, window))
}

export function inWindow<T>(
  gui: SsmGui,
  way: Way,
  signal: AbortSignal,
  act: (window: OpenWindow) => Promise<T>,
): Promise<T> {
  return gui.on(way, reader => act({ reader, words: gui.words, signal }), signal)
}

/** Smart Licensing > Inventory, for the local virtual account that it opens with (SSM-37, SSM-38). */
async function readContents(
  account: string,
  names: string[],
  window: OpenWindow,
  rowsOf: typeof allRows,
): Promise<Contents> {
  const { reader, words, signal } = window
  const smartLicensing = anyOf(words.smartLicensing)
  if (!(await reader.look(signal)).button(smartLicensing)) await reader.press(anyOf(words.licensingWorkspace), signal)
  await reader.press(smartLicensing, signal)
  await chooseAccount(account, names, window)
  await reader.press('Inventory', signal)
  await reader.press('Product Instances', signal)
  const instances = await rowsOf({ called: `the product instances of ${account}`, read: readInstances }, window)
  await reader.press('Licenses', signal)
  return { instances, licences: await rowsOf({ called: `the licences of ${account}`, read: readLicences }, window) }
}

/** The page names the current account at the top, in a list or as the title of a menu. */
async function chooseAccount(account: string, names: string[], { reader, signal }: OpenWindow): Promise<void> {
  const chooserIn = ({ phrases }: Seen) =>
    phrases
      .map(phrase => ({ ...phrase, text: phrase.text.replace(/\s*[▾▼⌄]$/, '') }))
      .find(({ role, name, text }) => names.includes(text) || (role === 'combobox' && name === 'Account'))
  const chooser = await reader.until('the name of the current local account', chooserIn, signal)
  if (chooser.text === account) return
  if (chooser.role === 'combobox') {
    await reader.fill(chooser.name ?? '', account, signal)
    if ((await reader.look(signal)).button('Show')) await reader.press('Show', signal)
  } else {
    await reader.press(chooser.text, signal)
    await reader.press(account, signal)
  }
  await reader.until(`the local account ${account}`, seen => chooserIn(seen)?.text === account || undefined, signal)
}
