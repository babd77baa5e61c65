// Finds out after a power-off whether the machine shut down first. Clouds and some BMCs only press the power button.
import { AccessError } from '../../access.ts'
import type { FaultContext } from '../../fault.ts'
import { patientTimeoutMs } from '../../leases/boot.ts'
import { hasMachineShell, shellOn } from '../../own-commands.ts'
import { powerOf } from '../../target/target.ts'
import { eventually, NotObserved, type PollResult } from '../../time/eventually.ts'

/** SD_MESSAGE_SHUTDOWN. logind logs it as a shutdown begins, so it also shows one that was cut short. */
const shutdownMessage = '98268866d1d54a499c4e98921d93bc40'
/** The SSH port opens before a boot allows logins. */
const loginWithin = '30s'

/** Undefined unless the node's journal or wtmp shows a shutdown since `sinceMs`, a time of `performance.now()`. */
export async function cleanShutdownSince(
  sinceMs: number,
  node: string,
  { access, signal }: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string | undefined> {
  if (!hasMachineShell(access.target, node) || powerOf(access.target, node)?.driver === 'engine') return undefined
  const observe = async (signal: AbortSignal): Promise<PollResult<string>> => {
    try {
      const script = findShutdown(Math.ceil((performance.now() - sinceMs) / 1000))
      const { stdout } = await shellOn(access, node).run(script, { signal, timeoutMs: patientTimeoutMs })
      return { value: stdout, satisfied: true, observed: 'it answers' }
    } catch (error) {
      if (!(error instanceof AccessError)) throw error
      return { value: '', satisfied: error.kind === 'missing', observed: error.message }
    }
  }
  const { value } = await eventually(`${node} answers`, observe, { within: loginWithin, every: '2s', signal }).catch(
    (error: unknown) => {
      if (error instanceof NotObserved || signal.aborted) return { value: '' }
      throw error
    },
  )
  const [, log] = /^shutdown in (\w+)/m.exec(value) ?? []
  return (
    log &&
    `the ${log} of ${node} shows a clean shutdown, which is no power loss. Make \`power\` skip the shutdown, or test ` +
      'a kernel crash instead'
  )
}

/** The newest entry of wtmp is the present boot, and a shutdown comes right before it. */
function findShutdown(secondsAgo: number): string {
  return `since=$(date -d '${secondsAgo} seconds ago' '+%F %T') || exit
journalctl -q -b -1 --since "$since" -o export MESSAGE_ID=${shutdownMessage} + _PID=1 UNIT=shutdown.target |
  grep -q '^MESSAGE=' && echo shutdown in journal
last -x --since "$since" reboot shutdown | head -n 2 | grep -q '^shutdown' && echo shutdown in wtmp`
}
