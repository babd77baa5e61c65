// The defects, each with the phases and nodes in which no correct cluster shows it.
import type { History, HistoryEvent } from '../../../harness/history/history.ts'
import { isSample, placed, withValue } from '../recording.ts'
import { replacing, roleProbes, samplesOf, succeeded, withFencing, withPrimary } from './edits.ts'
import { clock, endpoint, hasVip, health, onlyIf, partly, register, role, status, upstream, write } from './facts.ts'
import { always, anyone, during, inside, nodes, serving, shaped } from './mutation.ts'
import type { Change, Mutation, Place, Shape, Where } from './mutation.ts'

const fails = (where: Where, as?: Shape[]) => ({ expected: 'fails' as const, where, as })
/** For a history that a broken command, or a cluster that needs more time, would also produce. */
const noPass = (where: Where, as?: Shape[]) => ({ expected: 'does not pass' as const, where, as })

const recovered = during(['recovered'])
const besidePrimary = during(serving, ['standby', 'faulted'])
const clients = during(serving, ['clients'])
/** A standby may restart to follow the new primary, or pause to supply a node that rejoins. */
const inService = { ...during(serving, ['primary', 'clients']), recovered: anyone }
const informed = { ...during(serving, ['primary', 'standby', 'clients']), recovered: anyone }
const standbys: Where = { recovered: ['standby', 'faulted'] }
/** These follow enough good samples to prove that the cluster had recovered. */
const again: Shape[] = ['relapse', 'to the end']
const persistent: Shape[] = ['throughout', 'to the end']

