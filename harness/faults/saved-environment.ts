// Keeps `onNodes.env` on a node while a fault lasts, for the user's commands that its undo timer runs.
import type { FaultContext } from '../fault.ts'
import { nodeOf, userEnvOn } from '../own-commands.ts'
import { exporting } from '../user-environment.ts'

export const environmentFile = (lease: string): string => `/run/haywire-${lease}.env`

/** Returns the line that loads `onNodes.env`. The undo timer outlives the session, so it reads a file in memory. */
export async function savedEnvironment(node: string, { access, lease, signal }: FaultContext): Promise<string> {
  const env = userEnvOn(access.target, node)
  if (Object.keys(env).length === 0) return exporting(env)
  const file = environmentFile(lease)
  // In a pod's sidecar, /run is on the worker's disk.
  const link = nodeOf(access.target, node)?.pod ? `ln -sf /dev/haywire-${lease}.env ${file} && ` : ''
  const { code, stderr } = await access
    .root(node)
    .run(`umask 077; ${link}cat > ${file}`, { stdin: exporting(env), signal })
  if (code !== 0) throw new Error(`${node}: \`onNodes.env\` cannot be saved for the undo: ${stderr.trim()}`)
  return `. ${file} || exit`
}
