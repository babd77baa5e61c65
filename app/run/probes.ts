// Starts the probes in their own process, and detects if it exits early.
import { join } from 'node:path'
import { codeEnding } from '../../harness/host/code-ending.ts'
import type { Journal } from '../../harness/leases/journal.ts'
import { startHelper } from '../../harness/host/helper-process.ts'
import { readRunContext } from '../../harness/run-context.ts'

export interface ProbeProcess {
  readonly pid: number
  /** Resolves when the process exits. `crash` is set if it was not asked to, which makes the history unreliable. */
  readonly ended: Promise<{ crash?: string }>
  /** Resolves once all samples are in the history. */
  stop(): Promise<void>
}

/** The same as for the guardian, which loads the same code at the same time. On a busy host that takes over 20 s. */
const readyLimitMs = 60_000
/** The process exits within 12 s unless it is stuck. */
const stopLimitMs = 17_000

/** Resolves once the first endpoint probe has started. */
export async function startProbes({
  contextPath,
  journal,
}: {
  contextPath: string
  journal: Pick<Journal, 'startedProcess'>
}): Promise<ProbeProcess> {
  const { runDir } = readRunContext(contextPath)
  const log = join(runDir, 'probes.log')
  const helper = await startHelper(join(import.meta.dirname, `probes-process${codeEnding}`), [contextPath], {
    called: 'the process of the probes',
    log,
    readyLimitMs,
  })
  const { child, identity, pipe, exited } = helper
  const noteEnd = journal.startedProcess({ id: `probes-${identity.pid}`, ...identity, what: 'the probes' })
  let asked = false
  const ended = exited.then(how => {
    noteEnd()
    return asked ? {} : { crash: `the probes ended in the middle of the run (${how}); see ${log}` }
  })
  const stop = async (): Promise<void> => {
    asked = true
    pipe.end()
    const limit = setTimeout(() => child.kill('SIGKILL'), stopLimitMs)
    await ended
    clearTimeout(limit)
  }
  try {
    await helper.ready
  } catch (error) {
    await stop()
    throw error
  }
  return { pid: identity.pid, ended, stop }
}
