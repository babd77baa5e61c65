// A user's check: mistakes in its definition, what it reads, and what becomes of whatever it returns.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { fail, pass, scenariosOf, type ScenarioView } from '../../../harness/check.ts'
import { Cluster } from '../../../harness/cluster.ts'
import { defineCheck, type CheckDefinition } from '../../../harness/custom/define-check.ts'
import { injectedFaults, observations } from '../../../harness/checks/observations.ts'
import { observe } from '../../../harness/scenario/observe.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { Story } from '../../../harness/scenario/steps/story.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { fault, heal, viewOf } from '../checks/literal.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { untilEnd } from '../../until-end.ts'

const definition: CheckDefinition = { name: 'mine', description: 'All is well.', judge: () => pass('it is') }

function verdictOf(judge: (history: ScenarioView) => unknown, view = viewOf({}, fault(1, 'cut'))): unknown {
  return judgeScenario(view, ['mine'], [defineCheck({ ...definition, judge: judge as never })])[0]
}

test.each([
  [{ name: 'cluster-converges' }, '"cluster-converges": `name` is taken by a built-in check; choose another name'],
  [{ description: 3 }, '"mine": `description` must be one sentence that should be true'],
  [
    { judge: undefined },
    '"mine": `judge` is missing; it must be a function that takes the history ' +
      'and returns pass(…), fail(…) or unknown(…)',
  ],
  [{ check: 1 }, '"mine": the definition has no field `check`; its fields are name, title, description, judge'],
])('the mistake %j is refused with its field', (mistake, message) => {
  expect(() => defineCheck({ ...definition, ...mistake } as never)).toThrow(new TypeError(`defineCheck ${message}`))
})

const mustReturn = 'It must return pass(reason), fail(reason) or unknown(reason).'

test.each<[string, (history: ScenarioView) => unknown, string]>([
  ['returns true', () => true, `\`judge\` returned true. ${mustReturn}`],
  ['returns nothing', () => undefined, `\`judge\` returned undefined. ${mustReturn}`],
  ['gives no reason', () => pass(''), `\`judge\` returned { verdict: 'pass', why: '', at: [] }. ${mustReturn}`],
  [
    'is async',
    () => Promise.reject(new Error('late')),
    '`judge` returned a promise. It must not be async: record what it needs with t.observe().',
  ],
  [
    'finds no observation',
    history => observations(history, 'page'),
    'the check could not decide: the scenario recorded no observation "page"',
  ],
])('a check that %s is unknown', (_, judge, why) => {
  expect(verdictOf(judge)).toMatchObject({ check: 'mine', verdict: 'unknown', why })
})

test('a check can neither change the history nor put its verdict under another name', () => {
  const view = viewOf({}, fault(1, 'cut'))
  const before = structuredClone(view)
  const verdict = verdictOf(history => {
    for (const event of history.events) event.t = 0
    return { ...fail('it is not', 5), check: 'cluster-converges' }
  }, view)
  expect(verdict).toMatchObject({ check: 'mine', verdict: 'fail', why: 'it is not', at: [5] })
  expect(view).toEqual(before)
})

test('observations say whether a fault was in effect', () => {
  const seen = (t: number) => ({ t, type: 'sample' as const, probe: 'observation "page"', node: 'a', value: 'ok' })
  const view = viewOf({}, seen(500), fault(1, 'cut'), seen(3000), heal(5, 'cut'), seen(9000))
  expect(observations(view, 'page').map(({ duringFault }) => duringFault)).toEqual([false, true, false])
  expect(injectedFaults(view)).toMatchObject([{ to: 5000 }])
})

test('observe records what a command prints or a function returns; a failing command is an error', async () => {
  const { folder, history } = runFiles()
  const cluster = new Cluster(memoryTarget, new MemoryCluster({ root: localShell }), undefined as never)
  const t = {
    cluster,
    story: new Story({ scenario: 'x', history, evidenceDir: folder, signal: untilEnd(), without: [] }),
  }
  await observe(t, 'page', 'primary-node', 'echo hello')
  await observe(t, 'page', 'secondary-node', async () => ({ status: 200 }))
  await observe(t, 'status', 'primary-node', 'echo 200')
  await expect(observe(t, 'status', 'primary-node', 'exit 7')).rejects.toThrow('`exit 7` exited 7 on primary-node')
  await expect(observe(t, 'other', 'primary-node', () => undefined)).rejects.toThrow('returned no JSON value')
  const views = scenariosOf(readHistory(join(folder, 'history.jsonl')))
  expect(views.flatMap(view => observations(view, 'page'))).toMatchObject([
    { node: 'primary-node', value: 'hello' },
    { node: 'secondary-node', value: { status: 200 } },
  ])
  // Even if the scenario caught the error, a check must not pass on the attempts that worked.
  expect(() => views.map(view => observations(view, 'status'))).toThrow(
    'an observation "status" failed on primary-node',
  )
})
