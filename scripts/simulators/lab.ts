// Runs scenarios against a simulator, in a lab of its own.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { whyNoBrowser } from '../container-engine.ts'
import { shown } from '../stages.ts'
import { haywire } from '../steps.ts'
import { install, whyNoRoot } from '../test-needs.ts'
import { missingPackages, whyNoTestPrograms, type TestProgram } from '../test-programs.ts'

/** The runs for one system. Defects are named as for `start --broken`. */
export interface Tries {
  healthy: string[]
  broken: Record<string, { scenario: string; check: string }>
  /** the scenario of the seeded rewordings, and defects that it must not pass */
  reworded?: { scenario: string; broken: string[] }
}

export interface Ran {
  stdout: string
  exitCode: number | null
}

const folder = 'test/stand-ins'
const programs: TestProgram[] = ['ip', 'ping', 'openssl', 'curl', 'ssh', 'json_pp']

export function readTries(): Record<string, Tries> {
  return JSON.parse(readFileSync(join(folder, 'tries.json'), 'utf8')) as Record<string, Tries>
}

export function stageOf(system: string, broken: string | undefined): string {
  return `${system} simulator${broken === undefined ? '' : ` --broken ${broken}`}`
}

/** Installs what the simulators and Haywire's checks of them need, and resolves with what is still missing. */
export async function whyNoLab(): Promise<string | undefined> {
  const noRoot = await whyNoRoot()
  if (noRoot !== undefined) return noRoot
  await install(missingPackages(programs))
  return whyNoTestPrograms(programs) ?? whyNoBrowser()
}

export function runInLab(
  system: string,
  scenarios: string[],
  { broken, seed = '' }: { broken?: string | undefined; seed?: number | '' },
): Promise<Ran> {
  const start = [`${folder}/${system}/start`, ...(broken === undefined ? [] : ['--broken', broken])]
  const run = [...haywire, 'run', ...scenarios, '--json'].join(' ')
  // Its locks and unhealed runs go away with the lab, and cannot block the next run.
  const own = `XDG_STATE_HOME="$LAB/state" ${run} --target "$LAB/target.yaml" --yes "$(sed -n 's/^name: //p' "$LAB/target.yaml")"`
  const stage = stageOf(system, broken) + (seed && `, seed ${seed}`)
  return shown(stage, {
    stdout: 'pipe',
    group: true,
  })`env REWORDED=${String(seed)} ${folder}/lab run ${start} sh -c ${own}`
}
