// Records a value in the history, for a user's check.
import { gistOf } from '../text/gist.ts'
import { nameOf, type Cluster, type NodeLike } from '../cluster.ts'
import type { Story } from './steps/story.ts'

/** A shell command, which runs as root on the node and must exit 0, or a function that returns a JSON value. */
export type ObservationSource = string | (() => unknown)

/** Records what a command prints, without surrounding white space, or what a function returns. */
export function observe(
  { cluster, story }: { cluster: Cluster; story: Story },
  name: string,
  node: NodeLike,
  source: ObservationSource,
): Promise<void> {
  if (typeof source !== 'string' && typeof source !== 'function')
    throw new TypeError(`observe "${name}": pass a name, a node, and a shell command or a function`)
  const on = cluster.node(nameOf(node)).name
  const measured = story.measure(probeOf(name), on, async () => {
    if (typeof source === 'function') {
      const value: unknown = await source()
      if (JSON.stringify(value) === undefined) throw new Error(`observe "${name}": the function returned no JSON value`)
      return value
    }
    const options = { signal: story.signal, timeoutMs: commandTimeoutMs }
    const { code, stdout, stderr } = await cluster.access.root(on).run(source, options)
    if (code !== 0)
      throw new Error(`observe "${name}": \`${source}\` exited ${code} on ${on}. ${gistOf(stderr)}`.trim())
    return stdout.trim()
  })
  if (typeof source === 'string') story.wouldRun(`as root on ${on}: ${source}`, { timeout: `${commandTimeoutMs}ms` })
  return measured
}

const commandTimeoutMs = 30_000

/** The prefix keeps a user's values away from the built-in checks, which read samples by their probe. */
export function probeOf(name: string): string {
  return `observation "${name}"`
}
