// `haywire try`: reads one source, or the checks of a test plan, without a fault, and shows what Haywire sees.
import { join, resolve } from 'node:path'
import { Command } from 'commander'
import { registeredRuns } from '../../harness/host/run-registry.ts'
import type { Target } from '../../harness/target/target.ts'
import { plain } from '../../reports/redact.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { runsDir } from '../project.ts'
import { requireEmpty, stamp, unused } from '../run/folder.ts'
import { holdLab } from '../run/hold-lab.ts'
import { listenForInterrupts } from '../run/interrupts.ts'
import { hideSecretsOf } from '../targets/console-secrets.ts'
import { attach } from '../targets/containers/attach.ts'
import { requireFree } from '../targets/lock.ts'
import { placesOf } from '../targets/places.ts'
import { openTarget, type OpenTarget } from '../targets/open-target.ts'
import { withShardsIfFound } from '../targets/shards.ts'
import { locatedIfReachable } from '../targets/reachable.ts'
import { examples } from './help.ts'
import { collect } from './options.ts'
import { requireConsent } from './try/consent.ts'
import { performTrials } from './try/perform.ts'
import { namesPlan, trialsOfPlan } from './try/plan.ts'
import { describeResult, summaryOf } from './try/print.ts'
import { answerOf, type Result, type Trial } from './try/trial.ts'
import { typedTrial } from './try/typed.ts'

interface Options {
  target: string
  on: string[]
  case?: string[]
  yes?: string
  out?: string
  json?: boolean
}

const exitCodeOf = { yes: exitCodes.pass, no: exitCodes.failed, unknown: exitCodes.inconclusive }

export function tryCommand(): Command {
  return new Command('try')
    .argument('<what>', "a command, a source or step in YAML, the name of one of the target's checks, or a plan file")
    .requiredOption('--target <target>', 'a target file, or a twin to start')
    .option('--on <node>', 'the node, device or role to ask, in place of the primary (repeatable)', collect, [])
    .option('--case <id...>', 'try only these cases of the test plan')
    .option('--yes <name>', "confirm, with the target's name, what Haywire cannot know to be read-only")
    .option('--out <dir>', 'folder for screenshots, new or empty (default: runs/try/<UTC>)')
    .option('--json', 'print the result as JSON')
    .addHelpText(
      'after',
      examples(
        "try 'show failover' --target lab.yaml --yes lab",
        "try '{ page: /status, field: State, equals: Normal }' --target lab.yaml --yes lab",
        'try plan.yaml --target lab.yaml --yes lab --case 5.1',
      ),
    )
    .addHelpText('after', '\nExit codes: 0 yes, 1 no, 2 usage error, 3 the cluster is not ready, 4 unknown.')
    .action(tryOut)
}

async function tryOut(what: string, options: Options): Promise<void> {
  const { out, json, yes } = options
  const opened = openTarget(options.target)
  const trials = await trialsOf(what, opened.described, options)
  hideSecretsOf({ ...opened.described, testPlan: { trials } })
  if (opened.real) requireConsent(trials.flat(), opened.real, yes)
  if (out !== undefined) requireEmpty(out)
  const folder = resolve(out ?? unused(join(runsDir(), 'try', stamp())))
  const print = (text: string): void => void (json ? process.stderr : process.stdout).write(`${plain(text)}\n`)
  const interrupts = listenForInterrupts(() => undefined)
  const signal = interrupts.interrupted
  interrupts.abandoned.addEventListener('abort', () => process.exit(exitCodes.interrupted))
  const results: Result[] = []
  try {
    await using cleanup = new AsyncDisposableStack()
    const target = await connect(opened, cleanup, { say: print, signal, yes })
    const found = (result: Result): void => {
      results.push(result)
      print(describeResult(result))
    }
    await performTrials(trials, target, { folder, signal, found })
  } catch (error) {
    throw signal.aborted && !(error instanceof ExitError) ? new ExitError(exitCodes.interrupted, 'interrupted') : error
  } finally {
    interrupts.stop()
  }
  const answer = answerOf(results)
  if (namesPlan(what)) print(summaryOf(results))
  if (json)
    process.stdout.write(`${JSON.stringify({ target: opened.described.name, answer, steps: results }, null, 2)}\n`)
  process.exitCode = exitCodeOf[answer]
}

async function trialsOf(what: string, target: Target, { on, case: cases }: Options): Promise<Trial[][]> {
  if (namesPlan(what)) {
    if (on.length > 0) throw new ExitError(exitCodes.usage, '--on does not apply to a plan, whose steps have `on`')
    return trialsOfPlan(what, target, cases)
  }
  if (cases) throw new ExitError(exitCodes.usage, '--case applies only to a test plan')
  return [[await typedTrial(what, target, on)]]
}

/** Unlike a run, it does not inspect the nodes of a real cluster first, which would take longer than the step. */
async function connect(
  opened: OpenTarget,
  cleanup: AsyncDisposableStack,
  { yes, ...options }: { say(text: string): void; signal: AbortSignal; yes: string | undefined },
): Promise<Target> {
  const { real } = opened
  if (!real) return cleanup.adopt(await opened.up({ ...options, defects: [] }), twin => twin.down()).target
  requireFree(real.name, await placesOf(real))
  if (registeredRuns().some(({ target }) => target === real.name))
    throw new ExitError(exitCodes.unfit, `an earlier run may have left faults on ${real.name}. Run \`haywire heal\`.`)
  // Taking a shared lab also heals it, which needs consent.
  if (yes !== undefined) cleanup.use(await holdLab(real, { ...options, doing: 'haywire try' }))
  return withShardsIfFound(cleanup.use(await attach(await locatedIfReachable(real), options)).target, options)
}
