// What each import path of the library leads to: an entry point, or a released path that is forwarded to today's code.
import names from '../../harness/compat/released-exports.json' with { type: 'json' }
import table from '../../harness/compat/released-paths.json' with { type: 'json' }

/**
 * What has become of a released module. Paths are relative to harness/ and have no extension. An export's new place is
 * `name` in the module itself (or in `movedTo`), or `path#name` in another one.
 */
export interface Forwarding {
  /** The module that has its exports today, or null if it was split up or removed. Absent if it has not moved. */
  movedTo?: string | null
  /** Functions, classes and constants that were renamed or moved, by their released names. */
  values?: Record<string, string>
  /** The same for interfaces and type aliases. */
  types?: Record<string, string>
}

/** Every released path. The list is closed: newer modules are public only through the entry points. */
export const releasedPaths: Readonly<Record<string, Forwarding>> = table

/** All that each of those paths has exported in a release. This list is closed too. */
export const releasedNames: Readonly<Record<string, { values: string[]; types: string[] }>> = names

/** The module under harness/ of each entry point. package.json and tsconfig.json list them too. */
export const entryPoints: Readonly<Record<string, string>> = {
  haywire: 'api/index',
  'haywire/faults': 'api/faults',
  'haywire/checks': 'api/checks',
  'haywire/ssm': 'api/ssm',
  'haywire/zstack': 'api/zstack',
  'haywire/expressway': 'api/expressway',
}

/**
 * The source of a module that exports all that `path` exported in any release, and nothing else.
 * `specifierOf` says how that source imports a module of harness/.
 */
export function forwardingModule(
  path: string,
  { specifierOf, withTypes }: { specifierOf: (path: string) => string; withTypes: boolean },
): string {
  const forwarding = releasedPaths[path] ?? {}
  const home = forwarding.movedTo ?? path
  const exported = (keyword: string, kind: 'values' | 'types'): string[] => {
    const places = new Map(Object.entries(forwarding[kind] ?? {}))
    return (releasedNames[path]?.[kind] ?? []).map(released => {
      const [name, module = home] = (places.get(released) ?? released).split('#').reverse()
      return `${keyword} { ${name} as ${released} } from ${JSON.stringify(specifierOf(module))}\n`
    })
  }
  return [
    // A module without exports is imported for what it does.
    forwarding.movedTo === null ? 'export {}\n' : `export {} from ${JSON.stringify(specifierOf(home))}\n`,
    ...exported('export', 'values'),
    ...(withTypes ? exported('export type', 'types') : []),
  ].join('')
}
