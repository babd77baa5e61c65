// Finds out whether a node writes a dump when its kernel crashes, where, and whether there is room for it.
import { listDumps } from '../../host/crash-dumps.ts'
import { asRoot, type NodeAccess } from '../on-node.ts'

export interface Kdump {
  /** the dumps that the node had before the crash */
  earlier: string[]
}

/** A dump normally leaves out free memory, the page cache and the memory of processes. */
const survey = `[ "$(cat /sys/kernel/kexec_crash_loaded 2>/dev/null)" = 1 ] || exit 0
echo loaded
${listDumps}
[ -n "$dumps" ] || exit 0
needed=$(awk '/^MemTotal:/ { n += $2 } /^(MemFree|Buffers|Cached|AnonPages):/ { n -= $2 }
  /^HugePages_Total:/ { huge = $2 } /^Hugepagesize:/ { n -= huge * $2 } END { printf "%.0f", n }' /proc/meminfo)
existing=$dumps; while [ ! -d "$existing" ]; do existing=$(dirname "$existing"); done
echo "room $(df -kP "$existing" | awk 'NR == 2 { print $4 }') $needed $dumps"`

/** Undefined if kdump is not armed. Rejects if a dump could fill its file system. */
export async function inspectKdump(node: string, context: NodeAccess): Promise<Kdump | undefined> {
  const said = await asRoot(node, survey, context)
  if (!/^loaded$/m.test(said)) return undefined
  const [, freeKiB = '', neededKiB = '', folder] = /^room (\d*) (\d+) (.+)$/m.exec(said) ?? []
  if (Number(freeKiB) < Number(neededKiB))
    throw new Error(
      `kdump may write ${sayKiB(neededKiB)} to ${folder} of ${node}, where only ${sayKiB(freeKiB)} are free: ` +
        'free some space, or stop kdump',
    )
  return { earlier: dumpsIn(said).map(({ path }) => path) }
}

/** Names what kdump has written since it was inspected. */
export async function sayNewDumps({ earlier }: Kdump, node: string, context: NodeAccess): Promise<string> {
  const dumps = dumpsIn(await asRoot(node, `${listDumps}; :`, context)).filter(({ path }) => !earlier.includes(path))
  return dumps.length === 0
    ? 'kdump was armed, but no new dump is on the node'
    : `kdump wrote ${dumps.map(({ path, size }) => `${path} (${size})`).join(', ')}, which Haywire does not delete`
}

function dumpsIn(said: string): { path: string; size: string }[] {
  return Array.from(said.matchAll(/^(\d+)\t(.+)$/gm), ([, kiB = '', path = '']) => ({ path, size: sayKiB(kiB) }))
}

function sayKiB(kiB: string): string {
  return `${Math.round(Number(kiB) / 1024)} MiB`
}
