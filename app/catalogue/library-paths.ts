// What each import path of the library leads to: an entry point, or a released path that is forwarded to today's code.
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
 * The source of a module that exports all that `path` exports today, and all that it exported in any release.
 * `specifierOf` says how that source imports a module of harness/.
 */
export function forwardingModule(
  path: string,
  { specifierOf, withTypes }: { specifierOf: (path: string) => string; withTypes: boolean },
): string {
  const { movedTo = path, values = {}, types = {} } = releasedPaths[path] ?? {}
  const from = (module: string): string => `from ${JSON.stringify(specifierOf(module))}\n`
  const named = (keyword: string, places: Record<string, string>): string[] =>
    Object.entries(places).map(([released, place]) => {
      const [name, module = movedTo ?? path] = place.split('#').reverse()
      return `${keyword} { ${name} as ${released} } ${from(module)}`
    })
  // A named export hides one of the same name in `export *`, so a released name keeps its meaning if it is used again.
  return [
    movedTo === null ? 'export {}\n' : `export * ${from(movedTo)}`,
    ...named('export', values),
    ...(withTypes ? named('export type', types) : []),
  ].join('')
}
