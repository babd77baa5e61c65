// Runs one of the user's commands repeatedly on the healthy cluster, to learn its cost and whether it can be trusted.
import type { Access } from '../../../access.ts'
import { describeEnd, oneLine, runOnNode, saidBy, type Ran } from '../on-nodes.ts'
import type { NodeCommand } from './commands.ts'
import { absentOnNode, sayAbsent } from './installed.ts'
import { mostTimeoutMs, type Cost } from './pace.ts'

export interface Measurement extends NodeCommand, Cost {
  runs: number
  /** why no verdict may rest on this command */
  problem?: string
}

/** One series has the most runs that fit into its time. */
const series = { leastRuns: 3, mostRuns: 20, withinMs: { sampled: 1500, other: 400 } }
/** An answer that has changed is watched for this many series in all. */
const mostSeries = 4
/** An election changes an answer once, and a lone bad sample twice. */
const flickerChanges = 3

export async function measureCommand(access: Access, asked: NodeCommand, signal: AbortSignal): Promise<Measurement> {
  const runs = await runSeries(access, asked, signal)
  // `2>/dev/null` also hides the shell's complaint.
  const absent = runs.map(absenceIn).find(Boolean) ?? (await absentOnNode(access, asked.node, asked.command, signal))
  const isOpen = (changes: number): boolean => absent === undefined && changes > 0 && changes < flickerChanges
  for (let done = 1; done < mostSeries && isOpen(changesIn(runs, asked)); done += 1)
    runs.push(...(await runSeries(access, asked, signal)))
  const mean = (key: keyof Cost): number => Math.round(runs.reduce((sum, run) => sum + run[key], 0) / runs.length)
  const problem = problemIn(runs, asked, absent)
  return { ...asked, runs: runs.length, cpuMs: mean('cpuMs'), tookMs: mean('tookMs'), ...(problem && { problem }) }
}

async function runSeries(
  access: Access,
  { node, command, probe }: NodeCommand,
  signal: AbortSignal,
): Promise<(Ran & Cost)[]> {
  const runs: (Ran & Cost)[] = []
  const until = performance.now() + series.withinMs[probe ? 'sampled' : 'other']
  while (runs.length < (performance.now() < until ? series.mostRuns : series.leastRuns)) {
    const run = await runOnNode(access, node, command, { signal, timeoutMs: mostTimeoutMs })
    runs.push(run)
    if (saidBy(run.code) === null || absenceIn(run) !== undefined) break
  }
  return runs
}

/** What dash, bash, BusyBox, and programs that start another one print. A pipeline hides their exit code. */
const notFound = new RegExp(
  String.raw`^(?:\S*sh|sudo|\S+(?=: (?:line )?\d+:)): .*: (?:command )?not found$|` +
    String.raw`^\S*(?:env|timeout|chroot|runuser): .*No such file or directory$`,
  'm',
)

function absenceIn(run: Ran): string | undefined {
  const line = notFound.exec(`${run.stderr}\n${run.stdout}`)?.[0]
  if (line !== undefined) return oneLine(line)
  return run.code === 126 || run.code === 127 ? describeEnd(run) : undefined
}

function problemIn(runs: Ran[], asked: NodeCommand, absent: string | undefined): string | undefined {
  const { key, node } = asked
  if (absent !== undefined) return sayAbsent(key, node, absent)
  if (changesIn(runs, asked) < flickerChanges) return undefined
  const kinds = [...Map.groupBy(answered(runs), run => answerOf(run, asked)).values()]
  const said = kinds.flatMap(([first, ...same]) => (first ? `${same.length + 1} ${describeEnd(first)}` : []))
  return (
    `\`${key}\` flickers on ${node} without any fault. Of ${runs.length} runs, ${said.slice(0, 3).join('; ')}. ` +
    'If the cluster is stable, change the command so that its answer is too'
  )
}

function changesIn(runs: Ran[], asked: NodeCommand): number {
  const answers = answered(runs).map(run => answerOf(run, asked))
  return answers.slice(1).filter((answer, index) => answer !== answers[index]).length
}

function answered(runs: Ran[]): Ran[] {
  return runs.filter(({ code }) => saidBy(code) !== null)
}

function answerOf({ code, stdout }: Ran, { answer }: NodeCommand): string {
  return `${code === 0} ${answer === 'output' ? stdout : ''}`
}
