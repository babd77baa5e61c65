// The first release's readers of SSM's pages, which find pages by path and elements by `data-` attributes.
import type { Page } from 'playwright-core'
import { NoPage } from '../access/browser/tab.ts'
import type { Account } from '../systems/ssm/access/pages/accounts.ts'
import { clickThrough } from '../systems/ssm/access/pages/click-through.ts'

export const accountsPath = (search: string): string => `/accounts?search=${encodeURIComponent(search)}`
export const newAccountPath = '/accounts/new'
export const apiToolkitPath = '/api-toolkit'
export const eventLogPath = '/high-availability?tab=events'
export const haPagePath = '/high-availability'
export const smartLicensingPath = '/smart-licensing'
export const loginPath = '/login'
export const networkPagePath = '/network?tab=interface'
export const securityPath = '/security'
export const synchronizationPath = '/synchronization'
export const schedulesPath = '/synchronization?tab=schedules'
export const workspacePath = '/'

export interface Sending {
  timeout: number
  signal: AbortSignal
}

export async function complaintsOn(page: Page): Promise<string[]> {
  return page.$$eval('[data-field=error]', elements => elements.map(element => element.textContent.trim()))
}

export function attribute(name: string, value: string): string {
  return `[${name}=${JSON.stringify(value)}]`
}

export function isLoginPage(page: Page): boolean {
  return new URL(page.url()).pathname === loginPath
}

export async function logIn(
  page: Page,
  { username, password }: { username: string; password: string },
  options: { timeout: number; signal: AbortSignal },
): Promise<void> {
  await page.fill('input[name=username]', username, options)
  await page.fill('input[name=password]', password, options)
  await clickThrough(page, () => page.click('button[type=submit]', options), options)
  if (isLoginPage(page)) throw new NoPage(`the product refuses the log-in of ${username}`)
}

export async function readAccounts(page: Page): Promise<Account[]> {
  return page.$$eval('tr[data-account]', elements =>
    elements.map(row => {
      const cell = (column: string): string =>
        row.querySelector(`td[data-column="${column}"]`)?.textContent.trim() ?? ''
      return {
        name: row.getAttribute('data-account') ?? '',
        requestedBy: cell('Requested By'),
        smartAccount: cell('Cisco Smart Account'),
        virtualAccount: cell('Cisco Virtual Account'),
        status: cell('Account Status'),
      }
    }),
  )
}

export interface ListedAccount {
  name: string
  id: string
}

export function accountsOnPage(html: string): ListedAccount[] {
  const accounts = [...html.matchAll(/<tr data-account="([^"]*)" data-account-id="(\d+)"/g)].map(
    ([, name = '', id = '']) => ({ name, id }),
  )
  const said = /data-field="records">Showing All (\d+) Records/.exec(html)?.[1]
  if (said === undefined || Number(said) !== accounts.length)
    throw new Error(`the page lists ${accounts.length} accounts and says ${said ?? 'nothing of how many there are'}`)
  return accounts
}

export type Row = Record<string, string>

export async function readTable(page: Page, mark: string): Promise<Row[]> {
  const { rows, count } = await page.evaluate(
    mark => ({
      rows: Array.from(document.querySelectorAll(`tr[${mark}]`), row =>
        Object.fromEntries(
          Array.from(row.querySelectorAll('td[data-column]'), cell => [
            cell.getAttribute('data-column') ?? '',
            (cell as HTMLElement).innerText.replaceAll(/\s+/g, ' ').trim(),
          ]),
        ),
      ),
      count: document.querySelector('[data-field=records]')?.textContent.trim() ?? null,
    }),
    mark,
  )
  const said = /Showing (?:All|the Latest) (\d+) Records/.exec(count ?? '')?.[1]
  if (said === undefined)
    throw new NoPage(`the page says ${JSON.stringify(count)} where it should say how many records it shows`)
  if (Number(said) !== rows.length)
    throw new NoPage(`the page shows ${rows.length} rows and says that it shows ${said}`)
  return rows
}

export async function readWorkspacePage(page: Page): Promise<{ title: string; tiles: string[] }> {
  const [title, tiles] = await Promise.all([
    page.title(),
    page.$$eval('[data-tile]', elements => elements.map(element => element.getAttribute('data-tile') ?? '')),
  ])
  return { title, tiles }
}
