// A sequence as the file of a scenario, as a person would write it: it can be run, read and changed.
import type { Target } from '../../harness/target/target.ts'
import { kindOf } from './kinds.ts'
import { lengths, nextPrimary, saySequence, scheduleOf, type Sequence } from './sequence.ts'

/** What the file calls the nodes, in the order of a sequence's roles. */
const nodes = ['primary', 'standby', 'otherStandby']
const leases = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth'] as const

/** `why`: comment lines that say where it comes from. */
export function scenarioFile(
  sequence: Sequence,
  { why, mayLose }: { why: string[] } & Pick<Target, 'mayLose'>,
): string {
  const used = sequence.map(({ does }) => kindOf(does))
  const faults = [...new Set(used.flatMap(kind => kind.imports ?? []))].sort()
  const needs = [...new Set(used.flatMap(kind => kind.needs))]
  const last = Math.max(...sequence.map(({ to }) => (to === nextPrimary ? 0 : to)))
  const helpers = new Set([...(last > 0 ? ['othersThan'] : []), 'scenario', ...used.flatMap(kind => kind.helper ?? [])])
  const head = [
    ...why.map(line => `// ${line}`),
    `import { ${[...helpers].sort().join(', ')} } from 'haywire'`,
    ...(faults.length > 0 ? [`import { ${faults.join(', ')} } from 'haywire/faults'`] : []),
  ]
  return `${head.join('\n')}

export default scenario(
  {
    title: ${JSON.stringify(titleOf(sequence))},
    needs: [${needs.map(need => `'${need}'`).join(', ')}],
    disruption: { failure: 'overlapping' },
  },
  async t => {
    const primary = await t.primary()
${last > 0 ? `    const [standby${last > 1 ? ', otherStandby = standby' : ''}] = othersThan(primary, t.cluster)\n` : ''}
    t.stage('fault')
${body(sequence, mayLose)
  .map(line => `    ${line}\n`)
  .join('')}
    t.stage('settle')
    await t.expectHealthy()
    await t.expectServed(t.cluster.nodes)
  },
)
`
}

function titleOf(sequence: Sequence): string {
  const text = saySequence(sequence)
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}: the cluster recovers, with no data loss`
}

/**
 * Each injection and each heal in the order of time; each waits on the lease that its time is counted from. A node
 * that is back may not have rejoined yet, so a cluster that may lose only one node must first be healthy again.
 */
function body(sequence: Sequence, mayLose: Target['mayLose']): string[] {
  const schedule = scheduleOf(sequence)
  const begins = schedule.map(({ move, begins }, index) => {
    const example = kindOf(move.does)
    const fault = example.code(nodes[move.to] ?? 'await t.primary()')
    const before = leases[index - 1]
    const waits =
      move.to === nextPrimary
        ? [...(mayLose === 'one node' ? [] : ['await t.expectHealthy()']), 'await t.expectServed(t.cluster.nodes)']
        : [`await ${before}.hold('${move.afterS}s', t.signal)`]
    return {
      at: begins,
      order: 1,
      lines: [
        ...(before ? waits : []),
        `await using ${leases[index]} = await t.cluster.${example.takesAll ? 'injectAll' : 'inject'}(${fault})`,
      ],
    }
  })
  const ends = schedule.map(({ move, ends }, index) => ({
    at: ends,
    order: 0,
    lines: [
      ...(kindOf(move.does).isOver ? [] : [`await ${leases[index]}.${holdFor(move.forS)}`]),
      `await ${leases[index]}.heal()`,
      ...(mayLose === 'one node' && index < sequence.length - 1 ? ['await t.expectHealthy()'] : []),
    ],
  }))
  return [...begins, ...ends].toSorted((a, b) => a.at - b.at || a.order - b.order).flatMap(({ lines }) => lines)
}

/** The longest fault is meant to be noticed, so the cluster has to end its outage. */
function holdFor(seconds: number): string {
  return `hold('${seconds}s', t.signal${seconds < Math.max(...lengths) ? '' : ", { until: 'failover' }"})`
}
