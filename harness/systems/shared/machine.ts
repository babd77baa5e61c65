// Reads a node's operating system settings, which no failure should change.
import type { Target } from '../../target/target.ts'
import type { ReadingResult, Reader, Reading } from '../contract/reading.ts'
import { completed } from '../../access/unanswered.ts'

/**
 * Shell commands by name. Their output has a stable order, and they work in an old /bin/sh. File mounts, which
 * containers have, are left out. So are bridges and VM interfaces, which move with the service.
 */
const facts: Record<string, string> = {
  'host name': 'hostname',
  'time zone': 'date +%Z; readlink /etc/localtime',
  'time servers':
    "cat /etc/chrony.conf /etc/chrony/chrony.conf /etc/ntp.conf /etc/systemd/timesyncd.conf 2>/dev/null | grep -E '^ *(server|pool|peer|NTP=)'",
  'name servers': "grep -v '^ *#' /etc/resolv.conf",
  users: 'cut -d: -f1,3,4,6,7 /etc/passwd | sort',
  groups: 'sort /etc/group',
  disks:
    'while read -r device mount type options _; do case $device in /dev/*) [ -d "$mount" ] && echo "$mount $type ${options%%,*}";; esac; done < /proc/mounts | sort -u',
  processors: 'grep -c ^processor /proc/cpuinfo',
  'network cards':
    'for card in /sys/class/net/*; do [ -e "$card/device" ] && echo "${card##*/} mtu $(cat "$card/mtu")"; done',
  'SSH host keys': 'for key in /etc/ssh/*.pub; do ssh-keygen -lf "$key"; done 2>/dev/null',
  'what runs by the clock':
    'ls /etc/cron.d /var/spool/cron /var/spool/cron/crontabs 2>/dev/null | grep -v :$ | sort -u',
  software:
    "if command -v rpm >/dev/null; then rpm -qa; else dpkg-query -W -f '${Package} ${Version}\\n'; fi 2>/dev/null | sort",
}

const script = Object.entries(facts)
  .map(([name, command]) => `echo '== ${name}'; ${command}`)
  .join('\n')

/** One reading for each node that has a root shell. */
export function machineReadings({ nodes }: Pick<Target, 'nodes'>): Reading[] {
  return nodes.flatMap(({ name: node, root }) =>
    root === undefined
      ? []
      : [
          {
            name: 'machine',
            called: "the machine's settings",
            perNode: /./,
            source: 'the manual pages hostname(1), passwd(5), resolv.conf(5), localtime(5), proc(5)',
            node,
            read: reader => readMachine(node, reader),
          },
        ],
  )
}

async function readMachine(node: string, { access, signal }: Reader): Promise<ReadingResult> {
  const { stdout } = completed(`the root shell of ${node}`, await access.root(node).run(script, { signal }))
  const shown = sectionsOf(stdout)
  if (shown['host name'] === undefined || shown['host name'] === '')
    throw new Error(`expected its host name; a root shell printed ${JSON.stringify(stdout.slice(0, 200))}`)
  return { told: shown['host name'], facts: shown }
}

/** Splits the output at the line `== NAME` that precedes each part. */
export function sectionsOf(text: string): Record<string, string> {
  return Object.fromEntries(
    text
      .split(/^== /m)
      .slice(1)
      .map(part => {
        const end = part.indexOf('\n')
        return [part.slice(0, end), part.slice(end + 1).trim()]
      }),
  )
}
