// Reads which boot a node is in, so that a reboot is noticed without a power driver.
import type { Access } from '../access.ts'
import { lacksShell, requireAnswer, shellOn } from '../own-commands.ts'

/** Its samples say which boot each node was in when a scenario began and ended. */
export const bootProbe = 'boot'
/** Its samples draw a fenced node on the timeline and the dashboard. No check reads them. */
export const powerProbe = 'power'
export type PowerSample = { state: 'off' | 'booting' | 'rebooted'; exited?: true }

export interface Boot {
  /** changes at each boot */
  id: string
  /** how long ago it began */
  ageMs: number
}

/** A poll must soon notice a node that is silent. */
const pollTimeoutMs = 3000
/** A node that is known to be up may be busy, and sudo may be slow. */
export const patientTimeoutMs = 25_000
/** USER_HZ, the unit of a process's start time, is 100 on Linux. */
const tickMs = 10

/**
 * Containers share the boot id and uptime of their host, so the start time of process 1 is read too. It is field 22 of
 * its stat, and the name before it may contain any character. `hidepid` may hide that file.
 */
const script = `read -r id < /proc/sys/kernel/random/boot_id; read -r up _ < /proc/uptime
read -r stat < /proc/1/stat; set -- \${stat##*) }; echo "boot $id \${20-0} $up"`

/** Rejects if the node does not answer. Undefined if it answers but has no Linux shell. */
export async function readBoot(
  access: Access,
  node: string,
  signal: AbortSignal,
  timeoutMs = pollTimeoutMs,
): Promise<Boot | undefined> {
  if (lacksShell(access.target, node)) return requireAnswer(access, node, signal).then(() => undefined)
  const { stdout } = await shellOn(access, node).run(script, { signal, timeoutMs })
  const [, id, ticks, uptimeS] = /^boot ([\da-f-]{36}) (\d+) (\d+\.\d+)\s*$/m.exec(stdout) ?? []
  return id === undefined ? undefined : { id: `${id} ${ticks}`, ageMs: Number(uptimeS) * 1000 - Number(ticks) * tickMs }
}

/** Also rejects if the node's boots cannot be told apart. */
export async function requireBoot(
  access: Access,
  node: string,
  signal: AbortSignal,
  timeoutMs?: number,
): Promise<Boot> {
  const boot = await readBoot(access, node, signal, timeoutMs)
  if (!boot) throw new Error(`the boot id of ${node} cannot be read from /proc`)
  return boot
}
