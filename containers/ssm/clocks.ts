// Commands that skew the clocks of the twin's services. Each service reads its offset from a file; see
// node/usr/lib/haywire/clock.
import type { ServiceClock, Target } from '../../harness/target/target.ts'

export const clocks: NonNullable<Target['clocks']> = {
  // Read from the Date header, so accurate only to the second.
  'ssm-web': clockOf(
    'ssm-web',
    `curl -sk --max-time 2 -o /dev/null -D - https://127.0.0.1:8443/health | sed -n 's/^Date: //p' | tr -d '\\r' | date -f - +%s`,
  ),
  'ssm-guard': clockOf(
    'ssm-guard',
    `systemctl is-active --quiet ssm-guard && sed -n 's/.*"clock": \\([0-9.]*\\).*/\\1/p' /run/ssm/guard.json`,
  ),
}

function clockOf(service: string, show: string): ServiceClock {
  const file = `/run/ssm/clock-of-${service}`
  // Write and rename, so that the service never reads a partial file.
  return {
    set: `echo "$HAYWIRE_OFFSET_S" > ${file}.new && mv ${file}.new ${file}`,
    unset: `rm -f ${file}.new ${file}`,
    show,
  }
}
