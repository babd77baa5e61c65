// Decides which steps of a test plan can be tried without its faults and actions, and which of those can be judged.
import { existsSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import type { Source } from '../../../harness/target/keys/source.ts'
import type { Target } from '../../../harness/target/target.ts'
import { chainsOf, type Chain } from '../../catalogue/test-plan/chains.ts'
import { isPlanFile, testPlanOf } from '../../catalogue/test-plan/in-run.ts'
import { loadTestPlan } from '../../catalogue/test-plan/load.ts'
import type { Case, Step, TestPlan } from '../../catalogue/test-plan/schema.ts'
import { titleOf } from '../../catalogue/test-plan/titles.ts'
import { declarationsOf, sendsTheSame } from './consent.ts'
import { sourceOf, type Trial } from './trial.ts'
import { onlyShows } from '../../../harness/access/console/script.ts'
import { momentsOf } from '../../../harness/sources/placeholders.ts'

/** `command: cat /etc/patroni.yml` is no file name. */
export function namesPlan(typed: string): boolean {
  return isPlanFile(typed) && (existsSync(typed) || !/\s/.test(typed))
}

/** The trials of one list share their names and values. Throws ExitError 2. */
export async function trialsOfPlan(path: string, target: Target, asked?: string[]): Promise<Trial[][]> {
  const planned = testPlanOf(await loadTestPlan(path, target, asked))
  if (!planned) return []
  const inapplicable = asked ? [] : planned.plan.cases.filter(({ notApplicable }) => notApplicable !== undefined)
  const chains: Trial[][] = []
  for (const chain of chainsOf(planned.plan, planned.cases)) {
    const lasting = chains.flat().filter(({ step }) => (step.do ?? step.task) && !step.undo)
    chains.push(trialsOfChain(chain, planned.plan, target, lasting))
  }
  return [...chains, ...inapplicable.map(testCase => [skippedCase(testCase, 'it is not applicable')])]
}

/** `lasting` are the changes of earlier cases that a run would not have undone. */
function trialsOfChain(chain: Chain, { faults }: TestPlan, target: Target, lasting: Trial[]): Trial[] {
  const trials: Trial[] = []
  for (const testCase of chain) {
    const { id, steps } = testCase
    if (!steps) trials.push(skippedCase(testCase, 'it is a scenario'))
    for (const [index, step] of (steps ?? []).entries()) {
      const missed = trials.findLast(earlier => earlier.skipped && leavesTraces(earlier.step))
      trials.push({
        title: titleOf(step),
        case: id,
        number: index + 1,
        step,
        faults,
        skipped: whySkipped(step, [...lasting, ...trials], target),
        notJudged: missed && `in a run it follows ${missed.case} step ${missed.number}, which was skipped`,
      })
    }
  }
  return trials
}

function skippedCase({ id, title, scenario }: Case, skipped: string): Trial {
  return { title: title ?? scenario ?? id, case: id, step: {}, skipped }
}

function whySkipped(step: Step, earlier: Trial[], target: Target): string | undefined {
  if (step.manual ?? step.task) return 'it needs a person'
  if (step.wait) return 'it only waits'
  if (!isReading(step)) return 'it changes the cluster'
  const source = sourceOf(step, target) ?? {}
  if (submits(source) && declarationsOf(source, target).length === 0)
    return 'it sends input or runs a module; try it by itself'
  const missed = earlier.findLast(one => one.skipped && !one.step.wait && !isReading(one.step))
  if (!missed || isHarmless(step, earlier, target)) return undefined
  const needed = `step ${missed.number} of case ${missed.case}`
  return `it may change the cluster without ${needed}; if it only reads, try it by itself`
}

function isReading({ check, remember, compare }: Step): boolean {
  return (check ?? remember ?? compare) !== undefined
}

/** A check may send a request that the cluster refuses during a fault, but carries out when it is healthy. */
function isHarmless(step: Step, earlier: Trial[], target: Target): boolean {
  const source = sourceOf(step, target)
  // It compares, and sends what its `remember` has sent.
  if (!source) return true
  const { command, page, steps = [], acceptStatus } = source
  const onlyOpens = page !== undefined && !page.includes('?') && !acceptStatus && steps.every(one => 'waitFor' in one)
  const hasSentIt = ({ skipped, step: other }: Trial): boolean =>
    !skipped && isDeepStrictEqual(other.on, step.on) && sendsTheSame(sourceOf(other, target) ?? {}, source)
  return (
    (command === undefined ? onlyOpens : onlyShows(command)) ||
    declarationsOf(source, target).some(one => (one.on ?? 'all') === 'all' && momentsOf(one).includes('before')) ||
    earlier.some(hasSentIt)
  )
}

function submits({ answers, body, method = 'GET', module, steps = [] }: Source): boolean {
  const onlyNavigates = steps.every(step => 'waitFor' in step || ('click' in step && !step.confirm && !step.beside))
  return (answers ?? body ?? module) !== undefined || !['GET', 'HEAD'].includes(method) || !onlyNavigates
}

/** Whether later steps may see something else because of it. Counters move during a timed wait. */
function leavesTraces({ manual, wait }: Step): boolean {
  return manual === undefined && wait !== 'healthy' && wait !== 'served'
}
