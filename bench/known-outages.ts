// Causes outages of known length, and measures Haywire's error and how soon a wait ends afterwards, compared with
// fping.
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
      primitive: { name: 'one interval', samplesMs: [mainEndpoint(run).everyMs] },
      mostRatio: 1.5,
    },
    {
      name: 'notice that service is back',
      samplesMs: samplesOf(({ wokenMs }) => wokenMs),
      shown: 0.95,
      primitive: { name: "fping's next answer", samplesMs: samplesOf(({ pingedMs }) => pingedMs) },
      mostRatio: 8,
    },
  ]
}

interface Round {
  ownErrorMs: number
  pingErrorMs: number
  /** after the end of the outage */
  wokenMs: number
  pingedMs: number
}

/** The primary drops all packets to the endpoint's address. Its own health checks use lo and keep working. */
async function outage(active: string, id: string, run: Watched): Promise<Round> {
  const { clock, history } = run
  const endpoint = mainEndpoint(run)
  const beganAt = now(clock)
  const ping = fping(endpoint, clock)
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
  const pingedAt = ping.answers.find(t => t > (from + to) / 2)
  if (!seen || pingedAt === undefined) throw new Error(`an outage of ${dropMs} ms was not seen at all`)
  return {
    ownErrorMs: Math.abs(seen.ms - dropMs),
    pingErrorMs: Math.abs(pingSaidMs - dropMs),
    wokenMs: wokenAt - to,
    pingedMs: pingedAt - to,
  }
}
