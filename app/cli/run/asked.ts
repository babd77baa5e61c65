// What `haywire run` was asked to do, as resumed suites and test plans both need it.
import type { ExpectedFailure } from '../../../harness/history/history.ts'
import type { CatalogueEntry } from '../../catalogue/catalogue.ts'
import type { Defect } from '../../catalogue/defect.ts'
import { isPlanFile } from '../../catalogue/test-plan/in-run.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import type { OpenTarget } from '../../targets/open-target.ts'
import type { Options } from './options.ts'

export interface Asked {
  options: Options
  names: string[]
  usual: OpenTarget
  all: CatalogueEntry[]
  defects: Defect[]
  without: string[]
  expectedFailures?: ExpectedFailure[] | undefined
}

/** The scenarios that a resumed suite is to repeat, or else what was typed. Throws ExitError 2 with a defect. */
export function namesToRun(typed: string[], { resume, defect, case: repeated }: Options): string[] {
  if (resume !== undefined && defect.length > 0)
    throw new ExitError(exitCodes.usage, '--resume cannot be used with --defect: no earlier pass applies to that twin')
  return resume !== undefined && repeated && !typed.some(isPlanFile) ? repeated : typed
}

export function say(line: string): void {
  process.stderr.write(`${line}\n`)
}
