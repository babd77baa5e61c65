// Notices that systemd had to end a unit by force, which `systemctl stop` does not report.
import { quote } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import { readUnits } from '../../host/systemd-units.ts'
import { hasMachineShell, shellOn } from '../../own-commands.ts'

/** The stop may have cut the node off, and this must not delay the fault's proof for long. */
const timeoutMs = 5000

/** `services` ran before the stop, so their result is that of this stop. A name that is not a unit's does no harm. */
export async function noteTimedOutUnits(
  { node, services, waitedMs }: { node: string; services: readonly string[]; waitedMs: number },
  { access, signal, stopped }: FaultContext,
): Promise<void> {
  if (!stopped || services.length === 0 || !hasMachineShell(access.target, node)) return
  const script = `systemctl show -p Id -p ActiveState -p Result -- ${services.map(quote).join(' ')}`
  const shown = await shellOn(access, node)
    .run(script, { signal, timeoutMs })
    .catch(() => undefined)
  const units = readUnits(shown?.stdout ?? '').flatMap(({ Id = '', Result }) => (Result === 'timeout' ? Id : []))
  if (units.length > 0) stopped({ of: 'unit', units, waitedMs: Math.round(waitedMs), killed: 'timeout' })
}
