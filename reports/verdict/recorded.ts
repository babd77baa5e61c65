// The verdicts of checks as a history records them, whichever version wrote it.
import { customChecksIn, unknown, worst, type Check, type ScenarioView } from '../../harness/check.ts'
import type { History, VerdictEvent } from '../../harness/history/history.ts'
import { outlineOf } from '../../harness/history/outline.ts'

export type CheckVerdict = Omit<VerdictEvent, 't' | 'type'>

export function recordedVerdicts(history: History): CheckVerdict[] {
  const outline = outlineOf(history)
  const ends = outline.filter(event => event.type === 'scenario').filter(({ phase }) => phase === 'end')
  return outline
    .filter(event => event.type === 'verdict')
    .map(({ t: _t, type: _type, ...verdict }) => {
      const error = ends.find(({ scenario }) => scenario === verdict.scenario)?.error
      return verdict.undecided ? verdict : { ...verdict, ...inOldWords(verdict, error) }
    })
}

/** A scenario's custom checks, which repeat their recorded verdicts: reading a history never runs a user's code. */
export function recordedCustomChecks(recorded: CheckVerdict[], view: ScenarioView): Check[] {
  const verdicts = worstOfEach(recorded.filter(({ scenario }) => scenario === view.scenario))
  return customChecksIn(view).map(check => ({
    ...check,
    applies: () => true,
    judge: () =>
      verdicts.find(verdict => verdict.check === check.name) ??
      unknown('the history has no verdict of this custom check, and only a new run can judge it'),
  }))
}

/** A check that was judged twice counts with its worse verdict. */
export function worstOfEach(verdicts: CheckVerdict[]): CheckVerdict[] {
  return [...Map.groupBy(verdicts, ({ check }) => check).values()].flatMap(all => {
    const outcome = worst(all.map(({ verdict }) => verdict))
    return all.findLast(({ verdict }) => verdict === outcome) ?? []
  })
}

/** Histories of da75a98 and before have no `undecided` field. They say so only in `why`, in exactly these words. */
function inOldWords(
  { verdict, why }: CheckVerdict,
  error: string | undefined,
): Pick<VerdictEvent, 'told' | 'undecided'> {
  const after = (text: string): string | undefined =>
    verdict === 'unknown' && why.includes(text) ? why.slice(why.indexOf(text) + text.length) : undefined
  const untilThen = error === undefined ? undefined : after(`${error}; until then `)
  if (untilThen !== undefined) return { told: untilThen, undecided: 'ended early' }
  const tolerated = after('; so this shows nothing: ')
  return tolerated === undefined ? {} : { told: tolerated, undecided: 'late host' }
}
