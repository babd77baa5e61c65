// Tells the instance under test from other instances of the same program on a node, by their units and their ports.
import { hostAndPortOf } from '../../endpoints/addresses.ts'
import type { ProcessIdentity } from '../../host/process-identity.ts'
import type { NodeEnv } from '../../own-commands.ts'
import type { Target } from '../../target/target.ts'
import { asRoot, type NodeAccess } from '../on-node.ts'

/** A process of the program whose ancestors are not. It stands for its descendants too. */
export interface TopProcess extends ProcessIdentity {
  /** its systemd service or scope */
  unit?: string | undefined
}

interface Listener extends TopProcess {
  /** its listening TCP sockets, as in /proc/net/tcp: `0100007F:1538` */
  sockets: string[]
}

/** Only the target of a generic cluster has these keys. */
type GenericKeys = { doors?: Record<string, { url?: string }>; onNodes?: { env?: NodeEnv } }

export interface InstanceAccess extends NodeAccess {
  access: NodeAccess['access'] & { target?: Target }
}

/** The processes that belong to other instances. Throws if it is not clear which one is under test. */
export async function otherInstances(
  name: string,
  processes: TopProcess[],
  node: string,
  context: InstanceAccess,
): Promise<TopProcess[]> {
  if (processes.length < 2) return []
  const all = await withSockets(processes, node, context)
  if (isOneInstance(all)) return []
  const tested = all.filter(process => hasPortOfTarget(process, context))
  if (tested.length === 0 || !isOneInstance(tested)) throw ambiguous(name, all, node)
  return all.filter(process => !tested.includes(process))
}

/** Throws if the unit has the program's name but another instance serves, as `redis-server@b` beside `redis-server`. */
export async function requireTestedUnit(
  unit: string,
  processes: TopProcess[],
  node: string,
  context: InstanceAccess,
): Promise<void> {
  if (processes.every(process => process.unit === unit)) return
  const all = await withSockets(processes, node, context)
  if (all.some(process => process.unit !== unit && hasPortOfTarget(process, context)))
    throw ambiguous(unit.replace(/\.service$/, ''), all, node)
}

/** The workers of a supervisor have one unit, and share their sockets if they have any. */
function isOneInstance(processes: Listener[]): boolean {
  const sockets = new Set(processes.flatMap(({ sockets }) => sockets.join() || []))
  return new Set(processes.map(({ unit }) => unit)).size === 1 && sockets.size <= 1
}

/** A target names ports in its endpoints, and in variables such as `PGPORT`. */
function hasPortOfTarget(process: Listener, { access }: InstanceAccess): boolean {
  const { doors: endpoints = {}, onNodes } = (access.target ?? {}) as GenericKeys
  const named = [
    ...Object.values(endpoints).flatMap(({ url = '' }) => (URL.canParse(url) ? hostAndPortOf(new URL(url)).port : [])),
    ...Object.entries(onNodes?.env ?? {}).flatMap(([name, value]) => (name.includes('PORT') ? Number(value) : [])),
  ]
  return portsOf(process).some(port => named.includes(port))
}

function portsOf({ sockets }: Listener): number[] {
  return [...new Set(sockets.map(socket => Number.parseInt(socket.slice(-4), 16)))]
}

function ambiguous(name: string, processes: Listener[], node: string): Error {
  const described = processes.map(process => {
    const ports = portsOf(process).join(', ')
    return `PID ${process.pid}${process.unit ? ` in ${process.unit}` : ''}${ports && ` on port ${ports}`}`
  })
  return new Error(
    `${node} runs several instances of ${name}, and it is not clear which is under test: ${described.join('; ')}. ` +
      'Give the full name of its systemd unit instead, or an endpoint with a port that only it has',
  )
}

async function withSockets(processes: TopProcess[], node: string, context: NodeAccess): Promise<Listener[]> {
  const listing = await asRoot(
    node,
    `grep -hs ' 0A ' /proc/net/tcp /proc/net/tcp6
for pid in ${processes.map(({ pid }) => pid).join(' ')}; do
  ls -l /proc/$pid/fd 2>/dev/null | sed -n "s/.*socket:/$pid /p"
done`,
    context,
  )
  // The state 0A is LISTEN, and the tenth field is the socket's inode.
  const listening = [...listing.matchAll(/^ *\d+: (\S+) \S+ 0A(?: +\S+){5} +(\d+)/gm)]
  const open = new Set(listing.split(/\r?\n/))
  return processes.map(process => ({
    ...process,
    sockets: listening
      .flatMap(([, socket = '', inode]) => (open.has(`${process.pid} [${inode}]`) ? socket : []))
      .sort(),
  }))
}
