// Changes that a correct cluster can show: noise keeps the pass, and missing evidence never fails it.
import type { History, SampleEvent } from '../../../harness/history/history.ts'
import { failed, isSample, withValue } from '../recording.ts'
import { replacing, roleProbes, samplesOf, succeeded, withFencing, withoutWrites, withPrimary } from './edits.ts'
import { clock, endpoint, hasVip, health, onlyIf, partly, role, status, upstream, write } from './facts.ts'
import { always, during, inside, nodes, serving, shaped } from './mutation.ts'
import type { Change, Mutation, Place, Shape, Where } from './mutation.ts'
import { marginMs } from './stretches.ts'

const passes = (where: Where, as: Shape[] = ['once']) => ({ expected: 'passes' as const, where, as })
const noFailure = (where: Where, as?: Shape[]) => ({ expected: 'does not fail' as const, where, as })
const inconclusive = (where: Where) => ({ expected: 'is inconclusive' as const, where })

/** A single sample can be the only evidence of a transition, so it is noise only outside the failover. */
const steady = during(['healthy', 'no quorum', ...serving])
const recovered = during(['recovered'])

const missing = {
  'role: not sampled': role.absent,
  'role: times out': role.timedOut,
  'health: times out': health.timedOut,
  'health: SSH is reset': health.reset,
  'upstream: times out': upstream.timedOut,
  'status: not sampled': status.absent,
  'endpoint: not sampled': endpoint.absent,
}

const flickers = {
  'role: flickers': onlyIf(({ part }) => part === 'primary', role.denied),
  'role: flickers in a poll': onlyIf(({ part }) => part === 'primary', role.deniedInPolls),
  'health: flickers': health.bad,
  'upstream: flickers': onlyIf(({ part }) => part !== 'primary', upstream.none),
  'status: flickers': status.empty,
  'status: crashes once': status.crashed,
}

export const noise: Mutation[] = [
  Object.entries(missing).flatMap(([name, change]) => [
    ...shaped(`${name} once`, ifItCanPass(name, change), passes(steady)),
    ...shaped(`${name} once`, change, passes(recovered, ['last sample'])),
    ...shaped(`${name} for a while`, change, noFailure(during(always))),
    { name: `${name} after the heal`, ...inconclusive(during(['rejoining'])), mutate: fromThenOn(change) },
  ]),
  Object.entries(flickers).flatMap(([name, change]) => [
    ...shaped(name, ifItCanPass(name, change), passes(during(serving))),
    ...shaped(name, change, noFailure(during(['healthy', 'recovered']), ['last sample'])),
  ]),
  shaped('upstream: a chain of standbys', upstream.oldPrimary, passes({ recovered: ['standby'] }, ['to the end'])),
  shaped('clock: not sampled', clock.absent, noFailure(during(always))),
  shaped('endpoint: a connection attempt is lost', endpoint.attemptLost, passes(steady, ['once', 'last sample'])),
  shaped('endpoint: one slow answer', endpoint.slow, passes(during(serving))),
  shaped('write: one is slow', write.slow, passes(during(serving, ['clients']))),
  shaped('write: 20 ms slower', write.slightlySlower, passes(during(serving, ['clients']), ['to the end'])),
  {
    name: 'write: a client keeps trying the faulted node',
    ...passes({ 'failed over': ['clients'] }),
    mutate: triesAll,
  },
  { name: 'write: a pause before the fault', ...passes({ recovered: ['clients'] }), mutate: pauses(300) },
  { name: 'write: a pause until the fault', ...noFailure({ recovered: ['clients'] }), mutate: pauses(0) },
  { name: 'role: a second election', ...passes({ 'failing over': ['standby'] }), mutate: winsFirst },
  { name: 'role: nobody sees the isolated node', ...inconclusive({ 'failed over': ['faulted'] }), mutate: isUnseen },
  {
    name: 'role: no source names a primary',
    expected: 'does not pass' as const,
    where: during(['healthy'], ['clients']),
    mutate: namesNobody,
  },
  { name: 'list: none was read', ...inconclusive({ 'failed over': ['clients'] }), mutate: listsNothing },
  { name: 'power: the BMC acts late', ...passes({ recovered: ['clients'] }), mutate: actsLate },
  { name: 'power: the BMC reports a fencing late', ...passes({ 'failing over': ['faulted'] }), mutate: reportsLate },
  { name: 'health: SSH is slow', ...passes(during(serving, nodes)), mutate: answersSlowly },
].flat()