export const defects: Mutation[] = [
  shaped('role: a second primary', role.claimed, fails(besidePrimary)),
  shaped('role: a second primary between the polls', role.claimedInRecord, noPass(besidePrimary)),
  shaped('role: a second primary that the recorder denies', role.claimedInPolls, noPass(besidePrimary)),
  shaped('role: a second primary that the recorder missed', role.claimedUnrecorded, fails(besidePrimary)),
  shaped('role: a second primary from the start', role.claimed, noPass({ healthy: ['standby'] }, ['throughout'])),
  { name: 'role: a brief second primary', ...fails(besidePrimary), mutate: overlaps },
  shaped('role: no primary', role.denied, noPass({ recovered: ['primary'] })),
  shaped('role: promoted without quorum', role.claimed, fails({ 'no quorum': ['standby'] }, ['relapse', 'bursts'])),
  { name: 'role: the old primary never steps down', ...fails({ 'failed over': ['faulted'] }), mutate: keepsRole },
  { name: 'role: a failback', ...fails(during(['rejoining', 'recovered'], ['faulted'])), mutate: takesOver },
  { name: 'role: a needless failover', ...fails(during(['rejoining', 'recovered'], ['standby'])), mutate: takesOver },

  shaped('health: unhealthy again', afterRejoining(health.bad), fails(recovered, again)),
  shaped('health: never stable', health.bad, noPass(recovered, ['throughout', 'bursts'])),
  shaped('health: never recovers', health.bad, noPass({ rejoining: nodes }, ['to the end'])),

  shaped('upstream: replication stops', upstream.none, fails(standbys, again)),
  shaped('upstream: never stable', upstream.none, noPass(standbys, ['throughout', 'bursts'])),
  shaped('upstream: a foreign host', upstream.foreign, noPass(recovered)),
  shaped('upstream: reversed', upstream.oldPrimary, fails({ recovered: ['primary'] }, again)),
  shaped(
    'upstream: the lost primary',
    upstream.oldPrimary,
    noPass({ 'failed over': ['standby', 'primary'] }, ['until the heal']),
  ),
  shaped('upstream: none from the start', upstream.none, noPass({ healthy: ['standby'] }, persistent)),
  shaped(
    'upstream: none after the failover',
    upstream.none,
    noPass({ 'failed over': ['standby'] }, ['until the heal', 'to the end']),
  ),

  shaped('status: names the wrong primary', status.wrong, noPass(informed)),
  shaped('status: names no primary', status.empty, noPass(recovered, persistent)),
  shaped('status: crashes', status.crashed, noPass(recovered, [...persistent, 'bursts'])),

  outage('endpoint: refuses', endpoint.refused),
  outage('endpoint: is silent', endpoint.silent),
  outage('endpoint: answers 500', endpoint.error),
  shaped('endpoint: answers 500 to a third', partly(endpoint.error), fails(recovered)),
  shaped('endpoint: is slow', endpoint.slow, fails(recovered, persistent)),
  shaped('clock: is an hour ahead', clock.wrong, fails(inService, persistent)),

  shaped('write: all are rejected', write.rejected, fails(clients)),
  shaped('write: none is answered', write.unanswered, fails(clients)),
  shaped('write: a third is rejected', partly(write.rejected), fails({ recovered: ['clients'] })),
  shaped('write: a third is not answered', partly(write.unanswered), fails({ recovered: ['clients'] })),
  shaped(
    'write: a third fails at a VIP for longer than the limit',
    onlyIf(place => hasVip(place) && place.setting === 'tight limits', partly(write.unanswered)),
    fails({ 'failed over': ['clients'] }, ['throughout']),
  ),
  shaped('write: slow', write.slow, fails({ recovered: ['clients'] }, persistent)),
  shaped(
    'write: lost after the failover',
    onlyIf(({ stretch }) => stretch.isLastRound, write.lost),
    fails(during(serving), ['once']),
  ),
  shaped(
    'write: lost in the failover',
    onlyIf(({ setting }) => setting !== 'generous limits', write.lost),
    fails(during(['healthy', 'failing over']), ['once']),
  ),
  {
    name: 'write: a standby acknowledges without quorum',
    ...fails({ 'no quorum': ['standby'] }),
    mutate: acknowledges,
  },

  shaped('register: updates fail', register.unwritable, noPass(clients, ['to the end'])),
  shaped('register: updates fail again', register.unwritable, fails(recovered)),
  shaped('register: reads fail', register.unreadable, noPass(during(serving), ['to the end'])),
  shaped('register: reads fail again', register.unreadable, fails(recovered)),
  shaped('register: a value that nobody wrote', register.invented, noPass(during(always), ['once'])),
  { name: 'register: a stale read', ...fails(during(serving)), mutate: readsStale },
  { name: 'list: stale', ...fails({ 'failed over': ['clients'] }), mutate: listsStale },

  { name: 'fencing: of a healthy node', ...fails({ ...during(serving, ['standby']), ...standbys }), mutate: reboots },
  { name: 'fencing: after the takeover', ...fails({ 'failing over': ['faulted'] }), mutate: isFencedLate },
  { name: 'fencing: never happens', ...noPass({ 'failing over': ['faulted'] }), mutate: isNotFenced },
  { name: 'inSync: differs', ...fails(during(always, ['clients'])), mutate: failsAssertion(/^nodes-stay-in-sync$/) },
  {
    name: 'status: an assertion fails',
    ...fails(during(always, ['clients'])),
    mutate: failsAssertion(/^named-checks/),
  },

  {
    name: 'limit: the outage exceeds it',
    ...fails({ 'failing over': ['clients'] }),
    mutate: outlasts(endpoint.refused),
  },
  {
    name: 'limit: the write stall exceeds it',
    ...fails({ 'failing over': ['clients'] }),
    mutate: outlasts(write.rejected),
  },
  { name: 'limit: recovery exceeds it', ...fails({ rejoining: nodes }), mutate: outlasts(health.bad) },
].flat()

/** An outage that fills the whole phase could also be a recovery that needs more time. */
function outage<E extends HistoryEvent>(name: string, change: Change<E>): Mutation[] {
  return [
    ...shaped(name, change, fails(inService, [...again, 'bursts'])),
    ...shaped(`${name} for a whole phase`, change, noPass(inService, ['throughout'])),
  ]
}

/** For less than one poll's period. */
function overlaps(place: Place): History | undefined {
  const { events, apply } = role.claimed
  const samples = inside(events(place), placed(place.stretch, 1800, place.share))
  return samples.length >= 3 ? apply(samples, place) : undefined
}

function keepsRole({ history, node, stretch }: Place): History {
  const samples = inside(samplesOf(history, roleProbes, node), { from: 0, to: stretch.to })
  return replacing(history, samples, sample => withValue(sample, { holds: true }))
}

/** A node that rejoins can take over only at the end of that phase. */
function takesOver({ history, node, stretch, share }: Place): History | undefined {
  const from = stretch.phase === 'rejoining' ? stretch.to - 500 : placed(stretch, 4000, share).from
  return stretch.isLastRound ? withPrimary(history, node!, { from, to: Infinity }) : undefined
}

