// The child process that runs the scenarios as Vitest tests and sends their results to the `haywire` command.
import { startVitest, type TestCase } from 'vitest/node'
import { codeEnding } from '../../harness/host/code-ending.ts'
import { beginChannel, interruptChannel, paceChannel, readRunContext } from '../../harness/run-context.ts'
import type { FromPresenter, ToPresenter } from '../scenario/pauses.ts'
import type { ScenarioResult } from '../scenario/result.ts'
import { tell } from './thread.ts'
import { ignoreStopSignals } from '../../harness/host/stop-signals.ts'
import { stateDir } from '../../harness/host/state.ts'
import { redactOutput } from '../targets/console-secrets.ts'

/** Messages from the command: start; heal and stop; continue after a pause. */
export type ToRunner = 'begin' | 'interrupt' | { goOn: FromPresenter }
/** Sent to the command as soon as a scenario ends or has a question. */
export type WhileRunning = { ended: ScenarioResult } | ToPresenter
/**
 * Sent to the command at the end: each scenario's result, and any errors outside the scenarios. If the runner has
 * `died` before that, these are the results that it had sent, and the way it ended.
 */
export type FromRunner = { results: ScenarioResult[]; errors: string[]; died?: true }

declare module 'vitest' {
  interface TaskMeta {
    haywire?: ScenarioResult
  }
  interface ProvidedContext {
    contextPath: string
  }
}

if (process.send) {
  const people = new BroadcastChannel(paceChannel)
  people.onmessage = ({ data }: MessageEvent<ToPresenter>) => process.send?.(data)
  // If the command dies, the guardian starts healing, so no more faults may be injected.
  process.once('disconnect', () => process.exit(1))
  process.on('message', (message: ToRunner) => {
    if (message === 'begin') tell(beginChannel)
    else if (message === 'interrupt') tell(interruptChannel)
    else people.postMessage(message.goOn)
  })
  // Vitest starts in parallel with the guardian and the probes. The scenarios wait for `begin`.
  void runScenarios(process.argv[2] ?? '')
}

function tellEnding(test: TestCase): void {
  const ended = test.meta().haywire
  const message: WhileRunning | undefined = ended && { ended }
  if (message) process.send?.(message)
}

async function runScenarios(contextPath: string): Promise<void> {
  redactOutput(readRunContext(contextPath).target)
  // Vitest saves a token there as it starts, and the home folder may be read-only.
  const { XDG_DATA_HOME: usual } = process.env
  process.env.XDG_DATA_HOME = stateDir()
  const onInit = (): void => {
    if (usual === undefined) delete process.env.XDG_DATA_HOME
    else process.env.XDG_DATA_HOME = usual
    // By now, Vitest has added signal listeners that would exit without healing.
    ignoreStopSignals()
  }
  const vitest = await startVitest('test', [], {
    root: import.meta.dirname,
    config: false,
    include: [`scenarios.test${codeEnding}`],
    watch: false,
    // Caches would be written next to the code, which an installed package must not do.
    cache: false,
    fsModuleCache: false,
    pool: 'threads',
    maxWorkers: 1,
    isolate: false,
    // Node loads TypeScript faster than Vite transforms it.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Vitest tracks every later import for its watch mode, which would double the time that loading the harness takes.
    execArgv: ['--import', import.meta.resolve(`../scenario/conduct${codeEnding}`)],
    testTimeout: 0,
    hookTimeout: 0,
    reporters: ['default', { onInit, onTestCaseResult: tellEnding }],
    provide: { contextPath },
  })
  const modules = vitest.state.getTestModules()
  const results = modules.flatMap(module => [...module.children.allTests()].flatMap(test => test.meta().haywire ?? []))
  const errors = [...modules.flatMap(module => module.errors()), ...vitest.state.getUnhandledErrors()].map(error =>
    String((error as { stack?: string }).stack ?? error),
  )
  await new Promise<void>((resolve, reject) => {
    const answer: FromRunner = { results, errors }
    process.send?.(answer, error => (error ? reject(error) : resolve()))
  })
  await vitest.close()
  process.exit(0)
}
