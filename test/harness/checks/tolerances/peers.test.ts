// The edges of the tolerances for Expressway peers that are partitioned or half upgraded.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../harness/check.ts'
import type { Dropped, HistoryEvent } from '../../../../harness/history/history.ts'
import { expresswayChecks } from '../../../../harness/systems/expressway/checks/index.ts'
import { sample, sampleSeries } from '../literal.ts'
import { checkOf, operation } from '../operations.ts'
import { frame, inOrder, type Fault } from '../small-clusters.ts'
import { outcome } from './outcome.ts'

const nodes = ['expc01', 'expc02']
const until = 80

function judge(check: string, faults: Fault[], events: HistoryEvent[], drops?: Dropped): string[] {
  const framed = frame({ nodes, faults, until, promises: [], bounds: { viewsAgreeMs: 10_000 } }).map(event =>
    drops && event.type === 'fault' && event.phase === 'requested' ? { ...event, drops } : event,
  )
  return scenariosOf(inOrder([...framed, ...events])).flatMap(view =>
    outcome(checkOf(expresswayChecks, check).judge(view)),
  )
}

test('consoles may still show a peer that the pages have lost, but only while the gatekeepers are in touch', () => {
  const fault: Fault = { fault: 'close-ports', effect: 'hurt', node: 'expc02', from: 20, to: 50 }
  const samples = nodes.flatMap(node =>
    ['console', 'page'].flatMap(probe =>
      sampleSeries(1, until, 1000, seconds => {
        const isLost = probe === 'page' && seconds > fault.from && seconds < fault.to
        const peers = Object.fromEntries(nodes.map(peer => [peer, peer === node || !isLost]))
        return sample(seconds, probe, { alarms: [], peers }, { node })
      }),
    ),
  )
  const closed = (...ports: string[]) => judge('views-agree', [fault], samples, { direction: 'both', ports })
  expect(closed('tcp 4372')).toEqual(['pass', 'half-link'])
  expect(closed('tcp 4372', 'udp 1719')).toEqual(['fail'])
})

test('a setting that a peer lacks is unknown during an upgrade, and lost after it', () => {
  const operations = [
    ...operation(5, { f: 'set', node: 'expc01', value: 'one' }, { phase: 'ok' }),
    ...operation(70, { f: 'get', node: 'expc01' }, { phase: 'ok', value: ['one'] }),
    ...operation(71, { f: 'get', node: 'expc02' }, { phase: 'ok', value: [] }),
  ]
  const upgraded = (...some: string[]) =>
    judge(
      'no-acknowledged-setting-lost',
      some.map(node => ({ fault: 'new-software', effect: 'upgraded', node, from: 20, to: 25 })),
      operations,
    )
  expect(upgraded('expc01')).toEqual(['unknown', 'peers-of-two-versions'])
  expect(upgraded(...nodes)).toEqual(['fail'])
})