function fromThenOn(change: Change<SampleEvent>): Mutation['mutate'] {
  return place => {
    const samples = inside(change.events(place), { from: place.stretch.from, to: Infinity })
    return samples.length > 0 ? change.apply(samples, place) : undefined
  }
}

/** A client that picks nodes itself fails a third of its writes, from the fault until just before the heal. */
function triesAll(place: Place): History | undefined {
  const { events, apply } = partly(write.unanswered)
  const span = { from: provenAt(place), to: place.stretch.to }
  return hasVip(place) ? undefined : apply(inside(events(place), span), place)
}

/** The clients send nothing for 3 s, until `leadMs` before the next fault. */
function pauses(leadMs: number): Mutation['mutate'] {
  return ({ history, stretch }) => {
    if (stretch.isLastRound) return undefined
    const to = history.find(({ type, t }) => type === 'fault' && t >= stretch.to)!.t - leadMs
    return withoutWrites(history, inside(succeeded(history, 'write'), { from: to - 3000, to }))
  }
}

/** The node is primary for a second, before the one that then stays primary. */
function winsFirst({ history, node, stretch: { to } }: Place): History | undefined {
  const last = samplesOf(history, /^word$/, node).at(-1)!.value as { holds: boolean }
  return last.holds ? undefined : withPrimary(history, node!, { from: to, to: to + 1000 })
}

function isUnseen(place: Place): History {
  const { history, node, stretch } = place
  const samples = inside(samplesOf(history, roleProbes, node), { from: provenAt(place), to: stretch.to + marginMs })
  return replacing(history, samples, sample => (sample.probe === 'word' ? failed(sample, 'unreachable') : []))
}

function namesNobody({ history }: Place): History {
  return history.map(event => (isSample(event, roleProbes) ? withValue(event, { holds: false }) : event))
}

function listsNothing({ history }: Place): History {
  return history.filter(event => !isSample(event, /^unlisted$/))
}

/** The next faults are requested 8 s earlier, and take effect when they did. */
function actsLate({ history, stretch: { to, isLastRound } }: Place): History | undefined {
  if (isLastRound) return undefined
  const proof = history.find(event => event.type === 'fault' && event.phase === 'proven' && event.t > to)!
  const early = inside(
    history.filter(({ type }) => type === 'fault' || type === 'step'),
    { from: to, to: proof.t },
  )
  return replacing(history, early, event => ({ ...event, t: event.t - 8000 }))
}

/** A BMC is asked every 5 s. Only a flight record shows that the node had stopped earlier. */
function reportsLate({ history, setting }: Place): History | undefined {
  return setting === 'no recorder' ? undefined : withFencing(history, ({ t }) => ({ t: t + 4000 }))
}

function answersSlowly({ history, node, stretch }: Place): History {
  const polls = inside(samplesOf(history, /^(word|upstream|shown-primary)$/, node), stretch)
  return replacing(history, polls, poll => ({ ...poll, tookMs: Math.max(1500, poll.tookMs ?? 0) }))
}

function provenAt({ history, stretch }: Place): number {
  return history.findLast(event => event.type === 'fault' && event.phase === 'proven' && event.t <= stretch.from)!.t
}

/**
 * The runner heals once the polls of roles and upstreams show that the standbys follow the new primary. A lost role
 * would have delayed that heal, which an edit cannot do, so the recording must have a poll to spare.
 */
function ifItCanPass(name: string, change: Change<SampleEvent>): Change<SampleEvent> {
  const hasSparePoll = ({ history, stretch: { phase, from, to, primary, nodes } }: Place): boolean =>
    phase !== 'failed over' ||
    nodes
      .filter(({ part }) => part === 'standby')
      .map(({ node }) => inside(samplesOf(history, /^upstream$/, node), { from, to: to + marginMs / 2 }))
      .every(polls => polls.length === 0 || polls.filter(({ value }) => isUpstream(value, primary)).length >= 2)
  return name.startsWith('role') ? onlyIf(hasSparePoll, change) : change
}

function isUpstream(value: unknown, node: string | undefined): boolean {
  return (value as { name?: string } | undefined)?.name === node
}
