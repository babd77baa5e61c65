// Checks whether node_modules matches package-lock.json.
import { readFileSync } from 'node:fs'

/**
 * Returns why `npm ci` is needed, or undefined if it is not.
 * @param {string | undefined} wanted text of package-lock.json
 * @param {string | undefined} installed text of node_modules/.package-lock.json
 */
export function whyStale(wanted, installed) {
  if (installed === undefined) return 'they are not installed yet'
  const want = JSON.parse(wanted ?? '{}').packages ?? {}
  const have = JSON.parse(installed).packages ?? {}
  for (const [path, entry] of Object.entries(want)) {
    if (path === '') continue
    // Skip packages for other platforms.
    if (!have[path] && entry.optional) continue
    const name = path.replace(/^.*node_modules\//, '')
    if (!have[path]) return `${name} ${entry.version} is missing`
    if (have[path].version !== entry.version || have[path].integrity !== entry.integrity)
      return `${name} is ${have[path].version}, not ${entry.version} as in package-lock.json`
  }
  const extra = Object.keys(have).find(path => !want[path])
  return extra && `${extra.replace(/^.*node_modules\//, '')} is no longer in package-lock.json`
}

/** @param {string} path */
export function readIfThere(path) {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return undefined
  }
}
