// Starts the child process that conducts the scenarios of a run.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { codeEnding } from '../../harness/host/code-ending.ts'
import { leanNode } from '../../harness/host/helper-process.ts'
import { projectRoot } from '../project.ts'
import type { OpenQuestion } from '../scenario/pauses.ts'
import type { ScenarioResult } from '../scenario/result.ts'
import type { FromRunner, ToRunner, WhileRunning } from './runner.ts'

export interface Runner {
  tell(message: ToRunner): void
  kill(): void
  /** The listener is called as soon as a scenario ends. */
  onEnded(listener: (result: ScenarioResult) => void): void
  /** The listener is called when a question opens, and without one when it closes. */
  onQuestion?(listener: (question: OpenQuestion | undefined) => void): void
  ended: Promise<FromRunner>
}

/** The runner loads its code at once, but waits for `begin` until the guardian and the probes are ready. */
export function startRunner(contextPath: string, runDir: string): Runner {
  const logPath = join(runDir, 'evidence', 'runner.log')
  const log = openSync(logPath, 'a')
  // In its own process group, the runner does not get the terminal's Ctrl-C. This process asks it to heal and stop.
  const runner = spawn(process.execPath, [...leanNode, join(import.meta.dirname, `runner${codeEnding}`), contextPath], {
    cwd: projectRoot,
    detached: true,
    stdio: ['ignore', log, log, 'ipc'],
  })
  closeSync(log)
  let answer: FromRunner | undefined
  const results: ScenarioResult[] = []
  runner.on('message', (message: WhileRunning | FromRunner) => {
    if ('ended' in message) results.push(message.ended)
    if ('results' in message) answer = message
  })
  const ended = once(runner, 'exit').then(
    ([code, killedBy]): FromRunner =>
      answer ?? {
        results,
        died: true,
        errors: [
          `the runner exited with ${(killedBy as string | null) ?? `exit code ${String(code)}`}; its log: ${logPath}`,
        ],
      },
  )
  return {
    tell: message => void (runner.connected && runner.send(message)),
    kill: () => void runner.kill('SIGKILL'),
    onEnded(listener) {
      runner.on('message', (message: WhileRunning | FromRunner) => {
        if ('ended' in message) listener(message.ended)
      })
    },
    onQuestion(listener) {
      runner.on('message', (message: WhileRunning | FromRunner) => {
        if ('question' in message) listener(message.question ?? undefined)
      })
      runner.once('exit', () => listener(undefined))
    },
    ended,
  }
}
