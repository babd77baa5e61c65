// Keeps the host's proxy away from whatever talks to a cluster. A proxy would answer for a dead node, fail to reach a
// live one, and see its passwords. Haywire's own HTTP clients need nothing from here: they open their own connections.
import http from 'node:http'
import { isIP } from 'node:net'

/** Not every `*_PROXY`: a variable such as DB_PROXY may name a part of the cluster. */
const proxyVariable = /^(?:(?:https?|wss?|ftps?|all|auto|socks|grpc|rsync)_proxy|socks_server)$/i

/** The environment for a client of the cluster. NODE_USE_ENV_PROXY finds no proxy in it. */
export function withoutProxies(env: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !proxyVariable.test(name)))
}

/** What gives a client the proxies of this shell, as an entry of the target file. Undefined if the shell has none. */
export function proxySetting(): string | undefined {
  // A proxy's URL may have a password. `bypassProxyFor` has put the cluster into the last two.
  const variables = Object.keys(process.env).filter(name => proxyVariable.test(name) && process.env[name])
  const entries = [...variables.map(name => `${name}: 'env:${name}'`), "no_proxy: ''", "NO_PROXY: ''"]
  return variables.length > 0 ? `clientCommands: { env: { ${entries.join(', ')} } }` : undefined
}

/**
 * Other programs keep the proxy, because they may need a cloud's API. From now on they bypass it for these `names`, and
 * for every IP address in `texts` and the host of each text that is a URL.
 */
export function bypassProxyFor(names: string[], texts: string[]): void {
  if (!hasProxy()) return
  const addresses = texts.flatMap(text => text.match(/\b\d+(?:\.\d+){3}\b|(?<=\[)[\da-f:]+(?=\])/gi) ?? [])
  const ofUrls = texts.flatMap(text => (/^\S+$/.test(text) && URL.parse(text)?.hostname) || [])
  const hosts = [...names, ...ofUrls].filter(host => /^[\w.:-]+$/.test(host)).concat(addresses.filter(isIP))
  // Programs differ in which of the two they prefer.
  const { no_proxy: lower, NO_PROXY: upper } = process.env
  for (const [name, list = ''] of Object.entries({ no_proxy: lower || upper, NO_PROXY: upper || lower }))
    process.env[name] = list === '*' ? list : [...new Set([...list.split(','), ...hosts])].filter(Boolean).join(',')
}

/** Node ignores settings without a proxy, so these name one that applies to no host. */
const noProxy = { http_proxy: 'http://unused.invalid', https_proxy: 'http://unused.invalid', no_proxy: '*' }
let suspensions = 0
let restore: (() => void) | undefined

/** Suspends NODE_USE_ENV_PROXY, for a user's code in a process that needs the proxy later, for the webhook. */
export function suspendNodeProxy(): Disposable {
  if (suspensions++ === 0) restore = hasProxy() ? http.setGlobalProxyFromEnv(noProxy) : undefined
  return { [Symbol.dispose]: () => void (--suspensions === 0 && restore?.()) }
}

function hasProxy(): boolean {
  return Object.keys(process.env).some(name => proxyVariable.test(name))
}
