// A check that cannot run is out of scope only if neither the case nor the target asks for it.
import { expect, test } from 'vitest'
import { unseenOn } from '../../../../app/catalogue/capabilities.ts'
import { loadTestPlan } from '../../../../app/catalogue/test-plan/load.ts'
import { checksOutOfScope } from '../../../../app/catalogue/test-plan/scope.ts'
import { openTarget } from '../../../../app/targets/open-target.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { displayId } from '../../../../harness/history/stored-ids.ts'
import type { Target } from '../../../../harness/target/target.ts'
import { lab, labText, planWith } from './plans.ts'

const bare = labText.replace(/onNodes.*/, 'onNodes: { stop: ./stop, start: ./start }').replace(/faults.*/, '')
const stop = 'steps: [{ fault: stop, on: a }]'

/** The checks that cannot run although they are in scope. */
async function gapsOf(testCase: string, target: Target): Promise<string[]> {
  const [scenario] = await loadTestPlan(planWith(`id: 1, title: One, ${testCase}`), target)
  const unasked = checksOutOfScope(target, scenario!)
  return [...unseenOn(target, scenario!).keys()]
    .filter(check => !unasked.includes(check))
    .map(check => displayId('check', check))
}

test.for<[string, string, string[]]>([
  [stop, '', []],
  [stop, 'limits: { outage: 9s, recoveryWatch: 2s }', []],
  [`${stop}, limits: { dataLoss: 1s }`, '', ['no-data-loss']],
  [stop, 'limits: { probeDelay: 9s }', []],
  [stop, 'inSync: { home: { page: "http://NODE/", expect: Home, loginSteps: [{ fill: User, with: a }] } }', []],
  [stop, 'guarantees: [login-survives]', ['login-survives']],
  [stop, 'limits: { writeStall: 9s }', ['write-stall-within-limit']],
  [stop, 'guarantees: [no-automatic-failback]', ['no-automatic-failback']],
  [
    stop,
    'workload: { perSecond: 5, prefix: hw-test-, cleanUp: keep }\nclientCommands: { write: ./write }',
    ['no-data-loss'],
  ],
  ['steps: [{ fault: stop, on: a, service: moves }]', '', ['primary-takes-over']],
  ['steps: [{ fault: stop, on: a, for: 1min }, { wait: healthy }]', '', ['cluster-converges']],
])('%s on a target with "%s"', async ([testCase, more, gaps]) => {
  expect(await gapsOf(testCase, readTargetText(Buffer.from(bare + more), 'lab.yaml'))).toEqual(gaps)
})

test('a case that names a scenario asks for all its checks', async () => {
  expect(await gapsOf('scenario: any/primary-power-loss', lab)).toContain('no-data-loss')
})

test('a check whose reading has failed stays in scope', async () => {
  const target = { ...openTarget('expressway-twin').described, unwatched: { 'clustering-page': 'http 500' } }
  expect(await gapsOf('steps: [{ fault: power-off, on: standby }]', target)).toContain('consistent-status')
})
