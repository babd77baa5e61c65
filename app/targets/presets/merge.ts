// Merges a target file with its presets.
import { dirname, resolve } from 'node:path'
import { filesAt } from '../../../containers/generic/paths.ts'
import { namesPods } from '../../../harness/systems/generic/pod-schema.ts'
import { documentContentOf, type Content, type Format } from '../../input/content.ts'
import { isKeys, layered, locatedIn, type Keys } from '../../input/layers.ts'
import { valueAt } from '../../input/mistakes.ts'
import type { Chain, Layer } from './chain.ts'
import { dropDependentKeys, mistakesInDependentKeys } from './dependent-keys.ts'
import { grantsIn } from './permissions.ts'
import { dropUnusedVariables, missingVariables } from './required.ts'
import { withSharedVariables } from './shared-variables.ts'
import { isShipped } from './shipped.ts'
import { dropOutdatedWriteEach, dropUnusable, noteOptionalLogs, noteRemovedUpstream, type Merged } from './unusable.ts'

/** The maps whose keys the user names, and whose values may refer to secrets. */
const namedValues = ['env', 'headers', 'answers']

/**
 * A Service leads to a lost worker's pod until Kubernetes marks that worker as not ready, by default after up to 55 s.
 * The other workers then update their rules, and a request that went to that pod has to time out.
 */
const kubernetesOutageMs = 75_000

/** The result has no `extends`, so whatever stores it needs no preset later. */
export function mergedContentOf([file, ...presets]: Chain, format: Format): Merged {
  const own = ownContentOf(file, { ...format, nullRemoves: presets.length > 0 })
  if (presets.length === 0) return { ...own, layers: [] }
  const layers = [
    { ...own, doubts: own.doubts.map(doubt => locatedIn(own, doubt)) },
    ...presets.map((preset, index) => presetContentOf(preset, { ...format, nullRemoves: index < presets.length - 1 })),
  ]
  keepOneShippedOutage(layers)
  const mistakes = mistakesInDependentKeys(layers, format)
  const merged = layers.reduceRight((base, over) => layered(base, over, isSource))
  if (isKeys(merged.value)) {
    delete merged.value.extends
    dropUnusable(merged.value, own.value)
    dropOutdatedWriteEach(merged.value, layers)
    dropUnusedVariables(merged.value)
    noteOptionalLogs(merged.value, own.value)
    noteRemovedUpstream(merged.value, layers)
  }
  const untested = dropDependentKeys(merged, layers, format)
  return {
    ...withSharedVariables(merged, layers),
    layers,
    untested,
    doubts: [...merged.doubts, ...mistakes, ...missingVariables(merged.value)],
  }
}

function ownContentOf({ source }: Layer, format: Format): Content {
  const content = documentContentOf(source, format)
  if (!isKeys(content.value) || !('dependentKeys' in content.value)) return content
  delete content.value.dependentKeys
  return { ...content, doubts: [...content.doubts, { path: ['dependentKeys'], what: 'belongs in a preset' }] }
}

function presetContentOf({ path, source }: Layer, format: Format): Content {
  const content = { ...documentContentOf(source, format), fileOf: () => path }
  return {
    ...content,
    value: withPathsFrom(dirname(path), content.value),
    doubts: [...content.doubts, ...grantsIn(content.value, format)].map(doubt => locatedIn(content, doubt)),
  }
}

/** A stack fails over as slowly as its slowest part, in any order of `extends`. A user's preset knows the whole stack. */
function keepOneShippedOutage(layers: Content[]): void {
  const outageOf = ({ value }: Content): number => Number(valueAt(value, ['bounds', 'outageMs']))
  const { shipped = [], own = [] } = Object.groupBy(
    layers.slice(1).filter(layer => outageOf(layer) >= 0),
    layer => (isShipped(layer.fileOf?.([])) ? 'shipped' : 'own'),
  )
  const limitsOf = ({ value }: Content): Keys => Object(valueAt(value, ['bounds']))
  const [kept] = own.length > 0 ? [] : shipped.toSorted((a, b) => outageOf(b) - outageOf(a))
  for (const layer of shipped) if (layer !== kept) delete limitsOf(layer).outageMs
  if (kept && namesPods(layers[0]?.value)) limitsOf(kept).outageMs = Math.max(outageOf(kept), kubernetesOutageMs)
}

/** What a preset expects of its command or URL says nothing about another one. */
function isSource(path: string[], map: Keys): boolean {
  const mayBe = path.length > 1 ? !hasNamedValues(path) : path[0] === 'versionCommand'
  return mayBe && ['command', 'clientCommand', 'url', 'page', 'manual'].some(key => map[key] !== undefined)
}

/** An endpoint or a check may also be called `env`. */
function hasNamedValues(path: string[]): boolean {
  const isEntry = path.length === 2 && ['doors', 'checks', 'inSync'].includes(path[0] ?? '')
  return !isEntry && namedValues.includes(path.at(-1) ?? '')
}

function withPathsFrom(folder: string, value: unknown, path: string[] = []): unknown {
  const below = (part: unknown, key: string | number): unknown => withPathsFrom(folder, part, [...path, `${key}`])
  if (Array.isArray(value)) return value.map(below)
  if (isKeys(value)) return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, below(part, key)]))
  if (typeof value !== 'string') return value
  const key = path.at(-1) ?? ''
  if (hasNamedValues(path.slice(0, -1)) || [...filesAt, 'body', 'with'].includes(key))
    return value.replace(/(?<=^file:)(?!~\/).+/, file => resolve(folder, file))
  const isPath = path.join('.') === 'onThisHost.folder' || (key === 'module' && path[0] !== 'doors')
  return isPath ? resolve(folder, value) : value
}
