// Keeps the login of each page for as long as its browser runs, because a product may allow few sessions.
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { PodTarget } from '../../target/target.ts'
import type { Source, SourceTarget } from '../keys.ts'
import type { Output } from '../output.ts'
import { requestAt } from '../encoding/request.ts'
import { filledIn, serverNameAt, type Place } from '../placeholders.ts'
import { folderOf, type ReadLimits } from '../read-command.ts'
import { PageSession } from './read-page.ts'
import { accountOf, withLogin } from './logins.ts'
import { serverOf } from '../paths.ts'
import { hostsBesides } from './hosts.ts'
import { taped, untaped } from '../../tape.ts'
import { keptPage, pageQuestion } from './taped-page.ts'

interface PageReading extends ReadLimits {
  key: string
  target: SourceTarget
  browser: KeptBrowser
  pods: PodTarget | undefined
  isValue?: boolean | undefined
}

const sessions = new WeakMap<KeptBrowser, Map<string, PageSession>>()

/** All pages of a server that have the same login and trust share one session. */
export function readPage(written: Source, place: Place, reading: PageReading): Promise<Output> {
  const { key, target, browser, pods, signal, isAction, isValue } = reading
  const { url } = requestAt(written, place, isAction)
  // Only now is it known whether NODE is a node of the cluster, or a device.
  const source = withLogin({ ...written, page: url }, target, serverOf(target)?.url)
  const { ca, serverName } = source
  const trust = { ca, certifiedAs: serverName && serverNameAt(serverName, place), pinned: target.trustedCertificates }
  const account = accountOf(source)
  // Without a login, the entries of `checks` and `inSync` need not wait for each other.
  const isApart = account === undefined && /^(?:checks|inSync)\./.test(key)
  const id = `${new URL(url).origin} ${JSON.stringify(trust)} ${isApart ? key : account && filledIn(account, place)}`
  const session = sessions
    .getOrInsert(browser, new Map())
    .getOrInsertComputed(id, () => new PageSession(source, browser, { url, folder: folderOf(target), pods, trust }))
  const visit = { source, url, isAction, isValue, otherHosts: place.node ? hostsBesides(url, target) : [] }
  return taped(
    () => pageQuestion(visit, place),
    () => untaped(() => session.read(place, signal, visit)),
    keptPage,
  )
}

export async function closePagesIn(browser: KeptBrowser): Promise<void> {
  await Promise.all(Array.from(sessions.get(browser)?.values() ?? [], session => session.close()))
}
