// Reads the results of the test plan that a run followed from the run's folder.
import { dirname, relative, resolve } from 'node:path'
import { readRuns, type AcceptanceRun } from '../acceptance/runs.ts'
import type { Glossary } from '../glossary.ts'
import type { Opening } from '../verdict/open-run.ts'
import { earlierRuns } from './earlier-runs.ts'
import { planResultsOf, type PlanResults } from './results.ts'

/** Includes the run's reruns, and the runs that it resumes. Undefined if it followed no plan. */
export function openPlan(runDir: string, glossary: Glossary, opening: Opening = {}): PlanResults | undefined {
  return planResultsOf(runsUpTo(runDir, glossary, opening))
}

/** The runs that this one resumes and the run itself, each with its reruns. */
export function runsUpTo(runDir: string, glossary: Glossary, opening: Opening): AcceptanceRun[] {
  const folders = [...earlierRuns(runDir), resolve(runDir)]
  const named = new Map(folders.map(folder => [relative(dirname(resolve(runDir)), folder), folder]))
  return readRuns(named, glossary, opening)
}
