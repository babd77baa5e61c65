// What is compared between the release and today's code. `root` is the checkout whose code runs.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'

export function haywire(root: string, ...args: string[]): { status: number | null; stdout: string } {
  // Without Java, `report` leaves out the Allure report, which takes seconds.
  const env = { ...process.env, JAVA_HOME: '/nonexistent' }
  return spawnSync(process.execPath, [join(root, 'bin/haywire.mjs'), ...args], {
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  })
}

/** The faults and heals of a dry run, in order and without their titles. */
export async function faultsOf(root: string, target: unknown, scenario: unknown): Promise<unknown[]> {
  const { dryRun } = await import(join(root, 'app/catalogue/dry-run.ts'))
  const faults = []
  await dryRun(target, scenario, ({ does, fault }) => {
    if (fault) faults.push([does, fault.kind, fault.node, fault.parameters])
  })
  // A partition from peers has always had rules on both sides. `mutual` only says so.
  return JSON.parse(JSON.stringify(faults, (key, value) => (key === 'mutual' ? undefined : value)))
}

/** The same for each case of a test plan, by its id. */
export async function casesOf(root: string, plan: string, targetPath: string): Promise<Record<string, unknown[]>> {
  const { loadTestPlan } = await import(join(root, 'app/catalogue/test-plan/load.ts'))
  const target = await targetAt(root, targetPath)
  const cases = {}
  for (const one of await loadTestPlan(plan, target)) cases[one.id] = await faultsOf(root, target, one)
  return cases
}

/** What the release had and today's code has not. */
export function missing(then: unknown[], now: unknown[]): string[] {
  return [...new Set(then.map(String)).difference(new Set(now.map(String)))]
}

/** Opens a target file or a cluster folder. */
export async function targetAt(root: string, path: string): Promise<unknown> {
  const { readTargetFile } = await import(join(root, 'app/targets/target-file.ts'))
  const { knownTwin } = await import(join(root, 'app/targets/twins.ts'))
  return path.endsWith('.yaml') ? readTargetFile(path) : knownTwin(path).described()
}

/** Each command, and each of its flags with the kind of value that it takes. */
export function usagesOf(command: Command, parent = ''): string[] {
  const flags = command.options.flatMap(({ short, long, required, optional }) =>
    [short, long].filter(Boolean).map(flag => flag + (required ? ' <value>' : optional ? ' [value]' : '')),
  )
  return [command.name(), ...command.aliases()].flatMap(name => [
    parent + name,
    ...flags.map(flag => `${parent}${name} ${flag}`),
    ...command.commands.flatMap(child => usagesOf(child, `${parent}${name} `)),
  ])
}

/** The ids in `list --json`, with the systems that have them. */
export function listedBy(root: string): Record<string, string[][]> {
  const { scenarios, checks, faults, tolerances } = JSON.parse(haywire(root, 'list', '--json').stdout)
  return {
    scenarios: scenarios.map(({ id, system }) => [id, system]),
    checks: checks.flatMap(({ name, systems }) => Object.keys(systems).map(system => [name, system])),
    faults: faults.map(({ name }) => [name]),
    tolerances: tolerances.map(({ name }) => [name]),
  }
}

export interface Results {
  status: number | null
  verdicts: string[]
  junit: string[]
}

/** The verdicts of `judge`, and the names and results in the JUnit file that `report` writes. */
export function resultsOf(root: string, run: string): Results {
  const { status, stdout } = haywire(root, 'judge', run)
  const { junit } = JSON.parse(haywire(root, 'report', run, '--json').stdout)
  const tags = readFileSync(junit, 'utf8').matchAll(/<(testsuite|testcase|failure|error|skipped)\b([^>]*)>/g)
  return {
    status,
    verdicts: JSON.parse(stdout).map(({ scenario, check, verdict }) => `${scenario} ${check} ${verdict}`),
    junit: [...tags].map(([, tag, rest]) => [tag, ...(rest.match(/\b(?:class)?name="[^"]*"/g) ?? [])].join(' ')),
  }
}
