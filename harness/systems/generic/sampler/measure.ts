// Runs one of the user's commands repeatedly on the healthy cluster, to learn its cost and whether it can be trusted.
import { quote, type Access, type Shell } from '../../../access.ts'
import { userShellOn } from '../../../own-commands.ts'
import { timedOut } from '../../../text/no-answer.ts'
import { withoutSecrets } from '../../../text/secrets-in-text.ts'
import { sayMs } from '../../../time/duration.ts'
import { mostCharacters } from '../../../sources/output.ts'
import { describeEnd, oneLine, runIn, saidBy, type Ran } from '../on-nodes.ts'
import type { GenericTarget } from '../target.ts'
import type { RepeatedCommand } from './commands.ts'
import { absentIn, sayAbsent } from './installed.ts'
import { mostTimeoutMs, type Cost } from './pace.ts'
import { runAsClient } from '../client-command.ts'

export interface Measurement extends RepeatedCommand, Cost {
  /** 0 if one timed out, because the cost is then unknown */
  runs: number
  /** every run exited 0 */
  succeeds: boolean
  /** why no verdict may rest on this command */
  problem?: string
}

const thisHost = 'this host'

/** One series has the most runs that fit into its time. */
const series = { leastRuns: 3, mostRuns: 20, withinMs: { sampled: 1500, other: 400 } }
/** A slower command is run only once, unless the sampler runs it, so that it does not delay the first fault. */
const slowMs = 2000
/** An answer that has changed is watched for this many series in all. */
const mostSeries = 4
/** An election changes an answer once, and a lone bad sample twice. */
const flickerChanges = 3

export async function measureCommand(
  access: Access<GenericTarget>,
  asked: RepeatedCommand,
  signal: AbortSignal,
): Promise<Measurement> {
  const shell = shellFor(access, asked)
  const { ask } = asked
  const nextSeries = (): Promise<(Ran & Cost)[]> =>
    ask ? askSeries(() => ask(access, signal)) : runSeries(shell, asked, signal)
  const runs = await nextSeries()
  // `2>/dev/null` also hides the shell's complaint.
  const absent = runs.map(absenceIn).find(Boolean) ?? (ask ? undefined : await absentIn(shell, asked.command, signal))
  const isOpen = (changes: number): boolean => absent === undefined && changes > 0 && changes < flickerChanges
  for (let done = 1; done < mostSeries && isOpen(changesIn(runs, asked)); done += 1) runs.push(...(await nextSeries()))
  const mean = (key: keyof Cost): number => Math.round(runs.reduce((sum, run) => sum + run[key], 0) / runs.length)
  const problem = problemIn(runs, asked, absent)
  return {
    ...asked,
    runs: runs.some(({ code }) => code === timedOut) ? 0 : runs.length,
    succeeds: runs.every(({ code }) => code === 0),
    cpuMs: mean('cpuMs'),
    tookMs: mean('tookMs'),
    ...(problem && { problem }),
  }
}

function shellFor(access: Access<GenericTarget>, { node, env = {}, inImage }: RepeatedCommand): Pick<Shell, 'run'> {
  const exports = Object.entries(env).map(([name, value]) => `export ${name}=${quote(value)}\n`)
  if (node !== undefined)
    return { run: (script, options) => userShellOn(access, node).run(exports.join('') + script, options) }
  const { onThisHost, nodes } = access.target
  const client = inImage ? access.target : { onThisHost, nodes }
  const here = { env, characters: mostCharacters }
  return {
    async run(script, { signal, timeoutMs: limitMs = mostTimeoutMs } = {}) {
      const started = performance.now()
      const { code, stdout, printed } = await runAsClient(client, script, {
        ...here,
        limitMs,
        ...(signal && { signal }),
      })
      return { code, stdout, stderr: printed.slice(stdout.trim().length), tookMs: performance.now() - started }
    },
  }
}

