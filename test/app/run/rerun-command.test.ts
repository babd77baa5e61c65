// The rerun command in a report can be pasted into a shell, whatever its arguments contain.
import { expect, test } from 'vitest'
import { rerunCommand } from '../../../app/run/rerun-command.ts'

test('special characters are quoted', () => {
  const options = { target: 'my lab.yaml', yes: 'lab', defect: ['defects/slow'], build: "Ada's", seed: 7 }
  expect(rerunCommand(['any/blips'], options)).toBe(
    `npx haywire run any/blips --target 'my lab.yaml' --yes lab --defect defects/slow --build 'Ada'\\''s' --seed 7`,
  )
})

test('--short is omitted if scenarios are named', () => {
  expect(rerunCommand([], { target: 'ssm-twin', short: true })).toBe('npx haywire run --target ssm-twin --short')
  expect(rerunCommand(['ssm/blips'], { target: 'ssm-twin', short: true })).toBe(
    'npx haywire run ssm/blips --target ssm-twin',
  )
})
