// Finds where PostgreSQL's logging collector writes. While it runs, a container's output has none of the server's log.
import type { Shell } from '../access.ts'

/** A collector may also write to a pipe, which then leads to the container's output. */
const openFiles = `for title in $(grep -laE '^postgres: (.*: )?logger' /proc/[0-9]*/cmdline); do
  process=\${title%/*}
  readlink "$process/exe" >/dev/null || echo hidden
  for file in "$process"/fd/*; do [ -f "$file" ] && readlink "$file"; done
done 2>/dev/null
exit 0`

export interface CollectorLogs {
  /** paths in the container, with `*` for the name, which changes at each start */
  patterns: string[]
  /** a collector runs, but the sidecar may not see its files */
  isHidden: boolean
}

export async function collectorLogs(sidecar: Shell, signal: AbortSignal): Promise<CollectorLogs> {
  const { code, stdout, stderr } = await sidecar.run(openFiles, { signal })
  if (code !== 0) throw new Error(stderr.trim() || `exit code ${code}`)
  const lines = stdout.split('\n')
  const paths = lines.filter(line => line.startsWith('/')).map(path => path.replace(/ \(deleted\)$/, ''))
  return {
    patterns: paths.map(path => path.replace(/[^/]+(?=\.(?:log|csv|json)$)|\d[^/]*$/, '*')),
    isHidden: lines.includes('hidden'),
  }
}
