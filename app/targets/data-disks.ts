// Keeps `dataDirectories` in a running target only if a power loss will really drop their unsynced writes.
import { inspectDisks, syncDisks } from '../../harness/faults/disk/data-disks.ts'
import { accessTo } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { messageOf } from '../../harness/text/error-text.ts'

export async function withProvenDisks(target: Target, say: (line: string) => void): Promise<Target> {
  const { dataDirectories, ...without } = target
  if (!dataDirectories) return target
  const access = accessTo(target)
  try {
    await inspectDisks(access)
    return target
  } catch (error) {
    say(`\`dataDirectories\` cannot be used: ${messageOf(error)}`)
    // The disks that do exist still lose unsynced writes, and no scenario will sync the cluster's setup on them.
    await syncDisks(access).catch(() => undefined)
    return without
  } finally {
    await access.close()
  }
}