/** One more record is acknowledged and stored, by a node that was not primary when it lost quorum. */
function acknowledges({ history, node, stretch, share }: Place): History | undefined {
  const lastRole = samplesOf(history, /^word$/, node).findLast(({ t }) => t < stretch.from - 2000)
  if ((lastRole?.value as { holds?: boolean } | undefined)?.holds !== false) return undefined
  const { from: t } = placed({ from: stretch.from + 3000, to: stretch.to }, 3000, share)
  const { value } = succeeded(history, 'write').findLast(op => op.t < stretch.from)!
  const moved = history.filter(event => event.type === 'op').filter(op => op.value === value)
  return replacing(history, moved, op => ({ ...op, client: 'records-0', t: op.phase === 'ok' ? t + 20 : t }))
}

/** A read returns a value that an acknowledged update had replaced before the read began. */
function readsStale({ history, node, stretch, share }: Place): History | undefined {
  if (!history.some(event => event.type === 'scenario' && event.promises?.includes('no-stale-reads'))) return undefined
  const reads = inside(succeeded(history, 'get'), stretch).filter(op => op.node === node)
  const read = reads[Math.floor(share * reads.length)]
  const lastBefore = (t: number) =>
    succeeded(history, 'set').findLast(op => op.key === read?.key && op.t + op.tookMs! < t)
  const newer = read && lastBefore(read.t)
  const older = newer && lastBefore(newer.t)
  return read && older && replacing(history, [read], op => ({ ...op, value: older.value }))
}

function listsStale({ history }: Place): History {
  const lists = samplesOf(history, /^unlisted$/, undefined)
  const missing = succeeded(history, 'write').flatMap(({ t, value }) => (t < lists[0]!.t ? [value] : []))
  return replacing(history, lists, list => withValue(list, { missing }))
}

/** A cluster that regains quorum may still carry out a pending fencing in its first seconds. */
function reboots({ history, node = '', stretch, share }: Place): History {
  const pendingMs = stretch.phase === 'recovered' ? 4000 : 0
  const { from, to } = placed({ ...stretch, from: stretch.from + pendingMs }, 2000, share)
  return [
    ...history,
    { t: to - 100, type: 'power', node, action: 'reboot', after: from, detail: `${node} rebooted` },
    { t: to, type: 'power', node, action: 'back', after: to - 100, detail: `${node} has booted` },
  ]
}

function isFencedLate({ history, setting, stretch: { to } }: Place): History | undefined {
  return setting === 'no recorder' ? undefined : withFencing(history, () => ({ after: to + 3000, t: to + 4000 }))
}

/** The node falls silent as primary, but nothing shows that it lost power. */
function isNotFenced({ history }: Place): History | undefined {
  if (!history.some(({ type }) => type === 'power')) return undefined
  return history.filter(event => event.type !== 'power' && !isSample(event, /^power$/))
}

function failsAssertion(check: RegExp): Mutation['mutate'] {
  return ({ history, stretch, share }) => {
    const steps = inside(
      history.filter(event => event.type === 'step'),
      stretch,
    ).filter(step => step.outcome === 'pass' && check.test(step.check ?? ''))
    const step = steps[Math.floor(share * steps.length)]
    return step && replacing(history, [step], one => ({ ...one, outcome: 'fail' }))
  }
}

/** The transition misses its tight limit by 6 s. The test host is busy, but every probe is on time. */
function outlasts<E extends HistoryEvent>({ events, apply }: Change<E>): Mutation['mutate'] {
  return place => {
    const chosen = inside(events(place), { from: place.stretch.from, to: place.stretch.to + 16_000 })
    if (place.setting !== 'tight limits' || chosen.length === 0) return undefined
    return apply(chosen, place).map(event => (isSample(event, /^host$/) ? withValue(event, { waitMs: 200 }) : event))
  }
}

/** Leaves out the 15 s in which a returning node may begin one restart, as a part of rejoining. */
function afterRejoining<E extends HistoryEvent>(change: Change<E>): Change<E> {
  return {
    ...change,
    events(place) {
      const { back = -Infinity } = place.stretch.nodes.find(({ node }) => node === place.node) ?? {}
      return change.events(place).filter(({ t }) => t > back + 15_000)
    },
  }
}
