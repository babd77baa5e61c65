// Checks that ten viewers of the dashboard do not delay the probes. Rounds with and without viewers alternate, so that
// a busy moment of the host does not count against either.
import { setTimeout as pause } from 'node:timers/promises'
import { openDashboard } from '../app/cli/dashboard-server.ts'
import { percentile99 } from '../harness/probes/schedule.ts'
import { now } from '../harness/time/clock.ts'
import { mainEndpoint } from './bench.ts'
import type { Figure } from './figure.ts'
import { delaysSince } from './lateness.ts'
import type { Watched } from './watched.ts'

const viewers = 10
const rounds = 9
const roundMs = 3000

export async function watchedByMany(run: Watched): Promise<Figure> {
  const [watched, unwatched]: [number[], number[]] = [[], []]
  for (let round = 0; round < rounds; round += 1) {
    watched.push(await withViewers(run, () => delayInOneRound(run)))
    unwatched.push(await delayInOneRound(run))
  }
  return {
    name: `probe every ${mainEndpoint(run).everyMs} ms, with ${viewers} viewers of the dashboard: p99 delay`,
    samplesMs: watched,
    shown: 0.5,
    primitive: { name: 'without them', samplesMs: unwatched },
    mostRatio: 1.5,
  }
}

async function delayInOneRound(run: Watched): Promise<number> {
  const from = now(run.clock)
  await pause(roundMs, undefined, { signal: run.signal })
  return percentile99(await delaysSince(from, run))
}

async function withViewers<T>(run: Watched, measure: () => Promise<T>): Promise<T> {
  const dashboard = await openDashboard({ language: 'en' })
  dashboard.show({ runDir: run.runDir, clock: run.clock, secrets: [], lasts: true })
  const [place = '', secret = ''] = dashboard.viewers.split('#')
  const over = new AbortController()
  const following = Array.from({ length: viewers }, () => follow(`${place}run/changes`, secret, over.signal))
  try {
    return await measure()
  } finally {
    over.abort()
    await Promise.allSettled(following)
    await dashboard.close()
  }
}

/** Reads the full stream, as a browser does. */
async function follow(url: string, secret: string, signal: AbortSignal): Promise<void> {
  const { ok, status, body } = await fetch(url, { headers: { Authorization: `Bearer ${secret}` }, signal })
  if (!ok || !body) throw new Error(`the dashboard answered ${status}`)
  for await (const _ of body) signal.throwIfAborted()
}
