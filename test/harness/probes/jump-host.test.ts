import { createServer as createHttpServer } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import { createServer } from 'node:net'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { readTargetText } from '../../../app/targets/target-file.ts'
import { endpointCaveatsOf } from '../../../harness/endpoints/caveats.ts'
import { samplersOf } from '../../../harness/probes/endpoint-samplers.ts'
import type { Sample } from '../../../harness/probes/samples.ts'
import { closedEndpoints } from '../../../harness/systems/generic/health.ts'
import { notedEndpoints } from '../../../harness/systems/generic/noted-endpoints.ts'
import { probedEndpointsOf } from '../../../harness/systems/generic/probed-endpoints.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { now, startClock } from '../../../harness/time/clock.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'
import { startOpenSshLab } from '../access/ssh/openssh-lab.ts'
import { portOf } from './listening.ts'
import { certificate, key, nobody } from './misbehaving-server.ts'

const missing = missingPrograms(['ssh'])

function targetWith(endpoints: object): GenericTarget {
  const content = { name: 'lab', system: 'described', nodes: [{ name: 'node', ssh: 'node' }], endpoints }
  return readTargetText(Buffer.from(JSON.stringify(content)), 'lab.yaml') as GenericTarget
}

/** Returns a function that makes one attempt with each probe of the first endpoint. */
function probesOf(target: GenericTarget, samples: Sample[]): () => Promise<unknown> {
  const [clock, over] = [startClock(), new AbortController()]
  onTestFinished(() => over.abort())
  const samplers = probedEndpointsOf(target).flatMap(endpoint =>
    samplersOf(endpoint, { clock, emit: sample => void samples.push(sample) }, over.signal),
  )
  return () =>
    Promise.all(samplers.map(({ look }) => new Promise<void>(settled => look({ t: now(clock), slipMs: 0 }, settled))))
}

describe.skipIf(missing)(`an endpoint behind a jump host${missing ? ` (skipped: ${missing})` : ''}`, () => {
  test('is probed through it, by HTTP, TLS and TCP', async () => {
    await using lab = await startOpenSshLab()
    vi.stubEnv('LAB_CA', certificate)
    lab.behind.set('vip:80', await portOf(createHttpServer((_, response) => response.end('Welcome'))))
    lab.behind.set('vip:443', await portOf(createHttpsServer({ key, cert: certificate }, (_, to) => to.end('Welcome'))))
    lab.behind.set('vip:7', await portOf(createServer(socket => socket.pipe(socket))))
    lab.behind.set('vip:9', await portOf(createServer(socket => socket.end())))
    lab.behind.set('127.0.0.1:443', lab.behind.get('vip:443') ?? 0)
    const target = targetWith({
      web: { url: 'http://vip/', expect: 'Welcome' },
      tls: { url: 'https://127.0.0.1/', via: 'gate', ca: 'env:LAB_CA', expect: 'Welcome' },
      echo: { url: 'tcp://vip:7', send: 'ping', expect: 'ping' },
      open: 'tcp://vip:7',
      'other-name': { url: 'https://vip/', ca: 'env:LAB_CA' },
      'no-backend': 'tcp://vip:9',
    })
    expect((await closedEndpoints(target)).map(why => why.split('. ')[0])).toEqual([
      'the endpoint other-name gives no answer: certificate ERR_TLS_CERT_ALTNAME_INVALID',
      'the endpoint no-backend gives no answer: closed at once',
    ])
    expect(lab.gate.logins()).toBe(1)
    expect(endpointCaveatsOf(notedEndpoints(target))[0]?.says).toBe('endpoint web: probed through the jump host gate')
  })

  test('keeps a keep-alive connection', async () => {
    await using lab = await startOpenSshLab()
    const ports: (number | undefined)[] = []
    const server = createHttpServer(({ socket }, response) => response.end(String(ports.push(socket.remotePort))))
    lab.behind.set('vip:80', await portOf(server))
    const target = targetWith({ web: 'http://vip/' })
    await closedEndpoints(target)
    ports.length = 0
    const samples: Sample[] = []
    const probe = probesOf(target, samples)
    for (const round of [1, 2]) {
      await probe()
      await expect.poll(() => samples.filter(({ probe, value }) => probe === 'web-kept' && value).length).toBe(round)
    }
    expect([ports.length, new Set(ports).size]).toEqual([4, 3])
  })

  test.each(['hangUp', 'freeze'] as const)('is down if it fails, but not if the jump host does: %s', async fail => {
    await using lab = await startOpenSshLab()
    lab.behind.set('vip:7', await nobody())
    const target = targetWith({ open: 'tcp://vip:7' })
    await closedEndpoints(target)
    const samples: Sample[] = []
    const probe = probesOf(target, samples)
    await probe()
    await expect.poll(() => samples.length).toBe(1)
    lab.gate[fail]()
    await probe()
    // The next attempt ends after the first has been judged.
    if (fail === 'freeze') await probe()
    else await closedEndpoints(target)
    expect(samples).toHaveLength(1)
  })

  test('is probed directly if the file says so, or if it is on this host; UDP cannot pass', async () => {
    await using _lab = await startOpenSshLab()
    const target = targetWith({ a: { url: 'http://vip/', via: 'direct' }, b: 'http://localhost/', c: 'http://NODE/' })
    expect(probedEndpointsOf(target).map(({ via }) => via?.host)).toEqual([undefined, undefined, 'gate'])
    expect(() => targetWith({ dns: 'udp://192.0.2.10:53' })).toThrow(
      'endpoints.dns: SSH cannot carry UDP or pings through a jump host: add `via: direct`, or use a `command`',
    )
  })
})
