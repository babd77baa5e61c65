// What `isolate` is called, and how it says that a node cannot do it.
import { expect, test } from 'vitest'
import { isolate, isolateKind } from '../../../../harness/faults/network/isolate.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { plan } from './partition/plan.ts'

test('titles say what is cut', () => {
  expect(
    [
      isolate('primary-node'),
      isolate({ name: 'primary-node' }, { from: ['heartbeat'] }),
      isolate('primary-node', { peers: ['secondary-node'], direction: 'in' }),
      isolate('primary-node', { from: ['public'], peers: [{ name: 'secondary-node' }], direction: 'out' }),
      isolate('primary-node', { manner: 'reject' }),
    ].map(({ title }) => title),
  ).toEqual([
    'isolate primary-node from every network, both directions',
    'isolate primary-node from the network heartbeat, both directions',
    'isolate primary-node from secondary-node on every network, incoming only',
    'isolate primary-node from secondary-node on the network public, outgoing only',
    'isolate primary-node from every network, both directions, rejecting packets',
  ])
})

test('a kernel that is too old for nft at the network card is told, and what does it there', async () => {
  const survey = `ssh 10.10.10.1 50000 10.10.10.5 22
2: eth0    inet 10.10.10.5/24 brd 10.10.10.255 scope global eth0\\       valid_lft forever preferred_lft forever
route 10.10.10.1 dev eth0 src 10.10.10.5
`
  const access = new MemoryCluster({
    root: {
      run: async command => ({
        code: command.startsWith('nft -c') ? 1 : 0,
        stdout: command.includes('ip -o addr') ? survey : '',
        stderr: 'Error: unknown chain hook',
        tookMs: 1,
      }),
      stream: () => Promise.reject(new Error('no streams')),
    },
  })
  const context = {
    access,
    lease: 'a1b2',
    deadlineMs: 1000,
    signal: AbortSignal.timeout(60_000),
    armed: () => undefined,
  }
  const { parameters } = isolate('primary-node', { from: ['public'] })
  await expect(isolateKind.prepare(parameters, 'primary-node', context)).rejects.toThrow(
    'nft on primary-node cannot create this partition (nft needs the egress hook for it; to use iptables instead, set `nft: false` and `iptables: true` under `capabilities`): primary-node: Error: unknown chain hook',
  )
})

test('a slow peer is asked for its test packet once, and has time to send it', async () => {
  const sent = Promise.withResolvers<void>()
  const timeouts: (number | undefined)[] = []
  let rounds = 0
  const access = new MemoryCluster({
    root: {
      async run(command, options) {
        if (command.includes('list counters')) rounds += 1
        else {
          timeouts.push(options?.timeoutMs)
          await sent.promise
        }
        if (rounds === 4) sent.resolve()
        const stdout = `counter packets_in_0 {\n packets ${rounds < 4 ? 0 : 1} bytes 36\n}`
        return { code: 0, stdout, stderr: '', tookMs: 1 }
      },
      stream: () => Promise.reject(new Error('no streams')),
    },
  })
  const known = { network: 'public', own: '10.10.10.5', peers: [{ node: 'secondary-node', address: '10.10.10.6' }] }
  const parameters = {
    ...isolate('primary-node', { peers: ['secondary-node'], direction: 'in' }).parameters,
    plan: { ...plan, links: [{ device: 'eth0', ours: true, known }], peers: {} },
  }
  const context = { access, lease: 'a1b2', deadlineMs: 1000, signal: untilEnd(), armed: () => undefined }
  expect(await isolateKind.prove(parameters, 'primary-node', context)).toMatchObject({ proven: true })
  expect(timeouts).toEqual([10_000])
})
