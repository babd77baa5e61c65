// Memory pressure: a process takes most of a node's memory. It is the first that the OOM killer ends.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { faultStep, takes } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { python, requirePython } from '../../python.ts'
import { type PollResult, eventually } from '../../time/eventually.ts'
import { beginNeighbour, neighbour, ofNeighbour, plannedNeighbour } from '../neighbour.ts'
import { asRoot, proofOf, type NodeAccess } from '../on-node.ts'
import { findProcessScript } from '../own-program.ts'
import { storedId } from '../../history/stored-ids.ts'
import { rootRuns } from '../planned.ts'

/** In ms. Every page has to be written once; on an overloaded host, 150 MiB took 24 s. */
const startsMs = 60_000
const eachGiBMs = 2000
/** With less free memory the node itself would fail, including SSH and the undo timer. */
const leastPercent = 5
const leastMiB = 48
/** What the node itself uses changes all the time. */
const slack = 1.25
const program = readFileSync(join(import.meta.dirname, 'less-memory.py'), 'utf8')
/** A shell command that prints the available and the total memory. */
const script = `${python} - <<'EOF'\n${program}EOF`
/** A shell command that fails if the node shares its host's memory. */
export const ownsMemory = `(${script}\n) 2>/dev/null | grep -q ' own$'`

interface MemoryLimit {
  /** the share of memory that stays free */
  percent: number
  /** found on the node before */
  totalMiB?: number
}

/** Creates memory pressure: `limitMemory(node, 10)` leaves 10 % of the node's memory free, but at least 48 MiB. */
export function limitMemory(node: NodeLike, percent: number): Fault<MemoryLimit> {
  const name = nameOf(node)
  return {
    kind: storedId('fault', 'limit-memory'),
    node: name,
    parameters: { percent },
    title: message(
      'fault.neighbour-leaves-of-its-memory',
      'leave {node} only {share} % of its memory (at least 48 MiB)',
      {
        node: name,
        share: percent,
      },
    ),
  }
}

export const limitMemoryKind: FaultKind<MemoryLimit> = {
  ...neighbour,
  name: storedId('fault', 'limit-memory'),
  what: "Memory pressure: a process takes most of the node's memory.",
  details:
    'The process writes to all the memory that it takes, and releases some if less than half of the remainder is ' +
    'free. The OOM killer ends it first, and another then replaces it. The fault is refused in a container ' +
    "without a memory limit, where it would take the host's memory.",
  needs: ['root-shell', 'python', 'own-memory'],
  step: faultStep({
    parameters: { percent: takes.percent },
    make: (node, { percent }) => limitMemory(node, percent),
  }),
  hazards: () => [whyNotTakeMemory],
  examples: [
    {
      name: 'less-memory',
      says: 'has 10% of its memory',
      code: node => `limitMemory(${node}, 10)`,
      imports: 'limitMemory',
      since: 1,
      order: 12,
      genericOnly: true,
    },
  ],

  async prepare({ percent }, node, context) {
    await asRoot(node, requirePython, context)
    const unsafe = await whyNotTakeMemory(node, context)
    if (unsafe !== undefined) throw new Error(unsafe)
    const { leftMiB, totalMiB, isOwn } = await memoryOf(node, context)
    if (!isOwn)
      throw new Error(`${node} is a container without a memory limit, so this fault would take the memory of its host`)
    if (!(percent >= leastPercent)) throw new Error(`${node} needs ${leastPercent} % of its memory, not ${percent} %`)
    const limit = { percent: Math.max(percent, Math.ceil((100 * leastMiB) / totalMiB)), totalMiB }
    if (leftMiB <= toLeaveMiB(limit))
      throw new Error(`${node} has only ${leftMiB} of ${totalMiB} MiB free before the fault`)
    return limit
  },

  async inject({ percent }, node, context) {
    await beginNeighbour(program, [percent], node, context)
    const container = context.access.container?.(node)
    if (!container) return
    const observe = async (): Promise<PollResult<number>> => {
      const pid = Number(await asRoot(node, findProcessScript(context.lease), context))
      return { value: pid, satisfied: pid > 0, observed: 'it has not started' }
    }
    const started = await eventually('the load process runs', observe, {
      within: `${startsMs}ms`,
      signal: context.signal,
    })
    await container.adoptMemoryOf(started.value)
  },

  prove({ percent, totalMiB = 0 }, node, context) {
    const mostMiB = toLeaveMiB({ percent, totalMiB }) * slack
    return proofOf(
      eventually(
        `at most ${percent} % of the memory of ${node} is free`,
        async () => {
          const { leftMiB } = await memoryOf(node, context)
          const [, heldKiB] = /^VmRSS:\s*(\d+) kB$/m.exec(await ofNeighbour('status', node, context)) ?? []
          const heldMiB = Math.floor(Number(heldKiB ?? 0) / 1024)
          return {
            value: leftMiB,
            satisfied: heldMiB > 0 && leftMiB <= mostMiB,
            observed: `${leftMiB} of ${totalMiB} MiB are free on ${node}, and the load process holds ${heldMiB} MiB`,
          }
        },
        { within: `${startsMs + Math.ceil(totalMiB / 1024) * eachGiBMs}ms`, every: '200ms', signal: context.signal },
      ),
    )
  },

  plan: ({ percent }, node) => ({
    ...plannedNeighbour(node, `takes memory until ${percent} % is free (less-memory.py)`),
    proof: [rootRuns(node, 'read the free memory, and the size of that program')],
  }),
}

/**
 * Why memory pressure would harm the node; undefined if it would not. With strict overcommit the commit limit runs out
 * before the memory does. The kernel then refuses the allocations of every process, instead of killing ours first.
 */
export async function whyNotTakeMemory(node: string, context: NodeAccess): Promise<string | undefined> {
  const mode = await asRoot(node, 'cat /proc/sys/vm/overcommit_memory', context)
  return mode.trim() === '2'
    ? `${node} has vm.overcommit_memory=2, so memory pressure would make the allocations of its services fail`
    : undefined
}

function toLeaveMiB({ percent, totalMiB }: { percent: number; totalMiB: number }): number {
  return Math.floor((totalMiB * percent) / 100)
}

async function memoryOf(
  node: string,
  context: FaultContext,
): Promise<{ leftMiB: number; totalMiB: number; isOwn: boolean }> {
  const said = await asRoot(node, script, context)
  const [, left, total, whose] = /^(\d+) (\d+) (own|shared)$/m.exec(said) ?? []
  if (whose === undefined) throw new Error(`${node} did not report its memory size: ${said.trim()}`)
  return { leftMiB: Number(left), totalMiB: Number(total), isOwn: whose === 'own' }
}
