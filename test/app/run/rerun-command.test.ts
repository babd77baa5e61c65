// The command that a report names runs as it stands, whatever is in its words.
import { expect, test } from 'vitest'
import { rerunCommand } from '../../../app/run/rerun-command.ts'

test('what a shell would read otherwise is quoted', () => {
  const options = { target: 'my lab.yaml', yes: 'lab', defect: ['defects/slow'], build: "Ada's", seed: 7 }
  expect(rerunCommand(['any/blips'], options)).toBe(
    `npx haywire run any/blips --target 'my lab.yaml' --yes lab --defect defects/slow --build 'Ada'\\''s' --seed 7`,
  )
})

test('--short chooses among all scenarios: beside names it says nothing', () => {
  expect(rerunCommand([], { target: 'ssm-twin', short: true })).toBe('npx haywire run --target ssm-twin --short')
  expect(rerunCommand(['ssm/blips'], { target: 'ssm-twin', short: true })).toBe(
    'npx haywire run ssm/blips --target ssm-twin',
  )
})
