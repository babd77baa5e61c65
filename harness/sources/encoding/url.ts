// Writes a remembered value into a URL, so that it names only what the placeholder's position says.
import { isIPv6 } from 'node:net'
import { NotSent, useCommand, type Destination } from './not-sent.ts'

export function inUrl(untrimmed: string, at: Destination): string {
  const value = untrimmed.trim()
  if (/[\r\n]/.test(value) && at.isAction)
    throw new NotSent(at, `has several lines, so it may be a list. Remember one value, or, ${useCommand}`)
  const [, origin = '', rest = ''] = /^(\w+:\/\/[^/?#]*)?(.*)$/s.exec(at.before) ?? []
  if (/\?[^#]*$/.test(rest)) return inQuery(value, at)
  const { link = '' } = at.origin
  if (link.startsWith('/') && rest.endsWith(link) && /\/|%[\da-f]{2}/i.test(value)) return asPath(value, at)
  // `https://vip$LINK`, `/api$LINK` and `/$LINK` leave the separators to the value.
  if (value.startsWith('/') ? !at.before.endsWith('/') || rest === '/' : rest === '/' && value.includes('/'))
    return asPath(value, at)
  return origin !== '' && rest === '' ? inHost(value, at) : inSegment(value, at)
}

/** Also for the body of a form. */
export function inQuery(value: string, at: Destination): string {
  const isWholeParameters = /(?:^|[?&])$/.test(at.before) && /^[^\s=&#]+=[^\s#]*$/.test(value)
  return isWholeParameters ? value : percentEncoded(value, at)
}

function inHost(value: string, at: Destination): string {
  if (isIPv6(value)) return at.before.endsWith('[') ? value : `[${value}]`
  const [, host, path = ''] = /^((?:[\p{L}\d_.-]+|\[[\da-f:.]+\])(?::\d+)?)(\/.*)?$/isu.exec(value) ?? []
  if (host === undefined || (path !== '' && !/^(?:[/?#]|$)/.test(at.after)))
    throw new NotSent(at, 'stands for a host, but is no host name or address')
  return host + asPath(path, at)
}

/** A link, with any query of its own. Only the `#/` of a page's route is known to begin a fragment. */
function asPath(value: string, at: Destination): string {
  const [path = ''] = value.split('?')
  if (/\\|#(?!!?\/)/.test(value) && at.isAction)
    throw new NotSent(at, `stands for a path, but has a \`#\` or a backslash; ${useCommand}`)
  requireNoDots(path, at)
  return value
}

function inSegment(value: string, at: Destination): string {
  if (value.includes('/') && at.isAction)
    throw new NotSent(at, `has a \`/\`, so it may be a name or a path. Remember the whole path, or, ${useCommand}`)
  requireNoDots(`${/[^/]*$/.exec(at.before)?.[0]}${value}${/^[^/?#]*/.exec(at.after)?.[0]}`, at)
  // Only a reading gets here with a `/`.
  return value.includes('/') ? value.replaceAll('#', '%23') : percentEncoded(value, at)
}

/** No encoding protects them: a URL parser reads `%2E%2E` as `..`. */
function requireNoDots(path: string, at: Destination): void {
  if (path.split('/').some(segment => /^(?:\.|%2e){1,2}$/i.test(segment)))
    throw new NotSent(at, 'has `.` or `..` as a part of the path, which would lead elsewhere')
}

function percentEncoded(value: string, at: Destination): string {
  const mayBeEncoded = value.includes('%') && /^(?:[\w.~!*'()+,:@=-]|%[\da-f]{2})+$/i.test(value)
  if (!mayBeEncoded) return encodeURIComponent(value.toWellFormed())
  const isFromQuery = at.origin.link?.endsWith('=') && at.before.endsWith('=')
  if (at.isAction && !isFromQuery)
    throw new NotSent(at, `has a \`%\` and two digits, so it may be encoded already; ${useCommand}`)
  return value
}
