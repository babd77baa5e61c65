// A Vitest fixture that starts a run before the test, and fails the test unless that run passes.
import type { TestContext } from 'vitest'
import type { ScenarioOptions } from '../../harness/scenario/define.ts'
import type { ScenarioContext } from '../../harness/scenario/context.ts'
import { withoutOutageConsent } from '../targets/blast-radius.ts'
import { withoutHidden } from '../targets/console-secrets.ts'
import { openContent, openTarget, type OpenTarget } from '../targets/open-target.ts'
import { startTestRun, testRuns, type TestRun } from './test-run.ts'
import { withPlainIds } from '../../reports/plain-ids.ts'

/** A running container, as testcontainers returns it from `start()` or from `getContainer()`. */
export interface StartedContainer {
  getId(): string
}

/** The cluster to test, and the options of the scenario that each test becomes. */
export type FixtureOptions = Pick<ScenarioOptions, 'needs' | 'disruption' | 'checks'> & {
  /** The run folder, new or empty. Default: a new one in `runs/`. */
  out?: string
} & (
    | {
        /** The containers by node name. */
        containers: Record<string, StartedContainer>
        /** The other keys of a target file, such as `endpoints` and `onNodes`. Paths are relative to the test file. */
        target: Record<string, unknown>
      }
    | {
        /** As for `haywire run --target`. */
        target: string
        /** The name in the target file, as for `haywire run --yes`. */
        yes?: string
      }
  )

/**
 * Makes the fixture for `test.extend()`. Its value is the `t` of a scenario. Pass a function if the containers start
 * later, as in `beforeAll()`.
 */
export function haywireFixture(
  options: FixtureOptions | (() => FixtureOptions | Promise<FixtureOptions>),
): (context: Pick<TestContext, 'task' | 'signal'>, use: (t: ScenarioContext) => Promise<void>) => Promise<void> {
  // Vitest reads the names in this pattern to find the fixtures that this one depends on.
  return async ({ task, signal }, use) => {
    const given = typeof options === 'function' ? await options() : options
    const { needs, disruption, checks, out } = given
    const scenario = { title: task.name, needs, disruption, checks }
    const run = await startTestRun(targetOf(given, task.file.filepath), { scenario, out, signal })
    testRuns.set(run.t, run)
    await use(run.t)
    const [error] = task.result?.errors ?? []
    await requirePass(run, error && new Error(`the test failed: ${error.message}`))
  }
}

function targetOf(options: FixtureOptions, testFile: string): OpenTarget {
  if ('containers' in options) {
    const nodes = Object.entries(options.containers).map(([name, each]) => ({ name, container: each.getId() }))
    const name = `containers-${nodes[0]?.container.slice(0, 12)}`
    return openContent({ name, system: 'generic', ...options.target, nodes }, testFile)
  }
  const target = openTarget(options.target)
  const name = target.real?.name
  if (name === undefined || options.yes === name) return withoutOutageConsent(target)
  throw new Error(`${name} is a real cluster, and the test will inject faults into it. Confirm with yes: '${name}'.`)
}

/** A failed check that a matcher has judged is that matcher's business. */
async function requirePass(run: TestRun, error: Error | undefined): Promise<void> {
  const { verdict, why, failures, endedEarly } = await run.finish(error)
  const unasked = failures.filter(({ check, verdict }) => verdict !== 'fail' || !run.asked.has(check))
  if (verdict === 'pass' || (error && verdict !== 'unhealed')) return
  if (verdict === 'fail' && failures.length > 0 && unasked.length === 0 && endedEarly === undefined) return
  const reasons = verdict === 'fail' ? unasked.map(({ check, why }) => `${check}: ${why}`) : []
  const shown = withPlainIds(withoutHidden(reasons.join('\n') || why))
  throw new Error(`Haywire's verdict is ${verdict}: ${shown}\nEvidence: ${run.runDir}`)
}
