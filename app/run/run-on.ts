// Performs one run on its own cluster: starts a twin for it, and removes the twin afterwards.
import { randomInt } from 'node:crypto'
import type { Screen } from '../../reports/terminal/screen.ts'
import { loadableName, type CatalogueEntry } from '../catalogue/catalogue.ts'
import { requireOutageLimits } from '../catalogue/outage-limits.ts'
import type { Defect } from '../catalogue/defect.ts'
import type { OpenTarget } from '../targets/open-target.ts'
import { askedOfTwin } from '../catalogue/capabilities.ts'
import { rerunCommand } from './rerun-command.ts'
import { makeRunFolder } from './folder.ts'
import type { Interrupts } from './interrupts.ts'
import { bringUp } from './worker-cluster.ts'
import type { RunResult } from '../scenario/result.ts'
import { runOnce } from './run-once.ts'

interface OwnRun {
  target: OpenTarget
  scenarios: CatalogueEntry[]
  defects: Defect[]
  without: string[]
  /** checks whose first failure ends a scenario (default: none) */
  until?: string[]
  out: string
  /** the user's label for the build under test */
  build?: string
  /** whether to generate the Allure HTML report, which takes a few seconds */
  allureReport?: boolean
  interrupts: Interrupts
  screen: Screen
  /** called when the twin is up */
  stands?(): void
}

/**
 * Throws ExitError 3 if the twin does not form a cluster. The twin is always removed. `removed` resolves once it is
 * gone, and the next run does not have to wait for that.
 */
export async function runOn({
  target,
  scenarios,
  defects,
  without,
  until = [],
  out,
  build,
  allureReport = false,
  interrupts,
  screen,
  stands,
}: OwnRun): Promise<{ result: RunResult; runDir: string; removed: Promise<void> }> {
  requireOutageLimits(target.described, scenarios)
  const up = await bringUp(target, {
    defects,
    wanted: askedOfTwin(scenarios),
    say: screen.say,
    signal: interrupts.interrupted,
  })
  stands?.()
  const runDir = makeRunFolder({ name: target.system, out })
  const again = rerunCommand(scenarios.map(loadableName), {
    target: target.name,
    yes: target.real?.name,
    defect: defects.map(({ dir }) => dir),
    without,
    build,
  })
  const running = runOnce({
    target: up.target,
    scenarios,
    askedByName: true,
    defects,
    without,
    until,
    seed: randomInt(2 ** 31),
    ...(build === undefined ? {} : { build }),
    runDir,
    again,
    allureReport,
    screen,
    ...interrupts,
  })
  const removed = running.then(
    () => up.down(),
    () => up.down(),
  )
  // The caller gets the error when it awaits `removed`. Until then it must not be an unhandled rejection.
  removed.catch(() => undefined)
  try {
    const { result, allure } = await running
    await allure
    return { result, runDir, removed }
  } catch (error) {
    await removed
    throw error
  }
}
