// Records each node's state before the first fault and after the last heal, to detect anything that a fault leaked.
import { basename } from 'node:path'
import type { Access, Shell } from '../access.ts'
import { now } from '../time/clock.ts'
import type { HistoryWriter } from '../history/history.ts'
import { listDumps } from '../host/crash-dumps.ts'
import { readRoutes } from '../host/routes.ts'
import { isHelper, isLasting, readUnits, showServices } from '../host/systemd-units.ts'
import { databaseDiskOf, type Target } from '../target/target.ts'
import { isInSubnet } from '../text/ip-address.ts'
import { readFirewall } from './firewall-rules.ts'
import { shortly } from './sampling.ts'
import { rounded } from './samples.ts'
import { showTopology, Topology } from '../host/topology.ts'
import { membersOf, type MemberPod } from '../kubernetes/members.ts'

/** The product's folders on each node. A failure must not permanently add or remove an entry in them. */
export interface Folders {
  paths: string[]
  /** the names of entries that may appear or disappear */
  mayChange: string[]
}

/** A system's additions to the node state: what the product itself must leave unchanged. */
export interface ProductNodeState<T extends Target = Target> {
  folders: Folders
  /** Shell commands by section name. Each prints lines, and fails if it cannot read the state. */
  sections(target: T): Record<string, string>
  /** Turns the sections into fields of the node state. `lines` throws for a section whose command failed. */
  read(lines: (section: string) => string[], target: T): Record<string, unknown>
  /** The node's services that run, besides systemd's, by the names of its processes. */
  running?(target: T, node: string, processes: string[]): string[]
}

export interface NodeState {
  at: 'before' | 'after'
  /** Haywire's own tables, files and timers; there should be none */
  ours: string[]
  /** every firewall table with a fingerprint of its rules; null without nft */
  nft: string | null
  /** the rules of those tables; absent without nft, and in old histories */
  firewall?: string[]
  addresses: string[]
  /** routes other than those that the kernel derives from addresses and links */
  routes: string[]
  /** the addresses of each device, under the name that it has in `routes`; absent in old histories */
  devices?: Record<string, string[]>
  /** disk usage in MiB by mount point, including deleted files that are still open */
  usedMb: Record<string, number>
  /** units enabled at boot; null without systemd */
  enabledUnits: string[] | null
  /** the services that are meant to keep running: systemd's, and the product's programs; absent in old histories */
  services?: string[]
  /** such services that systemd is about to start */
  startingServices?: string[]
  /** the paths of the entries in the product's folders, and of any missing folders */
  files: string[]
  /** the wall clock's offset from the test host's; 0 if within the measurement error */
  clockOffsetMs: number
  clockErrorMs: number
  power: string
  /** the names of processes in state T */
  stoppedProcesses: string[]
  pod?: Pick<MemberPod, 'uid' | 'address' | 'worker'>
  /** the system's own fields */
  [field: string]: unknown
}

const limitMs = 15_000
/** Printed after the path of a missing folder. */
const notThere = 'is not there'

/**
 * Shell commands that print the KiB in use and the mount point of each disk, ignoring mounts on single files. A twin's
 * containers share the host's disk, so their own usage is counted file by file, which would take minutes on a real
 * server.
 */
export const room = ({ twin }: Pick<Target, 'twin'>): string => `${disks}
${twin ? ownFiles : ''}
echo ok`

/** Crash dumps are not counted: kdump writes one because Haywire crashes the kernel, and the fault's heal names it. */
const disks = `dumped=$(${listDumps} | while read -r kib file; do echo "$kib $(df -kP "$file" | awk 'NR == 2 { print $1 }')"; done)
df -kPl 2>/dev/null | while read -r device _ used _ _ mount; do
  set -- $dumped
  while [ $# -ge 2 ]; do [ "$2" != "$device" ] || used=$((used - $1)); shift 2; done
  case $device in /dev/*) [ -d "$mount" ] && echo "$used $mount";; esac
done`

const ownFiles = `if [ "$(stat -f -c %T /)" = overlayfs ]; then
  held=$(find /proc/[0-9]*/fd -lname '/var/* (deleted)' -exec stat -Lc '%d:%i %b' {} + 2>/dev/null | sort -u | awk '{ blocks += $2 } END { print int(blocks / 2) }')
  du -skxc /var /root /home /opt /srv 2>/dev/null | awk -v held="$held" '$2 == "total" { print $1 + held, "/" }'
fi`

/**
 * Prints the units that may be enabled, as each has a link. Asking systemd about all units takes it a second of CPU
 * time, and many seconds on a busy node.
 */
const linkedUnits = `find /etc/systemd/system -type l -printf '%f\\n%l\\n' 2>/dev/null | sed 's|.*/||' | sort -u`

/**
 * The script that reads a node's state. Each section starts with its name, and ends with `ok` if its command worked.
 */
