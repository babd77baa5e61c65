// `haywire/vitest` makes a run of a test, on a container that testcontainers has started, and leaves it as it was.
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { GenericContainer, Network, PullPolicy } from 'testcontainers'
import { afterAll, test as base, expect } from 'vitest'
import { haywireFixture, haywireMatchers } from '../../app/vitest/index.ts'
import { sidecarImageFolder, sidecarName } from '../../harness/engine/attached/sidecar.ts'
import { dockerAt } from '../../harness/engine/attached/docker.ts'
import { ensureBase } from '../../harness/engine/base.ts'
import { ensureImage, imageOf } from '../../harness/engine/images.ts'
import { openEngine } from '../../harness/engine/open.ts'
import { pauseProcess } from '../../harness/faults/process/pause-process.ts'
import type { ScenarioContext } from '../../harness/scenario/context.ts'

const quietly = (): void => undefined
const engine = await openEngine(quietly)
const image = imageOf('sidecar', sidecarImageFolder, await ensureBase(engine, quietly))
await ensureImage(engine, image, quietly)
// The reaper's image comes from a registry.
Object.assign(process.env, {
  DOCKER_HOST: `unix://${engine.socket}`,
  TESTCONTAINERS_HOST_OVERRIDE: 'localhost',
  TESTCONTAINERS_RYUK_DISABLED: 'true',
})
const network = await new Network().start()
const web = await new GenericContainer(image.tag)
  .withPullPolicy(PullPolicy.neverPull())
  .withNetwork(network)
  .withCommand(['python3', '-m', 'http.server', '--directory', '/srv'])
  .start()
const out = mkdtempSync(join(tmpdir(), 'haywire-test-'))
afterAll(async () => {
  await web.stop()
  await network.stop()
  rmSync(out, { recursive: true })
})

expect.extend(haywireMatchers)
const test = base.extend<{ t: ScenarioContext }>({
  t: haywireFixture({
    containers: { web },
    target: {
      endpoints: { web: 'http://NODE:8000/' },
      onNodes: { isPrimary: 'true', healthCheck: 'test -d /proc/1' },
      limits: { outage: '60s', recoveryWatch: '1s', cpuWait: '1s' },
    },
    disruption: { failure: 'degraded' },
    out,
  }),
})

test('matchers judge an outage, and do not pass for what was not observed', async ({ t }) => {
  const node = t.cluster.node('web')
  await using fault = await t.cluster.inject(pauseProcess(node, 'python3'))
  await expect(fetch(`http://${node.addresses.public}:8000/`, { signal: AbortSignal.timeout(500) })).rejects.toThrow()
  await fault.hold('4s', t.signal)
  await fault.heal()
  await t.expectServed([node])
  await t.expectHealthy()

  await expect(t).toHaveOutageShorterThan('2min')
  await expect(t).not.toHaveOutageShorterThan('1s')
  await expect(expect(t).toHaveNoDataLoss()).rejects.toThrow('cannot be judged')
  await expect(t).toHaveNoSplitBrain()
  await expect(expect(t).not.toHaveNoDataLoss()).rejects.toThrow('cannot be judged')

  expect(['history.jsonl', 'run.json', 'guardian.log'].filter(file => !existsSync(join(out, file)))).toEqual([])
  const containers = await dockerAt(engine.socket).listContainers({ all: true })
  expect(containers.find(({ Id }) => Id === web.getId())?.State).toBe('running')
  expect(containers.flatMap(({ Names }) => Names)).not.toContain(`/${sidecarName({ id: web.getId() })}`)
})
