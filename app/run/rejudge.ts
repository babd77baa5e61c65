// Runs the checks again on a recorded history, reading each scenario once.
import { join } from 'node:path'
import { untilKilled, viewsIn } from '../../harness/history/frames.ts'
import { readerOf } from '../../harness/history/reader.ts'
import { BetweenScenarios } from '../../harness/systems/across-scenarios.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { observe } from '../../reports/verdict/observed.ts'
import { recordedCustomChecks, recordedVerdicts, type CheckVerdict } from '../../reports/verdict/recorded.ts'
import { checkedIn } from '../../reports/verdict/scope.ts'
import { verdictOf, type RunRecord, type RunVerdict } from '../../reports/verdict/verdict.ts'
import { glossary } from './glossary.ts'
import { openConcluded, readRecord } from '../../reports/verdict/open-run.ts'
import { asUsage } from './folder.ts'

/** `only` names the checks to run instead of the scenarios' own. */
export function rejudge(
  record: RunRecord,
  { only, strict }: { only?: string[]; strict?: boolean } = {},
): { rejudged: CheckVerdict[]; run: RunVerdict } {
  const history = readerOf(record.history)
  const known = glossary()
  const recorded = recordedVerdicts(history.outline)
  const between = new BetweenScenarios(history, only)
  const rejudged: CheckVerdict[] = []
  const observed = Array.from(viewsIn(history), view => {
    rejudged.push(...checkedIn(view, judgeScenario(untilKilled(view), only, recordedCustomChecks(recorded, view))))
    between.add(view)
    return observe(view, known)
  })
  rejudged.push(...between.verdicts())
  return { rejudged, run: verdictOf(record, known, { strict, rejudged, observed }) }
}

/** All parts of a suite's run. The verdicts of a further part name its `folder`. */
export function rejudgeSuite(runDir: string, judging: Parameters<typeof rejudge>[1]): ReturnType<typeof rejudge> {
  const all: CheckVerdict[] = []
  const ofPart = (folder: string): CheckVerdict[] => {
    const { rejudged } = rejudge(readRecord(join(runDir, folder, 'history.jsonl')), judging)
    all.push(...rejudged.map(verdict => (folder === '.' ? verdict : { ...verdict, folder })))
    return rejudged
  }
  try {
    return { run: openConcluded(runDir, glossary(), { strict: judging?.strict, rejudge: ofPart }).run, rejudged: all }
  } catch (error) {
    throw asUsage(runDir, error)
  }
}
