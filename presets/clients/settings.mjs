// Reads a client's variables and certificates where client commands run, which may be a node's image.
import { createSecureContext } from 'node:tls'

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
 * `paths` are shell words. A CA verifies the server, but not its name, because clients connect to addresses.
 * @type {(shell: Shell, paths: Record<'ca' | 'cert' | 'key', string>) => Promise<{ tls: Tls, hasFiles: boolean }>}
 */
export async function tlsFrom(shell, paths) {
  const [ca, cert, key] = await Promise.all(
    [paths.ca, paths.cert, paths.key].map(path => shell(`[ -z "${path}" ] || cat -- "${path}"`)),
  )
  const secureContext = createSecureContext({ ca, cert, key })
  return {
    tls: { secureContext, rejectUnauthorized: Boolean(ca), checkServerIdentity: () => undefined },
    hasFiles: Boolean(ca || cert),
  }
}