async function runSeries(
  shell: Pick<Shell, 'run'>,
  { node = thisHost, command, probe, limitMs }: RepeatedCommand,
  signal: AbortSignal,
): Promise<(Ran & Cost)[]> {
  const runs: (Ran & Cost)[] = []
  const until = performance.now() + series.withinMs[probe ? 'sampled' : 'other']
  const options = {
    signal,
    timeoutMs: limitMs ? 3 * limitMs : mostTimeoutMs,
    ...(!probe && { keptBytes: mostCharacters }),
  }
  while (runs.length < (performance.now() < until ? series.mostRuns : series.leastRuns)) {
    const run = await runIn(shell, node, command, options)
    runs.push(run)
    if (saidBy(run.code) === null || absenceIn(run) !== undefined) break
    if (!probe && run.tookMs > slowMs && !isLate(run, limitMs)) break
  }
  return runs
}

/** The CPU time of such a source is unknown. */
async function askSeries(ask: () => Promise<Ran>): Promise<(Ran & Cost)[]> {
  const runs: (Ran & Cost)[] = []
  while (runs.length < series.leastRuns && runs.every(({ code }) => saidBy(code) !== null)) {
    const started = performance.now()
    runs.push({ ...(await ask()), cpuMs: 0, tookMs: performance.now() - started })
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

function isLate({ code, tookMs }: Ran & Cost, limitMs = Infinity): boolean {
  return code === 0 && tookMs > limitMs
}

function problemIn(runs: (Ran & Cost)[], asked: RepeatedCommand, absent: string | undefined): string | undefined {
  const { key, node = thisHost, limitMs } = asked
  if (absent !== undefined) return asked.ask ? `\`${key}\` on ${node}: ${absent}` : sayAbsent(key, node, absent)
  const served = runs.find(({ code }) => code === 0)
  const ambiguity = runs.find(({ isAmbiguous }) => isAmbiguous)?.problem ?? (served && asked.ambiguityIn?.(served))
  if (ambiguity) return withoutSecrets(`\`${key}\` on ${node} ${ambiguity}`)
  if (limitMs && runs.every(run => isLate(run, limitMs)))
    return (
      `\`${key}\` takes ${sayMs(Math.min(...runs.map(({ tookMs }) => tookMs)))} or more without any fault, ` +
      `but an answer after ${sayMs(limitMs)} counts as an outage. Use a quicker command`
    )
  if (changesIn(runs, asked) < flickerChanges) return undefined
  const kinds = [...Map.groupBy(answered(runs), run => answerOf(run, asked)).values()]
  const shown = (text: string): string => withoutSecrets(asked.shown?.(text) ?? text)
  // The lines that every run printed would hide the difference.
  const printed = answered(runs).map(({ stdout }) => new Set(shown(stdout).split('\n')))
  const unlikeOthers = (text: string): string =>
    text
      .split('\n')
      .filter(line => printed.some(lines => !lines.has(line)))
      .join('\n') || text
  const say = ({ stdout, stderr, ...ended }: Ran): string =>
    describeEnd({ ...ended, stdout: unlikeOthers(shown(stdout)), stderr: shown(stderr) })
  const said = kinds.flatMap(([first, ...same]) => (first ? `${same.length + 1} ${say(first)}` : []))
  return (
    `\`${key}\` flickers on ${node} without any fault. Of ${runs.length} runs, ${said.slice(0, 3).join('; ')}. ` +
    'If the cluster is stable, change the command so that its answer is too'
  )
}

function changesIn(runs: Ran[], asked: RepeatedCommand): number {
  const answers = answered(runs).map(run => answerOf(run, asked))
  return answers.slice(1).filter((answer, index) => answer !== answers[index]).length
}

function answered(runs: Ran[]): Ran[] {
  return runs.filter(({ code }) => saidBy(code) !== null)
}

function answerOf(ran: Ran, { answerIn }: RepeatedCommand): string {
  return answerIn?.(ran) ?? String(ran.code === 0)
}
