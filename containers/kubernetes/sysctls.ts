// Reads this host's kernel settings, to prove that the lab's kubelets have changed none.
import { globSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'

export type Sysctls = Record<string, string>

/** The kernel changes these by itself. */
const selfAdjusting = /^kernel\/(ns_last_pid|tainted|hung_task_warnings|perf_event_max_sample_rate|sched_domain\/.*)$/

/** The settings that anyone may read and root may write. The other files are counters, secrets and triggers. */
export function readSysctls(root = '/proc/sys'): Sysctls {
  const names = globSync('**', { cwd: root }).filter(name => !selfAdjusting.test(name))
  return Object.fromEntries(
    names.flatMap(name => {
      const file = join(root, name)
      try {
        return (statSync(file).mode & 0o777) === 0o644 ? [[name, readFileSync(file, 'utf8').trim()]] : []
      } catch {
        // Its network interface has just been removed.
        return []
      }
    }),
  )
}

/** Settings come and go with network interfaces and kernel modules, which is no change. */
export function changedSysctls(before: Sysctls, after: Sysctls): string[] {
  return Object.entries(before)
    .filter(([name, value]) => (after[name] ?? value) !== value)
    .map(([name, value]) => `${name} was ${value}, and is now ${after[name]}`)
}
