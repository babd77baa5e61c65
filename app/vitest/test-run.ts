// A run whose only scenario is conducted in this process, so that its body can be the code of a test.
import { randomInt } from 'node:crypto'
import { quote } from '../../harness/access.ts'
import type { ScenarioDefinition, ScenarioOptions } from '../../harness/scenario/define.ts'
import type { RunContext } from '../../harness/run-context.ts'
import type { ScenarioContext } from '../../harness/scenario/context.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { openScreen } from '../../reports/terminal/screen.ts'
import { askedOfTwin } from '../catalogue/capabilities.ts'
import { requireKnownLimits, type CatalogueEntry } from '../catalogue/catalogue.ts'
import { damageOf, needsDestroy } from '../catalogue/choose.ts'
import { requireOutageLimits } from '../catalogue/outage-limits.ts'
import { mistakesInOptions } from '../catalogue/mistakes.ts'
import { perSystem } from '../catalogue/per-system.ts'
import { makeRunFolder } from '../run/folder.ts'
import { holdLab } from '../run/hold-lab.ts'
import { runOnce } from '../run/run-once.ts'
import type { Runner } from '../run/start-runner.ts'
import { conduct } from '../scenario/conduct.ts'
import { unfinished, type RunResult, type ScenarioResult } from '../scenario/result.ts'
import { openSession } from '../scenario/session.ts'
import { withoutHidden } from '../targets/console-secrets.ts'
import type { OpenTarget } from '../targets/open-target.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { masksOf } from '../targets/run-masks.ts'

export interface TestRun {
  t: ScenarioContext
  runDir: string
  system: string
  /** the checks that matchers have judged */
  asked: Set<string>
  /** Ends the scenario's body, with `error` if the test has failed. Resolves once the reports are written. */
  finish(error?: Error): Promise<RunResult['scenarios'][number]>
}

/** Finds the run of a fixture's value. */
export const testRuns = new WeakMap<object, TestRun>()

interface TestOptions {
  scenario: ScenarioOptions
  out: string | undefined
  signal: AbortSignal
}

/** Resolves once the cluster is healthy and the probes and clients run. Rejects if the scenario cannot begin. */
export async function startTestRun(target: OpenTarget, options: TestOptions): Promise<TestRun> {
  const begun = Promise.withResolvers<ScenarioContext>()
  const body = Promise.withResolvers<void>()
  const definition: ScenarioDefinition = {
    options: options.scenario,
    async body(t) {
      // A test's code runs only once.
      if (t.dryRun) return
      begun.resolve(t)
      return body.promise
    },
  }
  const mistakes = mistakesInOptions(definition)
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'))
  const found = perSystem(definition, 'test').find(({ system }) => system === target.system)
  if (!found) throw new Error(`${displayId('system', target.system)} does not support this kind of scenario`)
  if (target.real && needsDestroy(target.real, found))
    throw new Error(`the test ${damageOf(found)}: write it as a scenario, and use \`haywire run --destroy\``)
  await requireKnownLimits(Object.keys(target.described.bounds), target.system)
  requireOutageLimits(target.described, [found])

  const runDir = makeRunFolder({ name: 'test', out: options.out })
  const ended = perform({ ...found, file: found.id }, target, runDir, options)
  const t = await Promise.race([begun.promise, ended.then(() => undefined)])
  if (!t) throw new Error(`Haywire could not begin (${(await ended).verdict}): ${withoutHidden((await ended).why)}`)
  return {
    t,
    runDir,
    system: target.system,
    asked: new Set(),
    finish(error) {
      if (error) body.reject(error)
      else body.resolve()
      return ended
    },
  }
}

async function perform(
  entry: CatalogueEntry,
  target: OpenTarget,
  runDir: string,
  { signal }: TestOptions,
): Promise<RunResult['scenarios'][number]> {
  const screen = openScreen({ write: text => process.stderr.write(withoutHidden(text)) })
  const { say } = screen
  await using _held = await holdLab(target.real, { doing: entry.title, say, signal })
  const up = await target.up({ defects: [], wanted: askedOfTwin([entry]), say, signal })
  await using _down = { [Symbol.asyncDispose]: () => up.down() }
  const { result } = await runOnce({
    target: up.target,
    scenarios: [entry],
    askedByName: true,
    defects: [],
    without: [],
    seed: randomInt(2 ** 31),
    runDir,
    again: `npx vitest run -t ${quote(entry.title)}`,
    allureReport: false,
    screen,
    runner: context => runnerHere(entry, context),
    interrupted: signal,
    abandoned: new AbortController().signal,
  })
  return result.scenarios[0] as RunResult['scenarios'][number]
}

function runnerHere(entry: CatalogueEntry, context: RunContext): Runner {
  const begin = Promise.withResolvers<void>()
  const interrupt = new AbortController()
  const stop = (): void => interrupt.abort(new Error('the test was aborted'))
  const result = begin.promise
    .then(async (): Promise<ScenarioResult> => {
      const session = await openSession(context, masksOf(context.target))
      await using _session = { [Symbol.asyncDispose]: () => session.close() }
      return await conduct(entry, { ...session, interrupted: interrupt.signal })
    })
    .catch((error: unknown) => unfinished(entry, messageOf(error)))
  return {
    tell: message => (message === 'begin' ? begin.resolve() : stop()),
    kill: stop,
    onEnded: listener => void result.then(listener),
    ended: result.then(only => ({ results: [only], errors: [] })),
  }
}