const survey = (
  target: Pick<Target, 'twin'>,
  ownIn: string[],
  { paths }: Folders,
  own: Record<string, string>,
): string => `section() { echo "== $1"; }
section ours; ls -d /run/haywire-* /var/lib/haywire-flight-*${ownIn.map(folder => ` ${folder}/haywire-*`).join('')} 2>/dev/null; systemctl list-units --all --plain --no-legend 'haywire-*' 2>/dev/null | cut -d' ' -f1; { iptables-save; ip6tables-save; } 2>/dev/null | sed -n 's/^:\\(HAYWIRE_[^ ]*\\).*/\\1/p'
section nft; command -v nft >/dev/null && { nft -s list ruleset 2>/dev/null && echo ok; }
section addresses; ip -o addr show scope global && echo ok
section routes; ip route show table all && { ip -6 route show table all 2>/dev/null; echo ok; }
section links; ${showTopology}
section room; ${room(target)}
section units; if command -v systemctl >/dev/null; then units=$(systemctl list-unit-files --plain --no-legend --state=enabled -- $(${linkedUnits}) 2>/dev/null) && { echo "$units" | cut -d' ' -f1; echo ok; }; else echo none; fi
section services; ${showServices} && echo ok
section files; failed=; for folder in ${paths.join(' ')}; do if [ -d $folder ]; then find $folder -mindepth 1 -maxdepth 1 || failed=yes; else echo "$folder ${notThere}"; fi; done; [ -n "$failed" ] || echo ok
${Object.entries(own)
  .map(([name, command]) => `section ${name}; { ${command}; } && echo ok\n`)
  .join('')}section stopped; grep -hs '' /proc/[0-9]*/stat; echo ok`

/** Records one sample per node, or an error if its state could not be read. */
export async function recordNodeState({
  access,
  history,
  target,
  residue: productState,
  at,
  signal,
}: {
  access: Access
  history: HistoryWriter
  target: Target
  residue: ProductNodeState
  at: NodeState['at']
  signal: AbortSignal
}): Promise<void> {
  await Promise.all(
    target.nodes.map(async ({ name: node }) => {
      const t = now(history.clock)
      const seen = await readState(node).then(
        value => ({ value }),
        (error: unknown) => ({ error: shortly(error) }),
      )
      history.append({ type: 'sample', t, probe: 'residue', node, tookMs: rounded(now(history.clock) - t), ...seen })
    }),
  )

  async function readState(node: string): Promise<NodeState> {
    const shell = access.root(node)
    const { stdout } = await shell.run(
      survey(target, [databaseDiskOf(target)?.path ?? []].flat(), productState.folders, productState.sections(target)),
      // The script also queries the product's console, which may be slow on a real cluster.
      { signal, timeoutMs: target.twin ? limitMs : 4 * limitMs },
    )
    const clock = await timeOfDay(shell, signal)
    const power = target.power ? await access.power(node).status(signal) : 'on'
    const own = target.nodes.find(({ name }) => name === node)
    const pod = own?.pod && (await membersOf(target).podOf(node, signal))
    const seen = readSurvey(stdout, lines => productState.read(lines, target), {
      ignoredRules: target.ignoreFirewallRules,
      running: productState.running?.bind(productState, target, node),
      networks: own?.container && own.addresses,
      listed: Object.values(own?.addresses ?? {}),
    })
    const files = seen.files.filter(path => !productState.folders.mayChange.includes(basename(path)))
    return {
      at,
      ...seen,
      files,
      ...clock,
      power,
      ...(pod && { pod: { uid: pod.uid, address: pod.address, worker: pod.worker } }),
    }
  }
}

interface SurveyOptions {
  ignoredRules?: string | undefined
  running?: ((processes: string[]) => string[]) | undefined
  /**
   * A container's addresses by network. Its routes then name the network instead of the device, because Docker 28
   * numbers the devices anew at each start.
   */
  networks?: Record<string, string> | undefined
  /** The node's addresses in the target. They tell its own links from those of its guests, which are left out. */
  listed?: string[]
}

/** Throws if a section is missing, so that a failed command is not mistaken for an empty result. */
export function readSurvey(
  text: string,
  readOwn: (lines: (section: string) => string[]) => Record<string, unknown>,
  { ignoredRules, running, networks = {}, listed = [] }: SurveyOptions = {},
): Pick<
  NodeState,
  | 'ours'
  | 'nft'
  | 'firewall'
  | 'addresses'
  | 'routes'
  | 'devices'
  | 'services'
  | 'startingServices'
  | 'usedMb'
  | 'enabledUnits'
  | 'files'
  | 'stoppedProcesses'
