// The building blocks of the npm scripts: setting up the machine and running scenarios.
import type { ProcessOutput } from 'zx/core'
import { runArguments } from './run-arguments.ts'
import { shown } from './stages.ts'

/** The command line that starts `haywire`. */
export const haywire = ['node', 'app/cli/main.ts']

/**
 * Installs missing prerequisites, starts the container engine and builds the named twins (default: all). Other twins
 * are built on first use. Resolves with 0, or the exit code of the failure.
 */
export async function setUp(...wanted: string[]): Promise<number> {
  return (await fixMachine(...wanted)) || buildImages(...wanted)
}

export async function fixMachine(...twins: string[]): Promise<number> {
  const targets = twins.flatMap(name => ['--target', name])
  return codeOf(await shown('machine (haywire doctor --fix)')`${haywire} doctor --fix ${targets}`)
}

const setUpCodes = new Map<string, number>()

/** Resolves with whether the twin is set up. Only the first call for each twin does the work. */
export async function setUpOnce(twin: string): Promise<boolean> {
  if (!setUpCodes.has(twin)) setUpCodes.set(twin, await setUp(twin))
  return setUpCodes.get(twin) === 0
}

export async function buildImages(...twins: string[]): Promise<number> {
  return codeOf(await shown(`engine and images: ${twins.join(', ')}`)`${haywire} engine start ${twins}`)
}

/** Runs `haywire run` with the arguments given after the script's name. */
export function run(stage: string, asked: string[], options?: Parameters<typeof shown>[1]): Promise<ProcessOutput> {
  const typed = process.argv.slice(2)
  return shown(stage, options)`${haywire} run ${runArguments(asked, typed)}`
}

export function codeOf({ exitCode }: ProcessOutput): number {
  return exitCode ?? 1
}
