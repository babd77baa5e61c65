// The dashboard knows the direction of replication of a product that reports it with a node's role.
import { expect, test } from 'vitest'
import type { HistoryEvent, RunEvent } from '../../../harness/history/history.ts'
import { presentation } from '../../../harness/systems/ssm/presentation.ts'
import { ChangeBuilder } from '../../../reports/dashboard/change-builder.ts'
import { upstreamNow } from '../../../reports/dashboard/page/replication.js'
import { Tape } from '../../../reports/dashboard/page/tape.js'
import { begin } from '../literal.ts'

const run = begin[0] as RunEvent
const address = Object.values(run.target.nodes[0]?.addresses ?? {})[0]
const sample = (t: number, probe: string, value: object): HistoryEvent => ({
  t,
  type: 'sample',
  probe,
  node: 'b',
  value,
})
const streaming = sample(1, 'sql', { inRecovery: true, receiver: { status: 'streaming', senderHost: address } })
const slave = sample(1, 'console', { replication: { role: 'slave', peer: { name: 'a', address } } })
const off: HistoryEvent = {
  t: 2,
  type: 'fault',
  id: 'f',
  fault: 'power-off',
  node: 'a',
  phase: 'proven',
  effect: 'off',
}

test.for([
  { seen: 'the database streams', events: [streaming], upstream: 'a' },
  { seen: 'the console names its peer', events: [slave], upstream: 'a' },
  { seen: 'the stream has ended', events: [streaming, sample(2, 'sql', { inRecovery: true })], upstream: undefined },
  { seen: 'the peer is off', events: [slave, off], upstream: undefined },
])('$seen', ({ events, upstream }) => {
  const builder = new ChangeBuilder(() => ({ ...presentation, checks: [] }), { outages: () => [], made: () => [] })
  const tape = new Tape()
  tape.add(builder.take([run, ...events]))
  expect(upstreamNow(tape.at(Infinity), 'b')).toBe(upstream)
})
