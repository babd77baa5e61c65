// Every path and export that the library had in ca32285, da75a98, 143cb9ca or 3dfa6047.
import released from './exports.json' with { type: 'json' }

export const releasedExports: [string, { values: string[]; types: string[] }][] = Object.entries(released)

/** A module without values may be the program of a thread, which cannot be imported. */
export const withValues = releasedExports.filter(([, { values }]) => values.length > 0)

/** The source of a module that imports all of them from `haywire/…`, each under a name of its own. */
export function importsOfReleases({ withTypes }: { withTypes: boolean }): string {
  return (withTypes ? releasedExports : withValues)
    .map(([path, { values, types }], index) => {
      const names = [...values, ...(withTypes ? types.map(name => `type ${name}`) : [])]
      const renamed = names.map((name, position) => `${name} as export${index}_${position}`)
      return `export { ${renamed.join(', ')} } from 'haywire/${path}'\n`
    })
    .join('')
}
