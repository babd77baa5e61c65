// Keeps the login of each page for as long as its browser runs, because a product may allow few sessions.
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { PodTarget } from '../../target/target.ts'
import type { Source, SourceTarget } from '../keys.ts'
import type { Output } from '../output.ts'
import { urlAt, type Place } from '../placeholders.ts'
import { folderOf, type ReadLimits } from '../read-command.ts'
import { PageSession } from './read-page.ts'

interface PageReading extends ReadLimits {
  key: string
  target: SourceTarget
  browser: KeptBrowser
  pods: PodTarget | undefined
}

const sessions = new WeakMap<KeptBrowser, Map<string, PageSession>>()

/** The entries of `checks` and `inSync` are read at the same time. All other pages of a server share one login. */
export function readPage(source: Source, place: Place, reading: PageReading): Promise<Output> {
  const { key, target, browser, pods, signal, isAction } = reading
  const url = urlAt(source.page ?? '', place)
  const [section, name = ''] = key.split('.')
  const isEntry = (section === 'checks' || section === 'inSync') && target[section]?.[name] !== undefined
  const id = isEntry ? `${key} ${url}` : JSON.stringify([new URL(url).origin, source.login, source.loginSteps])
  const known = sessions.get(browser) ?? new Map<string, PageSession>()
  const session = known.get(id) ?? new PageSession(source, browser, { url, folder: folderOf(target), pods })
  sessions.set(browser, known.set(id, session))
  return session.read(place, signal, { source, url, isAction })
}

export async function closePagesIn(browser: KeptBrowser): Promise<void> {
  await Promise.all(Array.from(sessions.get(browser)?.values() ?? [], session => session.close()))
}
