// The building blocks of the npm scripts: setting up the machine, checking the code and running scenarios.
import { globSync, mkdtempSync, rmSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ProcessOutput } from 'zx/core'
import { findTwin } from '../app/targets/twins.ts'
import { findEngine } from '../harness/engine/open.ts'
import { runArguments } from './run-arguments.ts'
import { quiet, say, shown } from './stages.ts'
import { countUnitTests, skipReasons, type Counts } from './summary.ts'
import { installedVariable } from './test-programs.ts'

/** The command line that starts `haywire`. */
export const haywire = ['node', 'app/cli/main.ts']

/**
 * Installs missing prerequisites, starts the container engine and builds the named twins (default: all). Other twins
 * are built on first use. Resolves with 0, or the exit code of the failure.
 */
export async function setUp(...wanted: string[]): Promise<number> {
  const inVms = wanted.some(name => findTwin(name)?.inVms)
  return (await fixMachine(...(inVms ? ['--vm'] : []))) || buildImages(...wanted)
}

export async function fixMachine(...options: string[]): Promise<number> {
  return codeOf(await shown('machine (haywire doctor --fix)')`${haywire} doctor --fix ${options}`)
}

export async function installTestPrograms(): Promise<number> {
  return codeOf(await shown('programs that tests need')`node scripts/test-programs.ts`)
}

export async function buildImages(...twins: string[]): Promise<number> {
  return codeOf(await shown(`engine and images: ${twins.join(', ')}`)`${haywire} engine start ${twins}`)
}

/** Types, format, lint, and whether the API reference is up to date. */
export async function checkCode(): Promise<Counts> {
  const parts = [
    await quiet('types')`tsc --noEmit`,
    await quiet('format')`oxfmt --check`,
    await quiet('lint')`oxlint --type-aware`,
    await quiet('API reference')`node scripts/api-docs.ts --check`,
  ]
  return { passed: 0, failed: parts.filter(({ ok }) => !ok).length, skipped: 0 }
}

/**
 * Runs the unit tests, which need no containers. With `installed`, a missing program fails a test instead of skipping
 * it.
 */
export async function checkUnits({ installed }: { installed: boolean }): Promise<Counts> {
  // If Python 2.7 is unavailable, the tests that need it are skipped with a reason.
  await quiet('Python 2.7')`node scripts/old-python.ts`
  return unitTests('unit tests', ['env', `${installedVariable}=${installed ? 'yes' : ''}`, 'vitest', 'run'])
}

/** Runs test/on-cluster/NAME.contract.ts on a new lab of that twin. */
export function checkContracts(name: string, twin: string | undefined): Promise<Counts> {
  const vitest = ['vitest', 'run', '--config', 'test/on-cluster/vitest.config.ts', `${name}.contract.ts`]
  return unitTests(`contracts of faults on ${name}`, [
    ...(twin ? ['node', 'scripts/with-lab.ts', twin] : []),
    ...vitest,
  ])
}

/** The fleet's tests need PostgreSQL. If this machine has none, they use the one in the SSM twin's image. */
export async function checkFleet(): Promise<Counts> {
  const engine = globSync('/usr/lib/postgresql/*/bin').length > 0 ? undefined : await findEngine()
  if (!engine) return { passed: 0, failed: 0, skipped: 0 }
  const words = ['env', `HAYWIRE_TEST_ENGINE=${engine.socket}`, 'vitest', 'run', 'test/app/fleet']
  return unitTests('a fleet, its database in a container', words)
}

async function unitTests(stage: string, command: string[]): Promise<Counts> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-check-'))
  try {
    const report = join(folder, 'unit.json')
    const { exitCode } = await quiet(stage)`${command} --reporter=default --reporter=json --outputFile.json=${report}`
    const results = await readFile(report, 'utf8').catch(() => '')
    for (const reason of skipReasons(results)) say(`  ${reason}`)
    return countUnitTests(results, exitCode)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** Checks that the package works once installed. Its Vitest example starts containers. */
export async function checkPackage(): Promise<Counts> {
  const { ok } = await quiet('package')`node scripts/try-package.ts`
  return { passed: 0, failed: ok ? 0 : 1, skipped: 0 }
}

/** Checks the latest run's history against the schema. */
export async function checkHistory(of: string): Promise<Counts> {
  const { ok } = await quiet(`history of ${of}`)`node scripts/described.ts runs/latest/history.jsonl`
  return { passed: ok ? 1 : 0, failed: ok ? 0 : 1, skipped: 0 }
}

/** Runs `haywire run` with the arguments given after the script's name. */
export function run(stage: string, asked: string[], options?: Parameters<typeof shown>[1]): Promise<ProcessOutput> {
  const typed = process.argv.slice(2)
  return shown(stage, options)`${haywire} run ${runArguments(asked, typed)}`
}

export function codeOf({ exitCode }: ProcessOutput): number {
  return exitCode ?? 1
}
