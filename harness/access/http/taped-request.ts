// How an HTTP exchange goes on the tape of a saved check. The headers of a request are never kept.
import type { IncomingHttpHeaders } from 'node:http'
import type { Question } from '../../tape.ts'
import { bracketed } from '../../text/ip-address.ts'
import { isSecretLabel } from '../../text/secret-labels.ts'

interface Asked {
  host: string
  port: number
  secure: boolean | undefined
  method: string
  path: string
  headers?: Record<string, string> | undefined
  body?: string | undefined
}

export function httpQuestion({ host, port, secure, method, path, headers = {}, body }: Asked): Question {
  const login = Object.keys(headers).some(isCredential) ? ' with a login' : ''
  const ask = `${method} ${path}${login}${body === undefined ? '' : `\n${body}`}`
  return { at: `${secure ? 'https' : 'http'}://${bracketed(host)}:${port}`, ask }
}

/** A shorter value is a setting, such as a language. */
const shortestSession = 8

/** The credentials and cookies of an exchange, and every id in the answer to a login, as any may be its session. */
export function sessionsIn(
  request: { headers?: Record<string, string> | undefined; body?: string | undefined },
  response: { headers: IncomingHttpHeaders; body: string } | undefined,
): string[] {
  const sent = Object.entries(request.headers ?? {}).flatMap(([name, value]) => {
    if (/^cookie$/i.test(name)) return value.split(';').map(valueOfCookie)
    return isCredential(name) ? value.replace(/^\w+ +/, '') : []
  })
  const set = (response?.headers['set-cookie'] ?? []).map(cookie => valueOfCookie(cookie.split(';')[0] ?? ''))
  const isLogin = /pass(?:word|wd)|secret/i.test(request.body ?? '')
  const ids = isLogin ? (response?.body.match(/(?<=")(?=[^"]{0,99}\d)[\w.~+/=-]{16,}(?="(?!\s*:))/g) ?? []) : []
  return [...sent, ...set, ...ids].filter(({ length }) => length >= shortestSession)
}

function isCredential(header: string): boolean {
  return /auth|cookie|session|[cx]srf/i.test(header) || isSecretLabel(header)
}

function valueOfCookie(cookie: string): string {
  return cookie.slice(cookie.indexOf('=') + 1).trim()
}
