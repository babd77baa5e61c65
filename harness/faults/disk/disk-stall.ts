// Stalls the disk of a data directory, as a hung storage controller would: every write waits until the heal.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import { directoryOf, disksOf } from './data-disks.ts'
import { beginNeighbour, neighbour, plannedNeighbour } from '../neighbour.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from '../on-node.ts'
import { findProcessScript, proveProgramEnded } from '../own-program.ts'
import { rootRuns } from '../planned.ts'

/** An overloaded node takes seconds to start Python, and the engine to start or end a container. */
const within = '20s'
/** A write that changes only a time stamp, and needs no I/O, counts as stalled after this long. */
const stalledAfterMs = 500
const program = readFileSync(join(import.meta.dirname, 'disk-stall.py'), 'utf8')

interface DiskStall {
  /** as the scenario gave it; one of the target's `dataDirectories` once the fault is prepared */
  directory: string
}

/** Blocks all writes to one of the target's `dataDirectories` on a node, by default the first. Reads still work. */
export function diskStall(node: NodeLike, directory = ''): Fault<DiskStall> {
  const name = nameOf(node)
  return {
    kind: 'disk-stall',
    node: name,
    parameters: { directory },
    title: message('fault.disk-stall', 'stall the data disk of {node}', { node: name }),
  }
}

export const diskStallKind: FaultKind<DiskStall> = {
  ...neighbour,
  name: 'disk-stall',
  mechanism: 'disk-stall',
  what: 'Stalls the disk of a data directory: writes hang, and reads still work.',
  details:
    'Freezes a file system that Haywire has made, which first syncs it. A process that writes waits without an ' +
    'error until the heal. The stall also ends if the node dies.',
  needs: ['root-shell', 'data-disks'],
  step: faultStep({
    parameters: { directory: optional(takes.text) },
    make: (node, { directory }) => diskStall(node, directory),
  }),

  async prepare(parameters, node, { access }) {
    const directory = directoryOf(parameters.directory, access)
    await disksOf(node, access).countFiles(directory)
    return { directory }
  },

  async inject({ directory }, node, context) {
    await beginNeighbour(program, [directory], node, context)
    const listLocks = `grep -s ^lock: /proc/$(${findProcessScript(context.lease)})/fdinfo/* || :`
    const observe = async () => {
      const locks = await asRoot(node, listLocks, context)
      return { value: locks, satisfied: locks !== '', observed: 'it has no lock' }
    }
    await eventually(`Haywire's process has locked ${directory}`, observe, { within, signal: context.signal })
    await disksOf(node, context.access).freeze(directory)
  },

  prove: ({ directory }, node, context) => proveStalled(directory, node, context),

  async inForce({ directory }, node, context) {
    const proof = await unlessOff(node, context, () => proveStalled(directory, node, context))
    return proof === 'off' ? goneWithPower : proof
  },

  async proveHealed({ directory }, node, context) {
    const ended = await proveProgramEnded(node, `nothing keeps ${directory} of ${node} frozen`, context)
    if (!ended.proven || ended === goneWithPower) return ended
    const observe = async () => {
      const { stalls, observed } = await tryWrite(directory, node, context)
      return { value: stalls, satisfied: !stalls, observed }
    }
    return proofOf(eventually(`${directory} of ${node} takes writes`, observe, { within, signal: context.signal }))
  },

  plan: ({ directory }, node) => ({
    ...plannedNeighbour(node, `keeps the disk of ${directory || 'the data'} frozen while it runs (disk-stall.py)`),
    proof: [rootRuns(node, `touch -c DIRECTORY still waits after ${stalledAfterMs} ms`)],
  }),
}

async function proveStalled(directory: string, node: string, context: FaultContext): Promise<Proof> {
  const { stalls, observed } = await tryWrite(directory, node, context)
  return stalls ? { proven: true, evidence: observed } : { proven: false, why: observed }
}

/** The write runs in the background, because nothing can end it while it waits. */
async function tryWrite(
  directory: string,
  node: string,
  context: FaultContext,
): Promise<{ stalls: boolean; observed: string }> {
  const script = `touch -c ${directory} </dev/null >/dev/null 2>&1 &
waited=0
while [ $waited -lt ${stalledAfterMs} ]; do
  sleep 0.05
  case $(cut -d ' ' -f 3 /proc/$!/stat 2>/dev/null) in D) waited=$((waited + 50)) ;; Z | '') wait $!; exit ;; esac
done
echo stalls`
  const stalls = (await asRoot(node, script, context)).trim() === 'stalls'
  const end = stalls ? `still waits after ${stalledAfterMs} ms` : 'was done'
  return { stalls, observed: `a write to ${directory} of ${node} ${end}` }
}
