// Reads a client's variables and certificates where client commands run, which may be a node's image.
import { createSecureContext, getCACertificates } from 'node:tls'

/** @typedef {import('haywire').WorkloadContext['shell']} Shell */
/** @typedef {import('node:tls').ConnectionOptions} Tls */

/**
 * Keeps the first result, because a reconnect during a fault should not wait for a command.
 * @template Settings
 * @param {(shell: Shell) => Promise<Settings>} read
 * @returns {(shell: Shell) => Promise<Settings>}
 */
export function readOnce(read) {
  let /** @type {Settings | undefined} */ settings
  return async shell => (settings ??= await read(shell))
}

/**
 * Expands shell words such as `${PORT:-80}`.
 * @type {(shell: Shell, words: string[]) => Promise<string[]>}
 */
export async function expanded(shell, words) {
  return (await shell(`printf '%s\\0' ${words.map(word => `"${word}"`).join(' ')}`)).split('\0')
}

/**
 * `paths` are shell words. The cluster's own CA verifies the server, but not its name, because clients connect to
 * addresses. Without that CA, a password goes only to a server whose name a CA of this host has certified.
 * @param {Shell} shell
 * @param {Record<'ca' | 'cert' | 'key', string>} paths
 * @param {string} password what the client will send, if anything
 * @returns {Promise<{ tls: Tls, hasFiles: boolean }>}
 */
export async function tlsFrom(shell, paths, password) {
  const [ca, cert, key] = await Promise.all(
    [paths.ca, paths.cert, paths.key].map(path => shell(`[ -z "${path}" ] || cat -- "${path}"`)),
  )
  const trusted = ca || [...getCACertificates('default'), ...getCACertificates('system')]
  const secureContext = createSecureContext({ ca: trusted, cert, key })
  const verifying = ca ? { checkServerIdentity: () => undefined } : { rejectUnauthorized: password !== '' }
  return { tls: { secureContext, ...verifying }, hasFiles: Boolean(ca || cert) }
}
