// Gives a preset's client the variables of the target's `onNodes.env`, so that a password is written only once.
import { namesContainers } from '../../../harness/systems/generic/container-schema.ts'
import { namesPods } from '../../../harness/systems/generic/pod-schema.ts'
import { secretVariable } from '../../../harness/text/secrets-in-text.ts'
import type { Content } from '../../input/content.ts'
import { isKeys } from '../../input/layers.ts'
import { valueAt } from '../../input/mistakes.ts'

const nodeEnv = ['onNodes', 'env']

/** `clientCommands.env` takes precedence. A mistake in a shared variable is reported where the user wrote it. */
export function withSharedVariables(merged: Content, [own, ...presets]: Content[]): Content {
  const given = valueAt(own?.value, nodeEnv)
  const hasClient = presets.some(
    ({ value }) => valueAt(value, ['onThisHost']) ?? valueAt(value, ['workload', 'module']),
  )
  if (!hasClient || !isKeys(given) || !isKeys(merged.value)) return merged
  const { onThisHost: client = {} } = merged.value
  const env = valueAt(client, ['env']) ?? {}
  if (!isKeys(client) || !isKeys(env)) return merged
  const hasNodesFiles = namesPods(own?.value) ? client.inImage !== false : namesContainers(own?.value) && client.inImage
  // The client's own password is not that of the nodes' user.
  const hasOwnLogin = Object.keys(Object(valueAt(own?.value, ['onThisHost', 'env']))).some(name =>
    secretVariable.test(name),
  )
  const isOverridden = (name: string): boolean =>
    name in env || (hasOwnLogin && (name.includes('USER') || secretVariable.test(name)))
  const shared = new Map(
    Object.entries(given).filter(
      ([name, value]) => value !== undefined && !isOverridden(name) && (hasNodesFiles || !isPath(value)),
    ),
  )
  if (shared.size === 0) return merged
  const origin = (path: readonly string[]): readonly string[] =>
    path[0] === 'onThisHost' && path[1] === 'env' && shared.has(path[2] ?? '') ? [...nodeEnv, ...path.slice(2)] : path
  return {
    ...merged,
    value: { ...merged.value, onThisHost: { ...client, env: { ...env, ...Object.fromEntries(shared) } } },
    lineOf: path => merged.lineOf(origin(path)),
    typedPath: path => merged.typedPath(origin(path)),
    fileOf: path => merged.fileOf?.(origin(path)),
  }
}

/** A path on a node, such as `PATH` or a certificate, means nothing on the test host. */
function isPath(value: unknown): boolean {
  return typeof value === 'string' && value.startsWith('/')
}
