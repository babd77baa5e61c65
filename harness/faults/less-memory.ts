// A neighbour takes a node's memory until little is left. Before anybody else is ended for it, it gives way.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { nameOf, type NodeLike } from '../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../fault.ts'
import { message } from '../message.ts'
import { python, requirePython } from '../python.ts'
import { eventually } from '../time/eventually.ts'
import { beginNeighbour, neighbour, ofNeighbour } from './neighbour.ts'
import { asRoot, proofOf, type NodeAccess } from './on-node.ts'

/** All of the memory has to be written to once. On an overloaded host 150 MiB took 24 s; in ms. */
const startsMs = 60_000
const eachGiBMs = 2000
/** With less the node itself would fail, and with it our way in, and what undoes the fault. */
const leastPercent = 5
const leastMiB = 48
/** What the node itself uses changes all the time. */
const slack = 1.25
const program = readFileSync(join(import.meta.dirname, 'less-memory.py'), 'utf8')
/** A shell command that says how much of it is left, and how much there is. */
const script = `${python} - <<'EOF'\n${program}EOF`
/** A shell command that fails where a node's memory is that of its host. */
export const ownsMemory = `(${script}\n) 2>/dev/null | grep -q ' own$'`

interface MemoryLimit {
  /** of its memory that is left */
  percent: number
  /** found on the node before */
  totalMiB?: number
}

/** `limitMemory(node, 10)`: a tenth of its memory is left. */
export function limitMemory(node: NodeLike, percent: number): Fault<MemoryLimit> {
  const name = nameOf(node)
  return {
    kind: 'less-memory',
    node: name,
    parameters: { percent },
    title: message('fault.neighbour-leaves-of-its-memory', 'a neighbour leaves {node} {share} % of its memory', {
      node: name,
      share: percent,
    }),
  }
}

export const lessMemoryKind: FaultKind<MemoryLimit> = {
  ...neighbour,
  name: 'less-memory',
  what: 'A neighbour on the node takes its memory, until little is left.',
  details:
    'A process holds it and has written to all of it. It gives back what others need beyond half of what was left, and the kernel would end it first; another one then takes its place. A container without a limit has the memory of its host, which is never taken.',
  needs: ['root-shell', 'python', 'own-memory'],

  async prepare({ percent }, node, context) {
    await asRoot(node, requirePython, context)
    const unsafe = await whyNotTakeMemory(node, context)
    if (unsafe !== undefined) throw new Error(unsafe)
    const { leftMiB, totalMiB, isOwn } = await memoryOf(node, context)
    const toLeave = toLeaveMiB({ percent, totalMiB })
    if (!isOwn) throw new Error(`${node} is a container without a limit: its memory is that of its host`)
    if (!(percent >= leastPercent && toLeave >= leastMiB))
      throw new Error(
        `${node} needs ${leastPercent} % of its memory, and ${leastMiB} MiB; ${percent} % are ${toLeave} MiB`,
      )
    if (leftMiB <= toLeave)
      throw new Error(`${node} has only ${leftMiB} of ${totalMiB} MiB left already, and not by us`)
    return { percent, totalMiB }
  },

  inject: ({ percent }, node, context) => beginNeighbour(program, [percent], node, context),

  prove({ percent, totalMiB = 0 }, node, context) {
    const mostMiB = toLeaveMiB({ percent, totalMiB }) * slack
    return proofOf(
      eventually(
        `a neighbour of ours leaves ${node} no more than ${percent} % of its memory`,
        async () => {
          const { leftMiB } = await memoryOf(node, context)
          const [, heldKiB] = /^VmRSS:\s*(\d+) kB$/m.exec(await ofNeighbour('status', node, context)) ?? []
          const heldMiB = Math.floor(Number(heldKiB ?? 0) / 1024)
          return {
            value: leftMiB,
            satisfied: heldMiB > 0 && leftMiB <= mostMiB,
            observed: `${leftMiB} of ${totalMiB} MiB are left on ${node}, and our neighbour holds ${heldMiB} MiB`,
          }
        },
        { within: `${startsMs + Math.ceil(totalMiB / 1024) * eachGiBMs}ms`, every: '200ms', signal: context.signal },
      ),
    )
  },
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
  if (whose === undefined) throw new Error(`${node} does not say how much memory it has: ${said.trim()}`)
  return { leftMiB: Number(left), totalMiB: Number(total), isOwn: whose === 'own' }
}
