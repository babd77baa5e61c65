// Keeps the host's proxy away from whatever talks to a cluster. A proxy would answer for a dead node, fail to reach a
// live one, and see its passwords. Haywire's own HTTP clients need nothing from here: they open their own connections.
import http from 'node:http'

/** Not every `*_PROXY`: a variable such as DB_PROXY may name a part of the cluster. */
const proxyVariable = /^(?:(?:https?|wss?|ftps?|all|auto|socks|grpc|rsync)_proxy|socks_server)$/i

/** The environment for a process or thread that talks to the cluster. NODE_USE_ENV_PROXY finds no proxy in it. */
export function withoutProxies(env: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !proxyVariable.test(name)))
}

/** Node ignores settings without a proxy, so these name one that applies to no host. */
const noProxy = { http_proxy: 'http://unused.invalid', https_proxy: 'http://unused.invalid', no_proxy: '*' }
let suspensions = 0
let restore: (() => void) | undefined

/** Suspends NODE_USE_ENV_PROXY, for a user's code in a process that needs the proxy later, for the webhook. */
export function suspendNodeProxy(): Disposable {
  const hasProxy = Object.keys(process.env).some(name => proxyVariable.test(name))
  // Node has this function since 24.14.
  if (suspensions++ === 0) restore = hasProxy ? http.setGlobalProxyFromEnv?.(noProxy) : undefined
  return { [Symbol.dispose]: () => void (--suspensions === 0 && restore?.()) }
}
