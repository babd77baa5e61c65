// Assertions read the shared samples. A bad one must be confirmed, and missing ones never fail the cluster.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Access } from '../../../../../harness/access.ts'
import { Cluster } from '../../../../../harness/cluster.ts'
import { followFacts } from '../../../../../harness/history/facts.ts'
import { HistoryWriter, readHistory } from '../../../../../harness/history/history.ts'
import { everyPeriod } from '../../../../../harness/probes/schedule.ts'
import { Story } from '../../../../../harness/scenario/steps/story.ts'
import { GenericDriver } from '../../../../../harness/systems/generic/expectations.ts'
import type { NodeWord } from '../../../../../harness/systems/generic/on-nodes.ts'
import { sharedStatus } from '../../../../../harness/systems/generic/sampler/status.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { rehearsedLoad } from '../../../../../harness/systems/contract/system.ts'
import { startClock } from '../../../../../harness/time/clock.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { temporaryFolder } from '../../../../reports/literal.ts'
import { simulateTime, untilEnd } from '../../../../until-end.ts'
import { pair } from '../pair.ts'

/** How a node's nth sample differs from that of a healthy pair whose primary is n1. */
type Says = (node: string, nth: number) => NodeWord | 'timeout' | 'nothing'

const assertions = {
  stays: (given: GenericDriver) => given.expectPrimaryStays(given.cluster.node('n1')),
  served: (given: GenericDriver) => given.expectServed(given.cluster.nodes),
  healthy: (given: GenericDriver) => given.expectHealthy(),
}

test.each<[keyof typeof assertions, string, string, Says]>([
  ['stays', 'pass', 'one "no"', (_, nth) => (nth === 2 ? { holds: false } : {})],
  ['stays', 'pass', 'two timeouts', (_, nth) => (nth === 2 ? { holds: null } : nth === 3 ? 'timeout' : {})],
  ['stays', 'fail', 'two in a row', (_, nth) => (nth === 2 || nth === 3 ? { holds: false } : {})],
  ['stays', 'unknown', 'only timeouts', () => ({ holds: null })],
  ['served', 'pass', 'two primaries', () => ({ holds: true })],
  ['served', 'fail', 'no primary', () => ({ holds: false })],
  ['served', 'unknown', 'samples that end early', (_, nth) => (nth < 3 ? { holds: false } : 'nothing')],
  ['healthy', 'pass', 'good samples', () => ({})],
  ['healthy', 'unknown', 'a health check that times out', () => ({ whole: null })],
  ['healthy', 'unknown', 'a silent primary', node => (node === 'n1' ? 'timeout' : {})],
  ['healthy', 'fail', 'a silent and an unhealthy node', node => (node === 'n1' ? 'timeout' : { whole: false })],
])('%s: %s with %s', async (assertion, outcome, _, says) => {
  simulateTime()
  const [evidenceDir, clock, signal] = [temporaryFolder(), startClock(), untilEnd()]
  const path = join(evidenceDir, 'history.jsonl')
  writeFileSync(path, '')
  const [history, facts] = [new HistoryWriter(path, clock), followFacts(path, [])]
  onTestFinished(() => facts.close())
  let nth = 0
  const sample = (): void => {
    for (const node of ['n1', 'n2']) {
      const said = says(node, nth)
      const seen =
        typeof said === 'string' ? { error: said } : { value: { holds: node === 'n1', whole: true, ...said } }
      if (said !== 'nothing') history.append({ type: 'sample', probe: 'word', node, ...seen })
    }
    nth += 1
  }
  everyPeriod(2000, sample, { clock, signal })
  const { workload: _workload, ...target } = { ...pair, doors: {}, bounds: { outageMs: 5000, convergenceMs: 5000 } }
  // It has no root shell, so no command can run.
  const access = new MemoryCluster({ target }) as Access as Access<GenericTarget>
  const given = new GenericDriver({
    cluster: new Cluster(access.target, access, { inject: () => Promise.reject(new Error('no faults')) }),
    story: new Story({ scenario: 'test', history, evidenceDir, signal, without: [] }),
    workload: rehearsedLoad,
    status: sharedStatus(facts, clock),
  })
  await Promise.allSettled([assertions[assertion](given)])
  expect(readHistory(path).find(event => event.type === 'step' && event.phase === 'end')).toMatchObject({ outcome })
})
