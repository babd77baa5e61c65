// Reads the results of the test plan that a run followed from the run's folder.
import { basename } from 'node:path'
import { readRuns } from '../acceptance/runs.ts'
import type { Glossary } from '../glossary.ts'
import type { Opening } from '../verdict/open-run.ts'
import { planResultsOf, type PlanResults } from './results.ts'

/** Includes the run's reruns. Undefined if it followed no plan. */
export function openPlan(runDir: string, glossary: Glossary, opening: Opening = {}): PlanResults | undefined {
  return planResultsOf(readRuns(new Map([[basename(runDir), runDir]]), glossary, opening))
}
