// Measures how late the endpoint probe runs, compared with a bare probe. This limits the precision of outage times.
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { percentile99 } from '../harness/probes/schedule.ts'
import { now } from '../harness/time/clock.ts'
import { mainEndpoint } from './bench.ts'
import type { Figure } from './figure.ts'
import type { Watched } from './watched.ts'

const idleRounds = 5
const roundMs = 10_000

/** A dozen late ticks decide a p99, so a single round says more about the host than about the probe. */
export async function idleLateness(run: Watched): Promise<Figure> {
  const [own, bare]: [number[], number[]] = [[], []]
  for (let round = 0; round < idleRounds; round += 1) {
    const { figure } = await lateness('idle', run, () => pause(roundMs, undefined, { signal: run.signal }))
    own.push(percentile99(figure.samplesMs))
    bare.push(percentile99(figure.primitive.samplesMs))
  }
  return {
    name: `probe every ${mainEndpoint(run).everyMs} ms, idle: p99 delay`,
    samplesMs: own,
    shown: 0.5,
    primitive: { name: 'a bare probe', samplesMs: bare },
    mostRatio: 1.5,
  }
}

export async function lateness<T>(
  when: string,
  run: Watched,
  during: () => Promise<T>,
): Promise<{ result: T; figure: Figure }> {
  const { everyMs, host, port } = mainEndpoint(run)
  const script = join(import.meta.dirname, 'bare-probe.ts')
  const bare = spawn(process.execPath, [script, String(everyMs), host, String(port)], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const said = text(bare.stdout)
  const from = now(run.clock)
  try {
    const result = await during()
    const samplesMs = await delaysSince(from, run)
    bare.stdin.end()
    return {
      result,
      figure: {
        name: `probe every ${everyMs} ms, ${when}: delay`,
        samplesMs,
        shown: 0.99,
        primitive: { name: 'a bare probe', samplesMs: JSON.parse(await said) as number[] },
      },
    }
  } finally {
    bare.kill()
  }
}

/** How late each sample of the endpoint probe began, in ms. */
export async function delaysSince(from: number, run: Watched): Promise<number[]> {
  const probe = `${mainEndpoint(run).name}-tcp`
  const { events } = await run.seenSince(from)
  return events.flatMap(event =>
    event.type === 'sample' && event.probe === probe && event.from === 'harness' ? (event.slipMs ?? 0) : [],
  )
}
