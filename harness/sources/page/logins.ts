// Decides which login a page uses if it has none of its own. A password goes only to the GUI that it was written for.
import { loginField, loginWords } from '../../text/word-lists.ts'
import type { Source, SourceTarget } from '../keys.ts'
import { endpointHostsOf, nodeHostsOf } from './hosts.ts'

type AnyTarget = Partial<SourceTarget>

/** Equal for sources that log in as the same user. Undefined without a login. */
export function accountOf({ login, loginSteps }: Source): string | undefined {
  if (!login && !loginSteps) return undefined
  return JSON.stringify([login?.user, login?.password, loginSteps?.flatMap(step => ('fill' in step ? step.with : []))])
}

/** Adds the login and the CA of the target's first page on the same server, or else of this GUI's only login. */
export function withLogin(source: Source, target: AnyTarget, server: string | undefined): Source {
  const { page = '' } = source
  const urlOf = (path = ''): string => (path.startsWith('/') ? (server ?? '') : path)
  if (accountOf(source) !== undefined || (!page.startsWith('/') && testsLogin(source))) return source
  const known = loginPagesIn([target.inSync, target.checks, target]).filter(one =>
    isSameGui(urlOf(one.page), urlOf(page), target),
  )
  const isOnlyLogin = new Set(known.map(accountOf)).size === 1
  const { login, loginSteps, logoutSteps, ca, serverName } =
    known.find(one => parsed(urlOf(one.page))?.origin === parsed(urlOf(page))?.origin) ??
    (isOnlyLogin ? known[0] : undefined) ??
    {}
  const inherited = Object.entries({ login, loginSteps, logoutSteps, ca, serverName }).filter(([, value]) => value)
  return { ...Object.fromEntries(inherited), ...source }
}

/** Whether a page with a full URL gets the login of a built-in product, whose GUI is at `url`. */
export function isProductPage(source: Source, url: string, target: AnyTarget): boolean {
  const { page = '' } = source
  const mayBeDevice = parsed(page)?.hostname === anyNode && (target.devices ?? []).length > 0
  return (
    accountOf(source) === undefined &&
    !mayBeDevice &&
    !testsLogin(source) &&
    isSameGui(url, page, { ...target, gui: { url } })
  )
}

/** Whether both are one server, or have the same scheme and port on nodes or endpoints of the cluster. */
function isSameGui(one: string, other: string, target: AnyTarget): boolean {
  const [a, b] = [parsed(one), parsed(other)]
  if (!a || !b || a.protocol !== b.protocol || a.port !== b.port) return false
  const isNode = ({ hostname }: URL): boolean => [anyNode, ...nodeHostsOf(target).flat()].includes(hostname)
  const isEndpoint = ({ hostname }: URL): boolean => endpointHostsOf(target).includes(hostname)
  // Two endpoints may be two applications.
  return a.hostname === b.hostname || ([a, b].some(isNode) && [a, b].every(url => isNode(url) || isEndpoint(url)))
}

/** Whether the source expects the login page, or logs in by its own steps. */
function testsLogin({ expect = [], steps = [] }: Source): boolean {
  return (
    [...expect, ...steps.flatMap(step => ('click' in step ? step.click : []))].some(text => loginWords.test(text)) ||
    expect.some(text => loginField.test(text))
  )
}

const anyNode = 'node.invalid'

function parsed(url: string): URL | null {
  return URL.parse(url.replace(/(?<=^\w+:\/\/)(?:NODE|\$\{?HAYWIRE_(?:PRIMARY_)?ADDRESS\}?)(?=[:/?#]|$)/, anyNode))
}

function loginPagesIn(value: unknown): Source[] {
  if (typeof value !== 'object' || value === null) return []
  const source = value as Source
  if (typeof source.page === 'string') return accountOf(source) === undefined ? [] : [source]
  // The NODE of a device's page is not a node of the cluster.
  return Object.entries(value).flatMap(([key, inner]) =>
    ['devices', 'faults', 'power'].includes(key) ? [] : loginPagesIn(inner),
  )
}
