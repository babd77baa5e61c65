// Every test file belongs to a stage, and each product has a live scenario.
import { expect, test } from 'vitest'
import { defaultTiers, selectTiers, stagesOf, testStages } from '../../scripts/test-plan.ts'
import { filesByProject, projectOf } from '../projects.ts'

const works = stagesOf(defaultTiers).map(({ work }) => work)

test('npm test runs every Vitest project', () => {
  const projects = works.flatMap(work => (work.kind === 'vitest' ? work.project : []))
  expect(projects.toSorted()).toEqual(Object.keys(filesByProject()).toSorted())
})

test.for([
  ['scenarios', 'ssm-twin'],
  ['nightly', 'zstack-twin'],
  ['nightly', 'expressway-twin'],
])('the tier %s runs a scenario on %s', ([tier, target]) => {
  expect(stagesOf([tier]).map(({ work }) => work)).toContainEqual({ kind: 'scenarios', target, words: ['--short'] })
})

test('nothing runs beside a scenario', () => {
  expect(testStages.filter(({ work, lane }) => work.kind === 'scenarios' && lane !== 'alone')).toEqual([])
})

test('npm run check installs nothing', () => {
  expect(stagesOf(['quick']).filter(({ needs, partlyNeeds, image }) => needs ?? partlyNeeds ?? image)).toEqual([])
})

test.for([
  [[], defaultTiers, []],
  [['--rerun', '0'], defaultTiers, ['--rerun', '0']],
  [
    ['scenarios', 'nightly', '--build', 'quick'],
    ['scenarios', 'nightly'],
    ['--build', 'quick'],
  ],
] as const)('npm test -- %j', ([words, wanted, rest]) => {
  expect(selectTiers([...words])).toEqual({ wanted, rest })
})

test.for([
  ['only computes', 'test/harness/units.test.ts', 'unit'],
  ['starts a process', 'test/bootstrap/child.test.ts', 'integration'],
  ['has a helper that starts one', 'test/app/fleet/labs.test.ts', 'integration'],
  ['opens a browser', 'test/reports/html/page.test.ts', 'integration'],
  ['simulates runs', 'test/model/simulate.test.ts', 'model'],
  ['judges every recording', 'test/mutations/mutations.test.ts', 'exhaustive'],
] as const)('a test that %s: %s is in %s', ([, file, project]) => {
  expect(projectOf(file)).toBe(project)
})
