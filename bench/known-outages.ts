// Causes outages of known length. It compares Haywire's error with fping's, and measures how soon a wait ends.
import { scenarioOutagesByObserver } from '../harness/systems/checks.ts'
import { now, sinceStart } from '../harness/time/clock.ts'
import { mainEndpoint, roles } from './bench.ts'
import type { Figure } from './figure.ts'
import { fping } from './fping.ts'
import { dropMs, timedDrop } from './timed-drop.ts'
import type { Watched } from './watched.ts'

export async function knownOutages(run: Watched, times = 10): Promise<Figure[]> {
  const { active } = await roles(run)
  const rounds: Round[] = []
  for (let round = 0; round < times; round += 1) rounds.push(await outage(active, `${round}`, run))
  const samplesOf = (read: (round: Round) => number): number[] => rounds.map(read)
  const oneInterval = { name: 'one interval', samplesMs: [mainEndpoint(run).everyMs] }
  return [
    {
      name: `outage of ${dropMs / 1000} s: error of the measured length`,
      samplesMs: samplesOf(({ ownErrorMs }) => ownErrorMs),
      shown: 1,
      // No limit: both sample at the same rate, so an undisturbed fping is as exact as Haywire.
      primitive: { name: 'fping -o', samplesMs: samplesOf(({ pingErrorMs }) => pingErrorMs) },
    },
    {
      name: `outage of ${dropMs / 1000} s: error in sampling intervals`,
      samplesMs: samplesOf(({ ownErrorMs }) => ownErrorMs),
      shown: 1,
      primitive: oneInterval,
      mostRatio: 1.5,
    },
    {
      name: 'notice that service is back',
      samplesMs: samplesOf(({ wokenMs }) => wokenMs),
      shown: 0.95,
      // fping's next answer is no baseline: by chance, it comes at any time within that interval.
      primitive: oneInterval,
      mostRatio: 8,
    },
  ]
}

interface Round {
  ownErrorMs: number
  pingErrorMs: number
  /** after the end of the outage */
  wokenMs: number
}

/** The primary drops all packets to the endpoint's address. Its own health checks use lo and keep working. */
async function outage(active: string, id: string, run: Watched): Promise<Round> {
  const { clock, history } = run
  const endpoint = mainEndpoint(run)
  const beganAt = now(clock)
  const ping = fping(endpoint)
  const wokenAfterSilence = async (): Promise<number> => {
    await run.untilEndpoint(false, '10s')
    await run.untilEndpoint(true, '10s')
    return now(clock)
  }
  const [wokenAt, start] = await Promise.all([
    wokenAfterSilence(),
    timedDrop(active, `iif != lo ip daddr ${endpoint.host}`, run),
  ])
  const from = sinceStart(clock, start)
  const to = from + dropMs
  const fault = { type: 'fault', id, fault: 'known-outage', node: active } as const
  history.append({ ...fault, t: from, phase: 'requested', effect: 'cut-off' }, { ...fault, t: to, phase: 'healed' })
  const view = await run.seenSince(beganAt)
  const pingSaidMs = await ping.stop()
  const seen = scenarioOutagesByObserver(view).find(
    ({ seenBy, ms }) => seenBy === `${endpoint.name}-tcp from harness` && ms > 0,
  )
  if (!seen) throw new Error(`an outage of ${dropMs} ms was not seen at all`)
  return {
    ownErrorMs: Math.abs(seen.ms - dropMs),
    pingErrorMs: Math.abs(pingSaidMs - dropMs),
    wokenMs: wokenAt - to,
  }
}
