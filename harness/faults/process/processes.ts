// Finds the processes of a service: those of its systemd unit, or those with one of the given names.
import { quote } from '../../access.ts'
import { message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import type { FaultContext } from '../../fault.ts'
import type { ProcessIdentity } from '../../host/process-identity.ts'
import { readUnits, startsAtBoot } from '../../host/systemd-units.ts'
import {
  OnlyOtherInstance,
  otherInstances,
  requireTestedInstance,
  requireTestedUnit,
  type InstanceAccess,
  type TopProcess,
} from './instances.ts'
import { asRoot, type NodeAccess } from '../on-node.ts'

export interface SystemdUnit {
  /** its full name: `corosync.service` */
  id: string
  controlGroup: string
  /** started by systemd at boot, rather than by the product */
  enabled: boolean
}

/** A resolved service: process names, or a unit if a single name matches an active one. */
export interface Service {
  names: string[]
  /** only the processes that have this among their arguments */
  argument?: string
  unit?: SystemdUnit
  /** the PID namespaces in which its processes were found; processes of the same name elsewhere are unrelated */
  namespaces?: string[]
  /** the units in which its processes were found by name */
  inUnits?: string[]
  /** other instances of the program, which the fault must not hit */
  spared?: TopProcess[]
}

export class IsFirstProcess extends Error {}

export const whyNotFirstInPod =
  'it is PID 1, which ignores signals from its own pod. An init process or `shareProcessNamespace` would allow them'

/** The service's name for messages. */
export function sayService({ names = [] }: Partial<Pick<Service, 'names'>>): string {
  return names[0] !== undefined && names.length > 1
    ? message('fault.process-and-more', '{process} and {number} more', { process: names[0], number: names.length - 1 })
    : (names[0] ?? 'a service')
}

/** For `--plan`. */
export function plannedSignal(signal: string, { names, argument }: Pick<Service, 'names' | 'argument'>): string {
  const which = argument === undefined ? '' : ` with the argument ${argument}`
  return `kill -${signal} PID, for each process of ${names.join(', ')}${which}`
}

export interface SeenProcess extends ProcessIdentity {
  /** its first 15 characters */
  name: string
  /** as in /proc/PID/stat: R, S, D, T … */
  state: string
  /** its PID namespace: each container has another */
  namespace?: string
}

/** A database needs a second to restart, and listing all processes takes as long on a busy machine. */
const startsWithin = '20s'

/** Names of units and processes go into shell commands, so only these characters are allowed. */
const namePattern = /^[A-Za-z0-9@:._-]+(?:\|[A-Za-z0-9@:._-]+)*$/

async function findService(
  { names, argument }: Pick<Service, 'names' | 'argument'>,
  node: string,
  context: NodeAccess,
): Promise<Service> {
  const odd = names.find(name => !namePattern.test(name))
  if (odd !== undefined) throw new Error(`not the name of a unit or a process: ${JSON.stringify(odd)}`)
  if (argument === '') throw new Error('the argument must not be empty: it would match every process')
  // A unit has no arguments.
  if (argument !== undefined) return { names, argument }
  const [name, ...more] = names
  if (name === undefined || more.length > 0) return { names }
  const shown = await asRoot(
    node,
    `if [ -d /run/systemd/system ]; then systemctl show -p Id -p ActiveState -p ControlGroup -p UnitFileState -p WantedBy -- ${quote(name)}; fi`,
    context,
  )
  const [unit = {}] = readUnits(shown)
  const { Id: id = '', ActiveState: state = '', ControlGroup: controlGroup = '' } = unit
  // The root control group is everything: a unit without one of its own has no processes.
  const active = ['active', 'activating', 'reloading'].includes(state) && controlGroup.length > 1
  return { names, ...(active ? { unit: { id, controlGroup, enabled: startsAtBoot(unit) } } : {}) }
}

/**
 * Finds the service and its processes, and waits for one that is restarting. Rejects if one of several names has no
 * process, because the fault would then do less than its title says.
 */
export async function runningService(
  wanted: Pick<Service, 'names' | 'argument'>,
  node: string,
  context: FaultContext,
): Promise<{ service: Service; processes: SeenProcess[] }> {
  const { names, argument } = wanted
  const { value } = await eventually(
    `${sayService({ names })} runs on ${node}`,
    async () => {
      const service = await findService(wanted, node, context)
      const found = await matching(service, node, context)
      const { processes } = found
      const absent = service.unit ? [] : names.filter(name => !processes.some(process => isCalled(process, name)))
      const runs = processes.length > 0 && absent.length === 0
      return {
        value: { service, found },
        satisfied: runs,
        observed: runs
          ? 'it runs'
          : `there is neither an active unit ${(absent.length > 0 ? absent : names).join(' or ')} nor a process of that name${argument === undefined ? '' : ` with ${argument} among its arguments`}`,
      }
    },
    { within: startsWithin, every: '50ms', signal: context.signal },
  )
  return instanceUnderTest(value.service, value.found, node, context)
}

/** Leaves out other instances of the program. Throws if they cannot be told apart, or if a signal would be unsafe. */
async function instanceUnderTest(
  service: Service,
  found: Matches,
  node: string,
  context: InstanceAccess,
): Promise<{ service: Service; processes: SeenProcess[] }> {
  const all = safeToSignal(service, found, node)
  const requireTested = (name: string, processes: TopProcess[]): Promise<void> => {
    const findOn = async (peer: string, brief: NodeAccess): Promise<TopProcess[]> =>
      (await matching({ ...service, names: [name] }, peer, brief)).tops
    return requireTestedInstance({ name, processes, findOn }, node, context)
  }
  if (service.unit) {
    const { id } = service.unit
    await requireTestedUnit(id, found.tops, node, context)
    await requireTested(
      sayService(service),
      found.tops.filter(({ unit }) => unit === id),
    )
    return { service, processes: all }
  }
  const spared: TopProcess[] = []
  for (const name of service.names) {
    const tops = found.tops.filter(top => isCalled(top, name))
    const others = await otherInstances(name, tops, node, context)
    if (others.length === 0) await requireTested(name, tops)
    spared.push(...others.map(({ pid, startTime, unit }) => ({ pid, startTime, unit })))
  }
  const tested = found.tops.filter(top => !spared.some(({ pid }) => pid === top.pid))
  const chosen = {
    ...service,
    namespaces: [...new Set(all.flatMap(({ namespace }) => namespace ?? []))],
    inUnits: [...new Set(tested.flatMap(({ unit }) => unit ?? []))],
    spared,
  }
  return { service: chosen, processes: spared.length > 0 ? await processesOf(chosen, node, context) : all }
}

/** What a kill or a pause would hit right now; undefined if it does not run. Throws if the fault would be refused. */
export async function signalTargets(
  wanted: Pick<Service, 'names' | 'argument'>,
  node: string,
  context: InstanceAccess,
): Promise<{ service: Service; processes: SeenProcess[] } | undefined> {
  const service = await findService(wanted, node, context)
  const found = await matching(service, node, context)
  return found.processes.length === 0 ? undefined : instanceUnderTest(service, found, node, context)
}

/** Whether the program runs only as an unrelated instance, as on a cold standby. A fault reports any other error. */
export function runsOnlyOtherInstance(
  wanted: Pick<Service, 'names' | 'argument'>,
  node: string,
  context: InstanceAccess,
): Promise<boolean> {
  return signalTargets(wanted, node, context).then(
    () => false,
    (error: unknown) => error instanceof OnlyOtherInstance,
  )
}

/** The faults that apply to it: a unit can be stopped, killed or paused; a plain process only killed or paused. */
export async function runsAs(
  wanted: Pick<Service, 'names' | 'argument' | 'inUnits' | 'spared'>,
  node: string,
  context: NodeAccess,
): Promise<'unit' | 'process' | undefined> {
  const service = await findService(wanted, node, context)
  if (service.unit) return 'unit'
  const { inUnits = [], spared = [] } = wanted
  return (await matching({ ...service, inUnits, spared }, node, context)).processes.length > 0 ? 'process' : undefined
}

/** Matches alternatives such as `new|old`, since releases differ. The kernel keeps only the first 15 characters. */
export function isCalled({ name: seen }: Pick<SeenProcess, 'name'>, names: string): boolean {
  return names.split('|').some(name => seen === name.slice(0, 15))
}

/** The service's current processes. Throws if signalling them would be unsafe or would have no effect. */
export async function processesOf(service: Service, node: string, context: NodeAccess): Promise<SeenProcess[]> {
  return safeToSignal(service, await matching(service, node, context), node)
}

interface Matches {
  processes: SeenProcess[]
  /** the first process of each tree with one of the names, also outside the service's unit */
  tops: (TopProcess & SeenProcess)[]
  /** the PIDs of our own shell and its ancestors */
  ourselves: Set<number>
  /** PID 1 can be signalled from outside */
  isContainer: boolean
}

/** The undo timers, fault programs and flight recorders: `services: [python3]` does not mean them. */
const ownPrograms = '/run/haywire-[0-9a-f]*[.](wait|py)|/var/lib/haywire-flight[-]'

async function matching(
  { names, argument, unit, namespaces, inUnits = [], spared = [] }: Service,
  node: string,
  context: NodeAccess,
): Promise<Matches> {
  const listing = await asRoot(
    node,
    `echo "self $$"; echo "main $HAYWIRE_MAIN_PID"
grep -s '' /proc/[0-9]*/stat /proc/[0-9]*/cgroup; ${unlessGrepFailed}
ls -l /proc/[0-9]*/ns/pid 2>/dev/null
grep -lsE ${quote(ownPrograms)} /proc/[0-9]*/cmdline | sed 's/^/own /'
${argument === undefined ? '' : `grep -lsE -- ${quote(asWholeWords(argument))} /proc/[0-9]*/cmdline; `}exit 0`,
    context,
  )
  const pidsIn = (pattern: RegExp): Set<number> => new Set([...listing.matchAll(pattern)].map(([, pid]) => Number(pid)))
  const [told, own] = [pidsIn(/^\/proc\/(\d+)\/cmdline$/gm), pidsIn(/^own \/proc\/(\d+)\/cmdline$/gm)]
  const all = parseListing(listing)
  const self = Number(/^self (\d+)$/m.exec(listing)?.[1])
  // Without CAP_SYS_PTRACE the namespace of another user's process cannot be read. Such a node runs no containers.
  const ownNamespace = all.find(({ pid }) => pid === self)?.namespace
  // The containers of a pod may share their processes, and those of another container are not the member's.
  const main = Number(/^main (\d+)$/m.exec(listing)?.[1])
  const memberGroups = all.find(({ pid }) => pid === main)?.groups ?? []
  const visible = all
    .filter(({ groups }) => memberGroups.every((group, index) => groups[index]?.startsWith(group)))
    .map(process => ({ ...process, namespace: process.namespace ?? ownNamespace }))
  const isSpared = (process: ListedProcess): boolean =>
    spared.some(other =>
      other.unit === undefined || inUnits.includes(other.unit)
        ? lineage(all, process.pid).has(other.pid)
        : other.unit === unitOf(process),
    )
  const named = visible.filter(
    process =>
      names.some(name => isCalled(process, name)) &&
      (argument === undefined || told.has(process.pid)) &&
      !own.has(process.pid) &&
      (process.namespace === undefined || (namespaces?.includes(process.namespace) ?? true)) &&
      !isSpared(process),
  )
  const found = unit
    ? visible.filter(({ groups }) => groups.some(group => `${group}/`.startsWith(`${unit.controlGroup}/`)))
    : named
  const pids = new Set(named.map(({ pid }) => pid))
  return {
    tops: named
      .filter(({ parent }) => ![...lineage(all, parent)].some(pid => pids.has(pid)))
      .map(process => ({ ...process, unit: unitOf(process) })),
    processes: found.map(({ parent: _parent, groups: _groups, ...process }) => process),
    ourselves: lineage(all, self),
    isContainer: context.access.container?.(node) !== undefined,
  }
}

function safeToSignal(
  { names, unit }: Service,
  { processes, ourselves, isContainer }: Matches,
  node: string,
): SeenProcess[] {
  const service = `${sayService({ names })} on ${node}`
  if (!isContainer && processes.some(({ pid }) => pid === 1))
    throw new IsFirstProcess(`${service} is PID 1, which cannot be killed or paused from inside the node`)
  const fatal = processes.find(({ pid }) => ourselves.has(pid))
  if (fatal)
    throw new Error(
      `${service} carries Haywire's connection to the node (process ${fatal.pid}, ${fatal.name}), ` +
        `so the fault could not be healed`,
    )
  for (const name of unit ? [] : names) {
    const groups = Map.groupBy(
      processes.filter(process => isCalled(process, name)),
      ({ namespace }) => namespace,
    )
    if (groups.size > 1) {
      const listed = [...groups].map(
        ([namespace, group]) => `${group.map(({ pid }) => pid).join(', ')} in ${namespace}`,
      )
      throw new Error(
        `processes called ${name} run in ${groups.size} PID namespaces of ${node}, so some may belong to unrelated containers: ${listed.join('; ')}. Name the systemd unit or scope instead`,
      )
    }
  }
  return processes
}

/** Those of these processes that are still there, with their present state. */
export async function stillThere(
  processes: ProcessIdentity[],
  node: string,
  context: FaultContext,
): Promise<SeenProcess[]> {
  const listing = await asRoot(
    node,
    `grep -s '' ${processes.map(({ pid }) => `/proc/${pid}/stat`).join(' ')} /dev/null; ${unlessGrepFailed}`,
    context,
  )
  return parseListing(listing).filter(({ pid, startTime }) =>
    processes.some(process => process.pid === pid && process.startTime === startTime),
  )
}

interface ListedProcess extends SeenProcess {
  parent: number
  groups: string[]
}

function parseListing(text: string): ListedProcess[] {
  const processes = new Map<number, ListedProcess>()
  for (const [, pid, name = '', state = '', parent, rest = ''] of text.matchAll(
    /^\/proc\/(\d+)\/stat:\d+ \((.*)\) (\S) (\d+) (.*)$/gm,
  )) {
    // The start time is field 22, and `rest` begins with field 5.
    const startTime = rest.split(' ')[17]
    if (startTime !== undefined && state !== 'Z' && state !== 'X')
      processes.set(Number(pid), { pid: Number(pid), startTime, state, name, parent: Number(parent), groups: [] })
  }
  for (const [, pid, group = ''] of text.matchAll(/^\/proc\/(\d+)\/cgroup:\d+:[^:]*:(.*)$/gm))
    processes.get(Number(pid))?.groups.push(group)
  for (const [, pid, namespace] of text.matchAll(/ \/proc\/(\d+)\/ns\/pid -> (pid:\[\d+\])$/gm)) {
    const process = processes.get(Number(pid))
    if (process) process.namespace = namespace
  }
  return [...processes.values()]
}

/** With cgroup v1, some hierarchies end at the slice. */
function unitOf({ groups }: ListedProcess): string | undefined {
  return groups.flatMap(group => group.split('/')).findLast(part => /\.(?:service|scope)$/.test(part))
}

/** The process and all its ancestors. */
function lineage(all: ListedProcess[], pid: number): Set<number> {
  const found = new Set<number>()
  for (let current = pid; current > 0 && !found.has(current);) {
    found.add(current)
    current = all.find(process => process.pid === current)?.parent ?? 0
  }
  return found
}

/**
 * Shell commands that send the signal to each of these processes, unless it has ended or its PID was reused.
 *
 * A killed service must get no chance to clean up, such as releasing a VIP. So all are stopped before the first is
 * killed, and children are killed before their parents: when a parent dies, the kernel and systemd resume its children.
 */
export function signalAll(signal: 'KILL' | 'STOP' | 'CONT', processes: ProcessIdentity[]): string {
  const ordered = signal === 'KILL' ? processes.toSorted(youngestFirst) : processes
  return `same=
for entry in ${ordered.map(({ pid, startTime }) => `${pid}:${startTime}`).join(' ')}; do
  stat=$(cat /proc/\${entry%:*}/stat 2>/dev/null) || continue
  set -- \${stat##*) }
  if [ "\${20}" = "\${entry#*:}" ]; then same="$same \${entry%:*}"; fi
done
${signal === 'KILL' ? '[ -z "$same" ] || kill -STOP $same 2>/dev/null\n' : ''}[ -z "$same" ] || kill -${signal} $same 2>/dev/null || for pid in $same; do
  kill -${signal} $pid 2>/dev/null || [ ! -e /proc/$pid ] || exit 1
done`
}

function youngestFirst(a: ProcessIdentity, b: ProcessIdentity): number {
  return Number(b.startTime) - Number(a.startTime) || b.pid - a.pid
}

/** grep exits 2 if a process has ended meanwhile. A higher code means that grep is missing or was killed. */
const unlessGrepFailed = '[ $? -le 2 ] || exit 1'

/** A pattern for `grep -E` with the borders of `hasWords`: `node-1` is not in `node-10` or `node-1-backup`. */
function asWholeWords(text: string): string {
  const before = /^\w/.test(text) ? '(^|[^[:alnum:]_-])-*' : ''
  const after = /\w$/.test(text) ? '-*($|[^[:alnum:]_-])' : ''
  return before + text.replaceAll(/[$()*+.?[\\^{|]/g, String.raw`\$&`) + after
}
