// Lists the presets that come with Haywire, one file each.
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parse } from 'yaml'
import { projectRoot } from '../../project.ts'

export interface ShippedPreset {
  name: string
  path: string
  /** the regular expression that marks its software */
  recognize: string | undefined
}

export function shippedPresets(): ShippedPreset[] {
  const folder = join(projectRoot, 'presets')
  return globSync('*.yaml', { cwd: folder })
    .toSorted()
    .map(file => {
      const path = join(folder, file)
      const { recognize } = parse(readFileSync(path, 'utf8')) as { recognize?: string }
      return { name: basename(file, '.yaml'), path, recognize }
    })
}
