// The DNS and NTP servers that peers need to form a cluster, each in a small container.
import type { Lab, SmallMachine } from '../twin.ts'
import { fullName, peersOf } from './peers.ts'

const names = '/etc/names'

export function nameServer(lab: Lab): SmallMachine {
  return {
    name: 'dns',
    network: 'public',
    command: [
      'dnsmasq',
      '--keep-in-foreground',
      '--log-facility=-',
      '--user=root',
      '--no-resolv',
      '--no-hosts',
      `--addn-hosts=${names}`,
      // Answer NXDOMAIN for all other names, instead of forwarding them.
      '--address=/#/',
    ],
    files: [
      {
        path: names,
        content: peersOf(lab)
          .map(peer => `${lab.address(peer)} ${fullName(peer)}\n`)
          .join(''),
        mode: 0o644,
      },
    ],
    ready: 'started, version',
  }
}

/** Serves the host's time, which is also the peers' time, as containers have no clock of their own. */
export function timeServer(): SmallMachine {
  return {
    name: 'ntp',
    network: 'public',
    // -x keeps chronyd from setting the host's clock. Its default folder for the PID file does not exist.
    command: [
      'chronyd',
      '-d',
      '-x',
      '-u',
      'root',
      'local stratum 3',
      'allow',
      'cmdport 0',
      'bindcmdaddress /',
      'pidfile /run/chronyd.pid',
    ],
    files: [],
    ready: 'Running with root privileges',
  }
}
