// Resolves the relative paths in a cluster folder's target file.
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'

export const filesAt = ['secret', 'password', 'ca', 'certificate', 'privateKey', 'passphrase']

/** `folders` are where the relative paths of secrets and of modules start. */
export function withPathsIn<T>(written: T, folders: { secrets: string; modules: string }): T {
  return JSON.parse(JSON.stringify(written), (key, value: unknown) => {
    if (typeof value !== 'string') return value
    if (key === 'module') return resolve(folders.modules, value)
    return filesAt.includes(key) ? value.replace(/(?<=^file:).+/, path => resolve(folders.secrets, path)) : value
  }) as T
}

/** For the secrets of variables. A path that the folder lacks still starts at the current folder. */
export function withSecretsIn<T>(folder: string, written: T): T {
  return JSON.parse(JSON.stringify(written), (key, value: unknown) =>
    key === 'secret' && typeof value === 'string'
      ? value.replace(/(?<=^file:).+/, path => (existsSync(resolve(folder, path)) ? resolve(folder, path) : path))
      : value,
  ) as T
}
