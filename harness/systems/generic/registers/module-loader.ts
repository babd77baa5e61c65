// Loads a workload module from any folder, and refuses one that lacks a function.
import { registerHooks } from 'node:module'
import { pathToFileURL } from 'node:url'
import { codeEnding } from '../../../host/code-ending.ts'
import type { WorkloadDefinition } from '../../../workload/module-definition.ts'

export type Definition = WorkloadDefinition<unknown>

const required = ['connect', 'write', 'read', 'remove']
const functions = [
  ...required,
  'connectToNode',
  'connectToEndpoint',
  'close',
  'setup',
  'teardown',
  'writeKept',
  'set',
  'get',
  'isRefused',
]
const known = [...functions, 'timeout', 'maxContentLength']

/** Call it only in the module's own thread, because it changes how that thread resolves imports. */
export async function loadModule(path: string): Promise<Definition> {
  const library = new URL(`../../../workload/module-definition${codeEnding}`, import.meta.url).href
  registerHooks({
    resolve(specifier, context, next) {
      // The module needs no node_modules for `haywire`, and the thread starts without loading the whole library.
      const found = next(specifier === 'haywire' ? library : specifier, context)
      // It is an ES module, whatever `type` the package.json beside it has.
      return found.url.endsWith('.ts') ? { ...found, format: 'module-typescript' } : found
    },
  })
  const { default: definition } = (await import(pathToFileURL(path).href)) as { default?: unknown }
  if (typeof definition !== 'object' || definition === null)
    throw new Error('it exports no workload. Write: export default defineWorkload({ … })')
  const mistakes = mistakesIn(definition as Record<string, unknown>)
  if (mistakes.length > 0) throw new Error(mistakes.join('; '))
  return definition as Definition
}

function mistakesIn(definition: Record<string, unknown>): string[] {
  const { set, get, maxContentLength: length = 32 } = definition
  return [
    ...Object.keys(definition)
      .filter(key => !known.includes(key))
      .map(key => `\`${key}\` is unknown (valid: ${known.join(', ')})`),
    ...functions
      .filter(key => typeof definition[key] !== 'function' && (required.includes(key) || definition[key] !== undefined))
      .map(key => `\`${key}\` must be a function`),
    ...((set === undefined) === (get === undefined) ? [] : ['`set` and `get` need each other']),
    ...(typeof length === 'number' && length >= 32 && length <= 100_000
      ? []
      : ['`maxContentLength` must be from 32 to 100000']),
  ]
}
