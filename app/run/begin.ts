// Writes the files that every process of a run starts from: the context, and the history with its first event.
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { HistoryWriter, type RunPlan } from '../../harness/history/history.ts'
import { sharedContextPath, writeRunContext, type RunContext } from '../../harness/run-context.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { RunClock } from '../../harness/time/clock.ts'
import type { StartedRun } from '../../reports/test-plan/earlier-runs.ts'
import { heldEpoch } from '../fleet/held.ts'
import { lackedBy } from '../catalogue/capabilities.ts'
import type { Suite } from '../../reports/verdict/resumed.ts'
import { ownIdentity } from '../../harness/host/process-identity.ts'
import { redactJson } from '../../reports/redact.ts'
import { dropOriginals, originalsOf, type RunIdentity } from '../targets/redaction.ts'
import { masksOf } from '../targets/run-masks.ts'

/** Disposing of it deletes the unmasked files, unless healing still needs them. */
export interface BegunRun extends Disposable {
  identity: RunIdentity
  context: RunContext
  contextPath: string
  history: HistoryWriter
}

/** What a run records so that it can be resumed. */
export interface Lineage {
  cluster: string[]
  targetDigests: Record<string, string>
  suite?: Suite
  /** the runs that it continues, oldest first */
  earlier: StartedRun[]
}

/** Throws if the run's folder cannot be written. */
export function beginRun(
  clock: RunClock,
  run: Pick<
    RunContext,
    | 'runDir'
    | 'target'
    | 'seed'
    | 'scenarios'
    | 'without'
    | 'until'
    | 'defects'
    | 'paced'
    | 'budget'
    | 'attended'
    | 'needPerson'
    | 'expectedFailures'
  >,
  plan?: RunPlan,
  { cluster, targetDigests, suite, earlier = [] }: Partial<Lineage> = {},
): BegunRun {
  const { runDir, target, seed } = run
  const epoch = heldEpoch(target.name)
  const identity = { contextPath: sharedContextPath(run), harness: ownIdentity() }
  const originals = originalsOf(identity)
  const context: RunContext = {
    run: runDir.split('/').at(-1) ?? runDir,
    historyPath: join(runDir, 'history.jsonl'),
    evidenceDir: join(runDir, 'evidence'),
    journalPath: join(originals, 'journal.jsonl'),
    startNs: String(clock.startNs),
    startUtc: clock.startUtc,
    ...(epoch === undefined ? {} : { epoch }),
    ...(plan?.expectedFailures && !plan.strict && { excused: plan.expectedFailures }),
    ...run,
  }
  const masks = masksOf(target)
  const shared = { ...context, journalPath: join(runDir, 'journal.jsonl') }
  writeFileSync(identity.contextPath, `${redactJson(JSON.stringify(shared, null, 2), masks.text)}\n`)
  const contextPath = join(originals, 'context.json')
  mkdirSync(originals, { recursive: true, mode: 0o700 })
  writeRunContext(contextPath, context)
  const history = new HistoryWriter(context.historyPath, clock, masks)
  const { name, system, twin, client, power, dataDirectories } = target
  const ownReadings = [
    ...Object.keys(target.readings ?? {}),
    ...Object.keys(target.words ?? {}).map(key => `labels.${key}`),
  ]
  const resumes = earlier.map(({ folder, run }) => ({
    path: relative(realpathSync(runDir), folder),
    startedAt: run.clock.utc,
  }))
  history.append({
    type: 'run',
    run: context.run,
    target: {
      name,
      system,
      twin,
      ...(target.twinOf && { twinOf: target.twinOf }),
      ...(target.simulator && { simulator: true }),
      ...(target.ignoreFirewallRules && { ignoreFirewallRules: target.ignoreFirewallRules }),
      ...(target.notApplicable && { notApplicable: target.notApplicable }),
      ...(ownReadings.length > 0 && { ownReadings }),
      ...(target.untested && { untested: target.untested }),
      ...systemOf(target).noted(target),
      client: client !== undefined,
      lacks: lackedBy(target),
      ...(power && { power: power.driver }),
      ...(dataDirectories && { dataDirectories }),
      nodes: target.nodes.map(({ name, addresses, role, site }) => ({
        name,
        addresses,
        ...(role && { role }),
        ...(site && { site }),
      })),
    },
    bounds: target.bounds,
    seed,
    clock: { monotonicNs: context.startNs, utc: clock.startUtc },
    ...(plan && { plan }),
    ...(suite && { suite }),
    ...(cluster && { cluster, targetDigests }),
    ...(resumes.length > 0 && { resumes }),
  })
  return { identity, context, contextPath, history, [Symbol.dispose]: () => dropOriginals(identity) }
}
