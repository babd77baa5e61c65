// Merges the content of a file over that of the file that it extends, and remembers which file each key is from.
import type { Content, Mistake } from './content.ts'
import { valueAt } from './mistakes.ts'

export type Keys = Record<string, unknown>

export function isKeys(value: unknown): value is Keys {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Maps are merged, unless `replaces` says otherwise. Any other value replaces, and `undefined` removes the key. */
export function layered(base: Content, over: Content, replaces: (path: string[], map: Keys) => boolean): Content {
  const doubts: Mistake[] = [...base.doubts, ...over.doubts]
  const merge = (below: unknown, above: unknown, path: string[]): unknown => {
    if (!isKeys(above)) return above
    const inherited = new Map(Object.entries(isKeys(below) ? below : {}))
    const entries = new Map(replaces(path, above) ? [] : inherited)
    for (const [key, part] of Object.entries(above)) {
      const at = [...path, key]
      if (part !== undefined) entries.set(key, merge(entries.get(key), part, at))
      else if (inherited.has(key)) entries.delete(key)
      else if (over.doubts.length === 0)
        doubts.push(locatedIn(over, { path: at, what: 'is null, but the preset has no such key to remove' }))
    }
    return Object.fromEntries(entries)
  }
  const value = merge(base.value, over.value, [])
  // A key that is missing belongs to the file that last wrote the map around it.
  const ownerOf = (path: readonly string[]): Content => {
    if (valueAt(over.value, path) !== undefined) return over
    return valueAt(value, path) === undefined ? ownerOf(path.slice(0, -1)) : base
  }
  return {
    value,
    doubts,
    lineOf: path => ownerOf(path).lineOf(path),
    typedPath: path => ownerOf(path).typedPath(path),
    fileOf: path => ownerOf(path).fileOf?.(path),
  }
}

/** The mistake with its file and line, which stay right if another file overrides the key. */
export function locatedIn(content: Content, mistake: Mistake): Mistake {
  return { ...mistake, line: mistake.line ?? content.lineOf(mistake.path), file: content.fileOf?.(mistake.path) ?? '' }
}

/** The index of the layer that has the last word on a key, or -1. Each layer overrides those after it. */
export function depthOf(key: string[], layers: Content[]): number {
  return layers.findIndex(({ value }) => valueAt(value, key) !== undefined)
}
