// Owns the SSM simulator and its folder. It outlives its parent, so that after a kill -9 the guardian can still heal the
// run, and then it removes everything.
import { mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isAlive, type ProcessIdentity } from '../../harness/host/process-identity.ts'
import { registeredRuns } from '../../harness/host/run-registry.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { aborted, limited } from '../../harness/time/deadline.ts'
import { eventually } from '../../harness/time/eventually.ts'
import { startOnLoopback } from '../../test/stand-ins/ssm/loopback.ts'
import type { Defect } from '../../test/stand-ins/ssm/settings.ts'

/** The only message to the parent. Runs must use `folder` as their XDG_STATE_HOME. */
export type Started = { folder: string; target: object } | { error: string }

/** The servers need about 20 s. */
const startLimitMs = 120_000

const released = new AbortController()
for (const event of ['disconnect', 'SIGTERM']) process.on(event, () => released.abort())
if (process.connected) await serve().catch((error: unknown) => tell({ error: messageOf(error) }))
process.channel?.unref()

async function serve(): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-simulator-'))
  process.env.XDG_STATE_HOME = folder.path
  using start = limited(startLimitMs, released.signal)
  await using simulator = await startOnLoopback(folder.path, {
    broken: process.argv[2] as Defect | '',
    signal: start.signal,
  })
  tell({ folder: folder.path, target: simulator.target })
  // Not Node's `util.aborted`, whose wait is garbage-collected together with the simulator.
  await aborted(released.signal).catch(() => undefined)
  await guardiansEnd()
}

function tell(started: Started): void {
  // The callback ignores the error of a parent that is gone.
  process.send?.(started, () => undefined)
}

/** A guardian that cannot heal would go on trying to reach servers that no longer exist, so it is killed. */
async function guardiansEnd(): Promise<void> {
  const guardians = registeredRuns().flatMap(({ guardian }) => guardian ?? [])
  const alive = (): ProcessIdentity[] => guardians.filter(guardian => isAlive(guardian))
  await eventually(
    'the guardian has exited',
    async () => ({ value: undefined, satisfied: alive().length === 0, observed: `${alive().length} running` }),
    { within: '60s', signal: new AbortController().signal },
  ).catch(() => {
    for (const { pid } of alive()) process.kill(pid, 'SIGKILL')
  })
}
