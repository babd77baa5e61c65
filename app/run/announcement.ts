// Tells the webhook of one start and one end for each run, however many twins, workers and reruns the run has.
import { messageOf } from '../../harness/text/error-text.ts'
import { verdictInOneLine } from '../../reports/terminal/end-text.ts'
import type { JudgedRun } from '../../reports/verdict/conclusion.ts'
import { ExitError } from '../exit.ts'
import type { AnnouncedRun, Webhook } from './webhook.ts'

/**
 * `perform` awaits `starting` before each part of the run, so that alerts can be muted before the first fault. The end
 * is posted even if `perform` throws, so that they are unmuted.
 */
export async function announced<R extends JudgedRun>(
  webhook: Webhook,
  { scenarios, ...planned }: AnnouncedRun & { scenarios: string[] },
  perform: (starting: (part: AnnouncedRun) => Promise<void>) => Promise<R>,
): Promise<R> {
  let first: { part: AnnouncedRun; posted: Promise<void> } | undefined
  try {
    const run = await perform(part => {
      first ??= { part, posted: webhook.started(part, scenarios) }
      return first.posted
    })
    await webhook.ended(first?.part ?? planned, {
      verdict: run.verdict,
      exitCode: run.exitCode,
      summary: verdictInOneLine(run),
      scenarios: run.scenarios.map(({ id, verdict, countsAs }) => ({ id, verdict, countsAs })),
      expectedFailures: run.scope.expectedFailures,
    })
    return run
  } catch (error) {
    await webhook.ended(first?.part ?? planned, {
      verdict: 'error',
      summary: messageOf(error),
      ...(error instanceof ExitError && { exitCode: error.code }),
    })
    throw error
  }
}
