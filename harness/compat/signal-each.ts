// Signals processes one by one, as released. Today's `signalAll` stops all of them before it kills any.
import type { ProcessIdentity } from '../host/process-identity.ts'

export function signalEach(signal: 'KILL' | 'STOP' | 'CONT', processes: ProcessIdentity[]): string {
  return `for entry in ${processes.map(({ pid, startTime }) => `${pid}:${startTime}`).join(' ')}; do
  stat=$(cat /proc/\${entry%:*}/stat 2>/dev/null) || continue
  set -- \${stat##*) }
  if [ "\${20}" = "\${entry#*:}" ]; then kill -${signal} \${entry%:*} 2>/dev/null ||
    [ ! -e /proc/\${entry%:*} ] || exit 1; fi
done`
}
