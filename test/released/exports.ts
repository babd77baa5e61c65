// Every path and export that the library had in ca32285, da75a98, 143cb9ca, 3dfa6047 or 9ea6d4a4.
import { releasedNames } from '../../app/catalogue/library-paths.ts'

export const releasedExports: [string, { values: string[]; types: string[] }][] = Object.entries(releasedNames)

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
