// Takes each step once, with the `t` of a scenario on a cluster that refuses every fault.
import { randomBytes } from 'node:crypto'
import type { Access } from '../../../harness/access.ts'
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { redactorFor } from '../../../harness/access/secrets.ts'
import type { ScenarioContext } from '../../../harness/scenario/context.ts'
import { ExpectationFailed } from '../../../harness/scenario/steps/story.ts'
import { readSource } from '../../../harness/source.ts'
import { closePagesIn } from '../../../harness/sources/page/sessions.ts'
import { accessTo, systemOf } from '../../../harness/systems/index.ts'
import { openForReading } from '../../../harness/systems/shared/health.ts'
import { variableOf } from '../../../harness/systems/shared/source-steps/index.ts'
import type { Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { withoutSecrets } from '../../../harness/text/secrets-in-text.ts'
import { addSourceSteps } from '../../catalogue/add-source-steps.ts'
import { dryRun } from '../../catalogue/dry-run.ts'
import { scenarioOn } from '../../catalogue/test-plan/compile.ts'
import { faultNamed } from '../../catalogue/test-plan/faults.ts'
import { Injections } from '../../catalogue/test-plan/injections.ts'
import { Steps } from '../../catalogue/test-plan/perform.ts'
import type { Step } from '../../catalogue/test-plan/schema.ts'
import { asUnfit, ExitError } from '../../exit.ts'
import { TrialStory } from './story.ts'
import { sourceOf, type Result, type Trial } from './trial.ts'
import { listingOf } from './values.ts'
import { nodeOf } from '../../../harness/own-commands.ts'
import { isExact } from '../../../harness/values/exact-read.ts'
import { stepSource } from '../../../harness/systems/shared/source-steps/step-reader.ts'

const withoutFaults = { disruption: { failure: 'none' } } as const

/** Rejects if a plan with this step would be refused. It reaches no node. */
export async function rehearse(step: Step, target: Target): Promise<void> {
  const body = (t: ScenarioContext): Promise<void> =>
    new Steps(t, new Injections(t, { faults: {} })).take(once(step), [])
  await dryRun(target, scenarioOn(target, withoutFaults, body))
}

/** A step that fails does not end its case. */
export async function performTrials(
  chains: Trial[][],
  target: Target,
  { found, ...options }: { folder: string; signal: AbortSignal; found(result: Result): void },
): Promise<void> {
  const story = new TrialStory(options)
  addSourceSteps(story, target, { unique: randomBytes(3).toString('hex') })
  await using cleanup = new AsyncDisposableStack()
  const browser = cleanup.use(new KeptBrowser())
  const access = cleanup.adopt(notingReads(accessTo(target, browser), story), open => open.close())
  cleanup.defer(() => closePagesIn(browser))
  const system = cleanup.adopt(await openForReading(systemOf(target), { access, browser, story }), open => open.close())
  for (const chain of chains) {
    const scenario = scenarioOn(target, withoutFaults, async t => {
      const injections = new Injections(t, { faults: {} })
      const steps = new Steps(t, injections, { all: chain.map(({ step }) => step) })
      const unread = new Set<string>()
      for (const planned of chain) {
        const trial = { ...planned, skipped: planned.skipped ?? lackingValue(planned.step, unread) }
        const result = await resultOf(trial, story, () =>
          trial.skipped ? nameNodes(trial, t, injections) : steps.take(once(trial.step), []),
        )
        const name = trial.step.remember?.toLowerCase()
        if (name !== undefined) unread[(result.holdsNow ?? result.answer === 'yes') ? 'delete' : 'add'](name)
        // A plan has too many outputs, an exact read that holds needs no help, and a confidential one shows nothing.
        const source =
          trial.case === undefined && !trial.step.prove && result.outputs.length > 0
            ? sourceOf(trial.step, target)
            : undefined
        const listing = source && !(isExact(source) && result.answer === 'yes') && story.list?.(source)
        found(masked({ ...result, ...listing }, redactorFor([target, chain])))
      }
    })
    // A product may look for its primary before the first step.
    await scenario.body(system.given as never).catch((error: unknown) => {
      options.signal.throwIfAborted()
      asUnfit(error)
    })
  }
}

function lackingValue(step: Step, unread: Set<string>): string | undefined {
  const words = new Set(JSON.stringify(step).match(/\bHAYWIRE_\w+/g))
  const name = [...unread].find(one => one === step.compare?.toLowerCase() || words.has(variableOf('VALUE', one)))
  return name && `it needs ${name}, which was not read`
}

/** Later steps may use the name that a skipped one gives to its nodes. */
async function nameNodes({ step, faults }: Trial, t: ScenarioContext, injections: Injections): Promise<void> {
  const { as, on, fault = '' } = step
  if (as !== undefined) await injections.nodesOf(on ?? [faultNamed(fault, t, faults).victim ?? 'role all'], as)
}

function once({ within: _within, for: _for, ...step }: Step): Step {
  return step
}

async function resultOf(trial: Trial, story: TrialStory, take: () => Promise<unknown>): Promise<Result> {
  const { step, skipped, notJudged: doubt, faults: _, ...named } = trial
  story.seen = { outputs: [], pages: [] }
  story.reads = { asked: 0, answered: 0 }
  story.list = undefined
  const answer = await take().then(
    () => 'yes' as const,
    (error: unknown) => {
      if (error instanceof ExitError) throw error
      story.seen.observed ??= messageOf(error)
      return error instanceof ExpectationFailed ? 'no' : 'unknown'
    },
  )
  story.signal.throwIfAborted()
  // A confidential source has no output, and its fields must not be shown either.
  const seen = { ...story.seen, ...(story.seen.outputs.length === 0 && { pages: [] }) }
  if (skipped) return { ...named, answer: 'skipped', notes: [skipped], ...seen }
  // An error is one even without `expect`.
  const notJudged = step.do && answer !== 'yes' ? undefined : doubt
  const notes = [
    notJudged,
    step.within && answer !== 'yes' && `it was read once; a run waits up to ${step.within}`,
    step.for && `it was read once; in a run it must hold for ${step.for}`,
  ].flatMap(note => note || [])
  // A value may be missing only because the action that makes it was skipped.
  const { asked, answered } = story.reads
  const lacksOnlyValue = step.remember !== undefined && asked > 0 && answered === asked
  const isJudged = !notJudged || (answer === 'unknown' && !lacksOnlyValue)
  return {
    ...named,
    ...(isJudged ? { answer } : { answer: 'not-judged', ...(!step.do && { holdsNow: answer === 'yes' }) }),
    notes,
    ...seen,
  }
}

/** The outputs are masked already. */
function masked(result: Result, redacted: (text: string) => string): Result {
  const safe = (text: string): string => withoutSecrets(redacted(text))
  const { title, expected, observed, pages, values } = result
  return {
    ...result,
    title: safe(title),
    ...(expected && { expected: safe(expected) }),
    ...(observed && { observed: safe(observed) }),
    ...(values && { values: values.filter(({ place, check }) => redacted(place + check) === place + check) }),
    pages: pages.map(({ node, controls }) => ({
      node,
      controls: controls.map(({ kind, name, value }) => ({
        kind,
        name: safe(name),
        ...(value && { value: safe(value) }),
      })),
    })),
  }
}

function notingReads(access: Access, story: TrialStory): Access {
  return {
    ...access,
    async readSource(source, options) {
      if (options.isRole) return readSource(source, { ...options, access })
      story.reads.asked += 1
      const result = await readSource(source, { ...options, access })
      if (result.answer !== null) story.reads.answered += 1
      const [{ controls }, { node }] = [result.output, options]
      const place = {
        node: typeof node === 'string' ? nodeOf(access.target, node) : node,
        variables: options.variables,
      }
      if (options.called === stepSource) story.list ??= written => listingOf(written, result, place)
      if (controls) story.seen.pages.push({ node: typeof node === 'object' ? node.name : node, controls })
      return result
    },
  }
}
