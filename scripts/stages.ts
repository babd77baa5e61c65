// Runs the stages of an npm script, and prints each one's name, progress and duration.
import { delimiter, dirname, resolve } from 'node:path'
import { $, type Options, type ProcessOutput, type ProcessPromise, type Shell } from 'zx/core'
import { handSignalsOn, tied } from '../bootstrap/child.mjs'
import { summary, type Counts } from './summary.ts'
import { stopSignals } from '../harness/host/stop-signals.ts'

/** When progress is first printed, and how often after that. On a terminal the line is updated every second. */
const firstSignMs = 1_000
const everyMs = 10_000

/** No stage begins after Ctrl-C. */
class Interrupted extends Error {}

/** A zx command: a string in `${…}` is one argument, and an array is several. */
type Command = (pieces: TemplateStringsArray, ...words: (string | string[])[]) => Promise<ProcessOutput>

// The bootstrap process installed the packages, which counts as the first stage.
const installMs = Number(process.env.HAYWIRE_NPM_CI_MS ?? 0)
const done: { name: string; ms: number; ended: string }[] =
  installMs > 0 ? [{ name: 'npm ci', ms: installMs, ended: '' }] : []
let underWay = 0

const interrupts = new AbortController()
for (const signal of stopSignals) process.on(signal, () => interrupts.abort(new Interrupted('interrupted')))

/** Aborted by Ctrl-C, for work that a script does in its own process. */
export const interrupted: AbortSignal = interrupts.signal

const run = (stdio: Options['stdio'] = 'pipe'): Shell =>
  $({
    // Programs from npm packages are found by name, and run under this Node.
    env: {
      ...process.env,
      PATH: [dirname(process.execPath), resolve('node_modules/.bin'), process.env.PATH].join(delimiter),
    },
    // `exec` replaces the shell, so that signals reach the program.
    prefix: ['exec', ...tied, ''].join(' '),
    detached: true,
    nothrow: true,
    quiet: true,
    stdio,
  })

export interface Ending {
  code: number
  /** printed as the line that CI reads */
  counts?: Counts
  /** the stages that did not run, each with its reason */
  skipped?: string[]
  /** what the user can do now */
  next?: string
}

/** Runs a script of package.json. At the end it prints the stages' durations, and how the script ended. */
export async function script(work: () => Promise<Ending>): Promise<void> {
  const { code, counts, skipped, next } = await work().catch((error: unknown): Ending => {
    if (!(error instanceof Interrupted)) throw error
    say(`\n${error.message}`)
    return { code: 130 }
  })
  say(`\n${times()}`)
  if (skipped?.length) say([`\nStages that could not run here (${skipped.length}):`, ...skipped].join('\n  '))
  if (counts) {
    say('')
    process.stdout.write(`${summary(counts)}\n`)
  }
  if (next !== undefined) say(`\n${next}`)
  process.exitCode = code
}

interface ShownOptions {
  /** with `pipe`, stdout goes to the caller instead */
  stdout?: 'inherit' | 'pipe'
  /** Ctrl-C also goes to the command's children, because `unshare` and waiting shells do not pass it on. */
  group?: boolean
}

/** A stage whose output is shown. */
export function shown(name: string, { stdout = 'inherit', group = false }: ShownOptions = {}): Command {
  return (...command) => stage(name, () => run(['inherit', stdout, 'inherit'])(...command), { group })
}

/** A stage whose output is shown only when it fails. */
export function quiet(name: string): Command {
  return async (...command) => {
    const ended = await stage(name, () => run()(...command), { meanwhile: signsOfLife })
    if (!ended.ok) say(ended.stdall.trimEnd())
    return ended
  }
}

/** A quiet stage that throws if it fails. */
export function required(name: string): Command {
  return async (...command) => {
    const ended = await quiet(name)(...command)
    interrupted.throwIfAborted()
    if (!ended.ok) throw new Error(`the stage "${name}" failed`)
    return ended
  }
}

async function stage(
  name: string,
  begin: () => ProcessPromise,
  { meanwhile, group }: { meanwhile?: (name: string) => () => void; group?: boolean },
): Promise<ProcessOutput> {
  if (interrupted.aborted) throw new Interrupted(`interrupted before: ${name}`)
  say(`\n▸ ${name}`)
  const started = performance.now()
  underWay++
  const command = begin()
  if (command.child) handSignalsOn(command.child, { group })
  const stop = meanwhile?.(name)
  const ended = await command
  stop?.()
  underWay--
  const how = ended.ok ? '' : `(${ended.signal ?? `exit ${ended.exitCode}`})`
  done.push({ name, ms: performance.now() - started, ended: how })
  say(`  ${name}: ${sayTime(performance.now() - started)} ${how}`.trimEnd())
  return ended
}

/** Prints progress until the returned function is called. */
function signsOfLife(name: string): () => void {
  const started = performance.now()
  const terminal = process.stderr.isTTY
  const sign = (): void => {
    // A parallel stage already shows progress, and would write to the same line.
    if (underWay > 1) return
    const text = `  ${name} … ${Math.round((performance.now() - started) / 1000)} s`
    process.stderr.write(terminal ? `\r${text}` : `${text}\n`)
  }
  let repeated: NodeJS.Timeout | undefined
  const first = setTimeout(() => {
    sign()
    repeated = setInterval(sign, terminal ? firstSignMs : everyMs)
  }, firstSignMs)
  return () => {
    clearTimeout(first)
    clearInterval(repeated)
    if (terminal) process.stderr.write('\r\u001b[K')
  }
}

/** Formats the duration of each stage, and the total. */
function times(): string {
  const lines = [...done, { name: 'total', ms: installMs + performance.now(), ended: '' }]
  const width = Math.max(...lines.map(({ name }) => name.length))
  return lines
    .map(({ name, ms, ended }) => `  ${name.padEnd(width)}  ${sayTime(ms).padStart(10)}  ${ended}`.trimEnd())
    .join('\n')
}

function sayTime(ms: number): string {
  const seconds = ms / 1000
  return seconds < 60
    ? `${seconds.toFixed(1)} s`
    : `${Math.floor(seconds / 60)} min ${String(Math.floor(seconds % 60)).padStart(2, '0')} s`
}

// Results go to stdout, and progress goes to stderr.
export function say(text: string): void {
  process.stderr.write(`${text}\n`)
}
