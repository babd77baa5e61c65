// A fault that follows a recovery waits until the probes have recorded that recovery.
import { beforeEach, expect, test, vi } from 'vitest'
import { RecoveryWatch } from '../../../app/scenario/recovery-watch.ts'
import { fault, heal, sample, step } from '../../checks/literal.ts'
import { runFiles } from '../../run-files.ts'
import { trioWith } from '../../systems/described/trio.ts'
import { simulateTime, untilEnd } from '../../until-end.ts'

beforeEach(simulateTime)

const words = (seconds, whole) => ['n1', 'n2'].map(node => sample(seconds, 'word', { whole }, { node }))

function watchAfter(...events) {
  const { folder, history } = runFiles()
  const append = more => more.flat().forEach(event => history.append(event))
  const run = { name: 'pair', system: 'described', twin: true, nodes: [{ name: 'n1' }, { name: 'n2' }] }
  const clock = { monotonicNs: '0', utc: history.clock.startUtc }
  append([{ t: 0, type: 'run', run: 'it', target: run, bounds: { convergenceMs: 60_000 }, seed: 1, clock }])
  const context = { historyPath: `${folder}/history.jsonl`, target: trioWith('endpoints: { web: "tcp://NODE:80" }') }
  const watch = new RecoveryWatch({ id: 'any/it', promises: [] }, { history, context }, { signal: untilEnd() })
  append([{ t: 1, type: 'scenario', scenario: 'any/it', phase: 'begin' }])
  append([fault(1, 'off', 'power-off', 'n1'), heal(10, 'off', 'power-off', 'n1'), words(18, false), ...events])
  return { watch, append, [Symbol.dispose]: () => watch[Symbol.dispose]() }
}

test('the next fault waits for the probes if the scenario has seen a healthy cluster', async () => {
  using it = watchAfter(step(19, 'the cluster is healthy', 'cluster-converges', 'pass', 'healthy'))
  const released = vi.fn()
  const waiting = it.watch.beforeFault().then(released)
  await new Promise(resolve => setImmediate(resolve))
  expect(released).not.toHaveBeenCalled()
  it.append([words(20, true), words(22, true)])
  const since = performance.now()
  await waiting
  // One poll. It would give up after 10 s.
  expect(performance.now() - since).toBeLessThanOrEqual(500)
})

test('it does not wait if the scenario means it to come before the recovery', () => {
  using it = watchAfter()
  expect(it.watch.beforeFault()).toBeUndefined()
})
