// An endpoint with `nodes: primary` serves while one node answers, and a file that lacks the key is told so.
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'
import { samplersOf } from '../../../../harness/probes/endpoint-samplers.ts'
import type { Sample } from '../../../../harness/probes/samples.ts'
import { calibrate } from '../../../../harness/systems/generic/sampler/calibration.ts'
import { diagnose } from '../../../../harness/systems/generic/diagnosis.ts'
import { closedEndpoints, health } from '../../../../harness/systems/generic/health.ts'
import { notedEndpoints } from '../../../../harness/systems/generic/noted-endpoints.ts'
import { probedEndpointsOf } from '../../../../harness/systems/generic/probed-endpoints.ts'
import { startClock } from '../../../../harness/time/clock.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { trioWith } from './trio.ts'

async function udpPort(answers: boolean): Promise<number> {
  const socket = createSocket('udp4', (_, { port, address }) => answers && socket.send('pong', port, address))
  onTestFinished(() => void socket.close())
  await once(socket.bind(0, '127.0.0.1'), 'listening')
  return socket.address().port
}

test('a silent standby is no failure of a UDP endpoint', async () => {
  const ports = `{ n1: ${await udpPort(false)}, n2: ${await udpPort(true)} }`
  const written = trioWith(
    `endpoints: { kv: { url: 'udp://NODE:1', ports: ${ports}, send: ping, expect: pong, nodes: primary } }`,
  )
  const target = { ...written, nodes: written.nodes.map(node => ({ ...node, addresses: { public: '127.0.0.1' } })) }
  expect(await closedEndpoints(target)).toEqual([])
  expect(notedEndpoints(target)).toEqual([
    { name: 'kv', onPrimary: true, request: 'udp', harnessOnly: true, evidence: 'content' },
  ])
  const { promise, resolve: emit } = Promise.withResolvers<Sample>()
  for (const endpoint of probedEndpointsOf(target))
    for (const { look } of samplersOf(endpoint, { clock: startClock(), emit }, untilEnd())) look({ t: 0, slipMs: 0 })
  expect(await promise).toEqual({
    t: 0,
    probe: 'kv-udp',
    from: 'harness',
    tookMs: expect.any(Number),
    slipMs: 0,
    value: { replied: true },
  })
})

test.for([
  ['n2', ', nodes: primary', 'n2 is primary, 3 nodes, and every endpoint answers'],
  [
    'w',
    ', nodes: primary',
    'no node serves kv: the endpoint kv of n1 gives no answer: exit code 1; the endpoint kv of n2 gives no answer: exit code 1',
  ],
  [
    'n2',
    '',
    'the endpoint kv of n1 gives no answer: exit code 1. ' +
      'Only the primary n2 answers: if that is intended, add `nodes: primary` to `endpoints.kv`',
  ],
  ['n1', '', 'the endpoint kv of n2 gives no answer: exit code 1'],
])('n2 is primary, and %s answers%s', async ([serving, key, observed]) => {
  const target = trioWith(
    `endpoints: { kv: { command: test $HAYWIRE_NODE = ${serving}${key} } }`,
    'onNodes: { isPrimary: test $HAYWIRE_NODE = n2 }',
  )
  expect((await health(new MemoryCluster({ root: localShell, target }), untilEnd())).observed).toBe(observed)
})

test.for([
  ['test $HAYWIRE_NODE = n2', []],
  [
    'test $HAYWIRE_NODE != w',
    [
      '`endpoints.kv` has `nodes: primary`, but n1 and n2 answer it, so a standby would hide an outage. ' +
        'Choose a request or an `expect` that only the primary satisfies',
    ],
  ],
] as const)('before the first fault, only the primary may answer `%s`', async ([command, problems]) => {
  const target = trioWith(`endpoints: { kv: { command: ${command}, nodes: primary } }`)
  expect((await calibrate(new MemoryCluster({ root: localShell, target }), untilEnd())).problems).toEqual(problems)
})

test.for([
  ['', true],
  [', healthCheck: exit 0', true],
  [', healthCheck: test $HAYWIRE_NODE = n2', false],
] as const)(
  'the wait for a cluster blames the lack of the key only if its nodes are healthy%s',
  async ([key, blames]) => {
    const target = trioWith(
      'endpoints: { kv: { command: test $HAYWIRE_NODE = n2 } }',
      `onNodes: { isPrimary: test $HAYWIRE_NODE = n2${key} }`,
    )
    const diagnosis = await diagnose(new MemoryCluster({ root: localShell, target }), untilEnd())
    expect(diagnosis?.includes('add `nodes: primary`') ?? false).toBe(blames)
  },
)

test.for([
  ["url: 'http://192.0.2.9/'", 'needs NODE as the host'],
  ["url: 'http://NODE/', keepAlive: true", 'cannot be combined with `nodes: primary`'],
])('%s is refused', ([keys, why]) => {
  expect(() => trioWith(`endpoints: { kv: { ${keys}, nodes: primary } }`)).toThrow(why)
})

test('an endpoint of the primary is the same when it is read again', () => {
  const { doors: endpoints } = trioWith("endpoints: { kv: { url: 'http://NODE/', nodes: primary } }")
  expect(endpoints).toEqual({ kv: { url: 'http://NODE/', serves: [], onPrimary: true } })
  expect(trioWith(`endpoints: ${JSON.stringify(endpoints)}`).doors).toEqual(endpoints)
})
