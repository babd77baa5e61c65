// Runs a case, and compares Haywire's verdict with the truth. The properties are:
// - A correct cluster passes.
// - A defect that occurs in what Haywire claims to have checked never passes.
// - A tighter limit never turns a failure into a pass.
// - Interrupted at any moment, the run heals everything.
import { assert, asyncProperty } from 'fast-check'
import { longestOutageMs, type Case } from '../case.ts'
import { simulate, type Simulated } from '../simulate.ts'
import { cases, drawing } from './cases.ts'
import { truthOf } from './expected.ts'
import { promises } from './promises.ts'
import { isStaleClaim, whyUnclaimed } from './unclaimed.ts'

export interface Finding {
  outcome: 'right' | 'wrong' | 'inconclusive' | 'skipped' | 'defect-did-not-occur' | 'not-claimed'
  why: string
  /** more than 1 if a failure was repeated with tighter limits */
  runs: number
}

type Conclusion = Omit<Finding, 'runs'>

/** A run that fails may be repeated with tighter limits. By default only a quarter are, to leave time for more cases. */
export async function examine(given: Case, tightens = given.seed % 8 >= 6): Promise<Finding> {
  const run = await simulate(given)
  const conclusion = leftovers(run) ?? interruption(given, run) ?? comparedWithTruth(given, run)
  if (!tightens || conclusion.outcome !== 'right' || run.verdict !== 'fail') return { ...conclusion, runs: 1 }
  const passes = passed(await simulate(withTighterLimits(given)))
  return { ...(passes ? wrong(`pass with tighter limits, otherwise ${said(run)}`) : conclusion), runs: 2 }
}

/** Describes the simplest variant of the seed's case that still gets a wrong verdict. */
export async function shrink(seed: number): Promise<string> {
  let smallest: string | undefined
  const isRight = async (given: Case): Promise<boolean> => {
    const { outcome, why } = await examine(given)
    if (outcome === 'wrong') smallest = `${why}\nSmallest case: ${JSON.stringify(given)}`
    return outcome !== 'wrong'
  }
  try {
    await assert(asyncProperty(cases, isRight), drawing(seed))
    return `Seed ${seed} gets no wrong verdict.`
  } catch (error) {
    if (smallest === undefined) throw error
    return `Seed ${seed}: ${smallest}\nRerun: npm run model -- --seed ${seed}`
  }
}

function withTighterLimits(given: Case): Case {
  const { outage = longestOutageMs, convergence = 600_000 } = given.limits
  return { ...given, limits: { ...given.limits, outage: outage - 1000, convergence: convergence - 1000 } }
}

function leftovers({ cluster, leftByRunner, verdict }: Simulated): Conclusion | undefined {
  const left = [...cluster.harms(), ...leftByRunner]
  return left.length > 0 || verdict === 'unhealed' ? wrong(`not healed: ${left.join(', ')}`) : undefined
}

function interruption({ interruptAtMs }: Case, run: Simulated): Conclusion | undefined {
  if (interruptAtMs === undefined || run.verdict !== 'interrupted') return undefined
  return { outcome: 'right', why: 'interrupted and healed' }
}

function comparedWithTruth(given: Case, run: Simulated): Conclusion {
  const { defect } = given
  const truth = truthOf(given, run.cluster)
  const why = `${defect && truth !== 'correct' ? `${defect.kind} (${truth})` : 'a correct cluster'}: ${said(run)}`
  if (run.results.every(({ verdict }) => verdict === 'skipped')) return { outcome: 'skipped', why }
  if (truth === 'too-brief' && run.verdict !== 'fail') return { outcome: 'defect-did-not-occur', why }
  if (!passed(run) && run.verdict === 'inconclusive') return { outcome: 'inconclusive', why }
  if (!defect || truth === 'correct')
    return passed(run) ? { outcome: defect ? 'defect-did-not-occur' : 'right', why } : wrong(why)
  const unclaimed = passed(run) && whyUnclaimed(defect, given, run)
  if (unclaimed) return { outcome: 'not-claimed', why: `${why}; ${unclaimed}` }
  // A stale claim is no split brain, but the cluster has not recovered while it lasts.
  const related = [...promises[defect.kind].checks, ...(isStaleClaim(defect, given, run) ? ['cluster-converges'] : [])]
  const fits = checksWith('fail', run).some(({ name }) => related.includes(name))
  return run.verdict === 'fail' && fits ? { outcome: 'right', why } : wrong(why)
}

/** `--strict` makes a run inconclusive if something is left out. That must not hide a scenario's pass. */
function passed({ verdict, results }: Simulated): boolean {
  return verdict !== 'fail' && results.every(result => result.verdict === 'pass' || result.verdict === 'skipped')
}

function said(run: Simulated): string {
  if (passed(run)) return 'pass'
  const checks = checksWith(run.verdict === 'fail' ? 'fail' : 'unknown', run)
  const reasons =
    checks.length > 0 ? checks.map(({ name, message }) => `${name}: ${message}`) : run.results.map(({ why }) => why)
  return `${run.verdict} (${reasons.join('; ')})`
}

function checksWith(outcome: string, { results }: Simulated): Simulated['results'][number]['checks'] {
  return results.flatMap(({ checks }) => checks).filter(one => one.outcome === outcome)
}

function wrong(why: string): Conclusion {
  return { outcome: 'wrong', why }
}
