// A sequence as the file of a scenario, as a person would write it: it can be run, read and changed.
import type { Target } from '../../harness/target.ts'
import { kindOf } from './kinds.ts'
import { nextHolder, roles, say, scheduleOf, type Sequence } from './sequence.ts'

const leases = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth'] as const

/** `name`: that of the file, without its ending; `why`: lines that say where it comes from. */
export function scenarioFile(
  name: string,
  sequence: Sequence,
  { why, mayLose }: { why: string[] } & Pick<Target, 'mayLose'>,
): string {
  const used = sequence.map(({ does }) => kindOf(does))
  const imports = new Set(used.flatMap(kind => kind.imports ?? []))
  const needs = [...new Set(used.flatMap(kind => kind.needs))]
  const last = Math.max(...sequence.map(({ to }) => (to === nextHolder ? 0 : to)))
  if (last > 0) imports.add("import { othersThan } from 'haywire/systems/any-cluster'")
  return `${[...why.map(line => `// ${line}`), ...[...imports].sort()].map(line => `${line}\n`).join('')}
export default {
  id: 'any/${name}',
  title: ${JSON.stringify(titleOf(sequence))},
  befalls: 'one fault after another',
  needs: [${needs.map(need => `'${need}'`).join(', ')}],
  async body(any) {
    const { cluster, story } = any
    const holder = await any.holder()
${last > 0 ? `    const [another${last > 1 ? ', yetAnother = another' : ''}] = othersThan(holder, cluster)\n` : ''}
    story.stage('fault')
${body(sequence, mayLose)
  .map(line => `    ${line}\n`)
  .join('')}
    story.stage('settle')
    await any.expectWhole()
    await any.expectServed(cluster.nodes)
  },
}
`
}

function titleOf(sequence: Sequence): string {
  const text = say(sequence)
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}: afterwards the cluster is whole, and nothing is lost`
}

/**
 * Every beginning and every end, in the order of time; each waits for the lease that its time is counted from. A node that
 * is back may still be missing in its cluster: one that may lose a single node is whole before the next one suffers.
 */
function body(sequence: Sequence, mayLose: Target['mayLose']): string[] {
  const schedule = scheduleOf(sequence)
  const begins = schedule.map(({ move, begins }, index) => {
    const before = leases[index - 1]
    const waits =
      move.to === nextHolder
        ? [...(mayLose === 'one node' ? [] : ['await any.expectWhole()']), 'await any.expectServed(cluster.nodes)']
        : [`await ${before}.hold('${move.afterS}s', story.signal)`]
    return {
      at: begins,
      order: 1,
      lines: [
        ...(before ? waits : []),
        `await using ${leases[index]} = await ${kindOf(move.does).injects(roles[move.to] ?? 'await any.holder()')}`,
      ],
    }
  })
  const ends = schedule.map(({ move, ends }, index) => ({
    at: ends,
    order: 0,
    lines: [
      ...(kindOf(move.does).isOver ? [] : [`await ${leases[index]}.hold('${move.forS}s', story.signal)`]),
      `await ${leases[index]}.heal()`,
      ...(mayLose === 'one node' && index < sequence.length - 1 ? ['await any.expectWhole()'] : []),
    ],
  }))
  return [...begins, ...ends].toSorted((a, b) => a.at - b.at || a.order - b.order).flatMap(({ lines }) => lines)
}
