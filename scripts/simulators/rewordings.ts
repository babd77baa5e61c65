// Runs the simulators with seeded rewordings. A healthy one must not fail, and a broken one must not pass.
import { exitCodes } from '../../app/exit.ts'
import { interrupted, say } from '../stages.ts'
import { countOne, sum, type Counts } from '../summary.ts'
import { runInLab, stageOf, type Ran, type Tries } from './lab.ts'

interface Trial {
  system: string
  scenario: string
  broken: string | undefined
}

type Result = 'right' | 'inconclusive' | 'wrong'

export async function tryRewordings(tries: Record<string, Tries>, seeds: number[]): Promise<Counts> {
  const results: Result[] = []
  for (const seed of seeds) {
    const { system, scenario, broken } = trialFor(seed, tries)
    const ran = await runInLab(system, [scenario], { broken, seed })
    interrupted.throwIfAborted()
    results.push(resultOf(ran, broken !== undefined))
    say(`seed ${seed}, ${stageOf(system, broken)}: ${results.at(-1)} (exit ${ran.exitCode})`)
  }
  const counted = Map.groupBy(results, result => result)
  say(`${seeds.length} rewordings: ${[...counted].map(([result, all]) => `${all.length} ${result}`).join(', ')}`)
  return sum(...results.map(result => countOne(result !== 'wrong')))
}

/** The seeds take the systems in turn, and every other one has a defect. */
export function trialFor(seed: number, tries: Record<string, Tries>): Trial {
  const all = Object.entries(tries).flatMap(([system, { reworded }]) => (reworded ? { system, ...reworded } : []))
  const round = Math.floor(seed / all.length)
  const { system, scenario, broken } = all[seed % all.length] ?? { system: '', scenario: '', broken: [] }
  return { system, scenario, broken: round % 2 === 0 ? undefined : broken[Math.floor(round / 2) % broken.length] }
}

/** A simulator that does not start prints no result, and proves nothing. */
export function resultOf({ stdout, exitCode }: Ran, isBroken: boolean): Result {
  if (stdout.trim() === '') return 'wrong'
  if (exitCode === exitCodes.unfit || exitCode === exitCodes.inconclusive) return 'inconclusive'
  return exitCode === (isBroken ? exitCodes.failed : exitCodes.pass) ? 'right' : 'wrong'
}
