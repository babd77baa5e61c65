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
  /** the one that marks the mode of that software, if it is for only one */
  recognizeMode: string | undefined
  /** the name of the shipped preset that it extends */
  base: string | undefined
}

/** Their paths, by name. */
export function shippedPaths(): Map<string, string> {
  const paths = globSync('presets/*.yaml', { cwd: projectRoot }).toSorted()
  return new Map(paths.map(path => [basename(path, '.yaml'), join(projectRoot, path)]))
}

export function isShipped(path: string | undefined): boolean {
  return path !== undefined && [...shippedPaths().values()].includes(path)
}

export function shippedPresets(): ShippedPreset[] {
  const paths = shippedPaths()
  return [...paths].map(([name, path]) => {
    const keys = parse(readFileSync(path, 'utf8')) as { recognize?: string; recognizeMode?: string; extends?: string }
    const base = paths.has(keys.extends ?? '') ? keys.extends : undefined
    return { name, path, recognize: keys.recognize, recognizeMode: keys.recognizeMode, base }
  })
}
