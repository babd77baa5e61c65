// `haywire stop` stops and heals runs in any state, and blocks new ones until `haywire resume`.
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { stopAll } from '../../../app/cli/stop.ts'
import { isAlive } from '../../../harness/host/process-identity.ts'
import { registeredRuns } from '../../../harness/host/run-registry.ts'
import { doomed, killed, stateHome } from '../../doomed.ts'
import { runFiles } from '../../run-files.ts'

const haywire = (...words) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['bin/haywire.mjs', ...words], {
    cwd: join(import.meta.dirname, '../../..'),
    encoding: 'utf8',
  })
  return { status, said: (stdout + stderr).replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME') }
}

async function stopped(hangsAfter) {
  const said = []
  const { runs: _, ...report } = await stopAll(line => said.push(line), hangsAfter)
  return { report, said }
}

const healed = { healed: ['power off primary-node'], left: [] }
const first = [
  'New runs are blocked until you run `haywire resume`.',
  'doomed: stopping, and healing: power off primary-node',
]
const last = 'doomed: stopped; healed: power off primary-node'

test('a run heals and exits, and no new one starts until `resume`', async () => {
  const run = await doomed({ listens: true })
  // On a busy host the run is slow, but not stuck.
  expect(await stopped(3_600_000)).toEqual({ report: healed, said: [...first, last] })
  expect([run.power(), isAlive(run.guardian), registeredRuns()]).toEqual(['on', false, []])
  // Nothing listens on that port, so a run that started anyway would do no harm.
  const nowhere = join(run.folder, 'nowhere.yaml')
  const node = (name, end) =>
    `{ name: ${name}, addresses: { public: 127.0.0.${end} }, ssh: { host: 127.0.0.${end}, port: 1, user: admin, hostKey: ssh-ed25519 AAAA, password: env:NONE } }`
  writeFileSync(
    nowhere,
    `name: nowhere\nsystem: ssm\nnodes: [${node('a', 2)}, ${node('b', 3)}]\nvip: 127.0.0.4\ngui: { url: "https://127.0.0.4:1", username: admin, password: env:NONE }\nlimits: { outage: 90s }\n`,
  )
  expect(haywire('run', '--target', nowhere, '--yes', 'nowhere')).toEqual({
    status: 3,
    said: expect.stringMatching(
      /^haywire: `haywire stop` has blocked all runs since TIME\. Run `haywire resume` to allow them again\.\n$/m,
    ),
  })
  expect(haywire('resume')).toEqual({ status: 0, said: 'Runs are allowed again. They had been blocked since TIME.\n' })
})

test('a stuck run is killed, and its guardian heals', async () => {
  const run = await doomed()
  expect(await stopped(500)).toEqual({
    report: healed,
    said: [
      ...first,
      `doomed: no progress for 500 ms; killing process ${run.harness.pid}`,
      `doomed: waiting for its guardian (cleanup process ${run.guardian.pid}) to finish`,
      `doomed: healing the active faults in ${join(run.folder, 'journal.jsonl')}`,
      'doomed: nothing left to heal',
      last,
    ],
  })
  expect(run.power()).toBe('on')
})

test('the faults of a dead run are healed too, and those that cannot be are reported', async () => {
  const run = await doomed({ on: 'exit 1' })
  await killed(run.guardian)
  run.harness.kill('SIGKILL')
  await once(run.harness, 'exit')
  const { report, said } = await stopped()
  expect(said.at(-1)).toBe('doomed: stopped; NOT healed: power off primary-node')
  expect(report).toEqual({
    healed: [],
    left: [expect.stringMatching(/^power off primary-node is not healed: .*by hand: switch primary-node on$/s)],
  })
})

test('without a run there is nothing to end', async () => {
  stateHome(runFiles().folder)
  expect(await stopped()).toEqual({
    report: { healed: [], left: [] },
    said: ['New runs are blocked until you run `haywire resume`.', 'No run was active.'],
  })
})