> {
  const sections = new Map(
    text
      .split(/^== /m)
      .slice(1)
      .map(part => [
        part.slice(0, part.indexOf('\n')),
        part
          .slice(part.indexOf('\n') + 1)
          .trimEnd()
          .split('\n'),
      ]),
  )
  const allLines = (name: string): string[] => {
    const found = sections.get(name) ?? []
    if (found.pop() !== 'ok') throw new Error(`${name} could not be read`)
    return found
  }
  const lines = (name: string): string[] => allLines(name).filter(line => line !== '')
  const all = lines('addresses')
  const topology = new Topology(text, all.filter(line => listed.some(one => line.includes(` ${one}/`))).map(deviceIn))
  const isOwn = (line: string): boolean => !topology.leadsToGuest(deviceIn(line))
  const addresses = all.filter(isOwn)
  const ruleset = sections.get('nft')?.at(-1) === 'ok' ? lines('nft').join('\n') : undefined
  const processes = lines('stopped').flatMap(line => {
    const [, name, state] = /^\d+ \((.*)\) ([^ZX]) /.exec(line) ?? []
    return name === undefined ? [] : { name, state }
  })
  const units = servicesIn(allLines('services').join('\n'))
  const programs = running?.(processes.map(({ name }) => name)) ?? []
  return {
    ours: [
      ...(ruleset?.match(/(?<=^table )\S+ haywire_\S+/gm) ?? []),
      // Count only what a lease or recorder left, not a twin's own units such as haywire-boot.
      ...(sections.get('ours') ?? []).filter(
        name => name.startsWith('/') || name.startsWith('HAYWIRE_') || /^haywire-[0-9a-f]{8}\./.test(name),
      ),
    ],
    ...(ruleset === undefined ? { nft: null } : readFirewall(ruleset, ignoredRules)),
    addresses: addressesIn(addresses),
    devices: Object.fromEntries(
      Array.from(Map.groupBy(addresses, deviceIn), ([device, own]) => [
        nameOfDevice(device, addresses, networks),
        addressesIn(own),
      ]),
    ),
    routes: routesOf(
      lines('routes')
        .filter(isOwn)
        .map(route => route.replaceAll(/(?<= dev )\S+/g, device => nameOfDevice(device, addresses, networks))),
    ),
    usedMb: roomOf(lines('room')),
    enabledUnits: sections.get('units')?.at(-1) === 'none' ? null : lines('units').sort(),
    ...units,
    ...(running && { services: [...(units.services ?? []), ...programs] }),
    files: lines('files').sort(),
    stoppedProcesses: processes.flatMap(({ name, state }) => (state === 'T' ? name : [])).sort(),
    ...readOwn(lines),
  }
}

function addressesIn(lines: string[]): string[] {
  return lines.flatMap(line => /\sinet6? (\S+)/.exec(line)?.[1] ?? []).sort()
}

function servicesIn(shown: string): Pick<NodeState, 'services' | 'startingServices'> {
  const units = readUnits(shown)
  if (units.length === 0) return {}
  const lasting = units.filter(unit => isLasting(unit) && !isHelper(unit))
  const thoseIn = (states: RegExp): string[] =>
    lasting.flatMap(({ Id = '', SubState = '' }) => (states.test(SubState) ? Id : [])).sort()
  // systemd lists a dead unit only if a job is queued for it.
  return {
    services: thoseIn(/^(?:running|reload)/),
    startingServices: thoseIn(/^(?:start|condition|auto-restart|dead)/),
  }
}

/** `line`: of `ip -o addr` or `ip route`. */
function deviceIn(line: string): string {
  return /(?<=^\d+: | dev )[^\s@]+/.exec(line)?.[0] ?? ''
}

/** `addresses`: the lines of `ip -o addr`. */
function nameOfDevice(device: string, addresses: string[], networks: Record<string, string>): string {
  // The engine may give the container another address of the same subnet.
  const subnets = addresses
    .filter(line => deviceIn(line) === device)
    .flatMap(line => /\sinet6? ([0-9a-f.:]+\/\d+)/.exec(line)?.[1] ?? [])
  const [network] = Object.entries(networks).find(([, own]) => subnets.some(subnet => isInSubnet(own, subnet))) ?? []
  return network === undefined ? device : `(${network})`
}

/** Ignores link-local and router-advertised routes, which change by themselves. */
function routesOf(lines: string[]): string[] {
  return readRoutes(lines.join('\n'))
    .filter(route => !/ (?:table local|proto (?:kernel|ra))\b/.test(` ${route}`))
    .sort()
}

export function roomOf(lines: string[]): Record<string, number> {
  return Object.fromEntries(
    lines.flatMap(line => {
      const [, used, mount] = /^(\d+) (.+)$/.exec(line) ?? []
      return used && mount ? [[mount, Math.round(Number(used) / 1024)]] : []
    }),
  )
}

async function timeOfDay(shell: Shell, signal: AbortSignal): Promise<{ clockOffsetMs: number; clockErrorMs: number }> {
  const asked = Date.now()
  const { stdout } = await shell.run('date +%s%N', { signal, timeoutMs: limitMs })
  const answered = Date.now()
  // Add 1 ms, as `Date.now()` has only that resolution.
  const errorMs = (answered - asked) / 2 + 1
  const offsetMs = Number(BigInt(stdout.trim()) / 1000n) / 1000 - (asked + answered) / 2
  return { clockOffsetMs: Math.abs(offsetMs) <= errorMs ? 0 : rounded(offsetMs), clockErrorMs: errorMs }
}
