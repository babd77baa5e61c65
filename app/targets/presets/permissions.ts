// Keeps a preset from granting anything: only the target file says where the cluster is and what Haywire may do to it.
import { jsonSchemaOf, type Format, type Mistake } from '../../input/content.ts'
import { valueAt } from '../../input/mistakes.ts'

/** The stored names of the keys that describe software. A new key stays out of presets until it is listed here. */
const presetKeys = [
  'extends',
  'system',
  'recognize',
  'dependentKeys',
  'recognizeMode',
  'unsupported',
  'presetLimits',
  'storesData',
  'doors',
  'onNodes',
  'onWitnesses',
  'onThisHost',
  'promises',
  'services',
  'activeActive',
  'quorumReturnsWith',
  'lockServicePorts',
  'voters',
  'inSync',
  'checks',
  'faults',
  'workload',
  'dataDirectories',
  'clocks',
  'versionCommand',
  'ignoreFirewallRules',
  'bounds',
  'words',
  'readings',
  'unwatched',
]

/** Keys of some target files that the schema at hand may not list. */
const placeKeys = ['compose', 'kubernetes', 'twinOf', 'vm', 'fenceDevices']

/** Unknown keys are left to the schema, which suggests the right ones. */
export function grantsIn(preset: unknown, { schema }: Format): Mistake[] {
  const known = new Set([...Object.keys(jsonSchemaOf(schema).properties ?? {}), ...placeKeys])
  const cleanUp = ['workload', 'cleanUp']
  return [
    ...[...known].filter(key => !presetKeys.includes(key)).map(key => [key]),
    ['workload', 'prefix'],
    ['onNodes', 'wipe'],
    ...(valueAt(preset, cleanUp) === 'keep' ? [cleanUp] : []),
  ]
    .filter(path => valueAt(preset, path) !== undefined)
    .map(path => ({ path, what: 'belongs in the target file, because a preset names no cluster and permits nothing' }))
}
