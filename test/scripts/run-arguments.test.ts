import { expect, test } from 'vitest'
import { runArguments } from '../../scripts/run-arguments.ts'

test.for([
  ['--target ssm-twin', '--strict', '--target ssm-twin --rerun 12 --strict'],
  ['--target drbd --rerun 1', '--strict', '--target drbd --rerun 1 --strict'],
  ['ssm', '--target=lab.yaml', 'ssm --target=lab.yaml'],
  ['ssm', '--rerun 0', 'ssm --rerun 0'],
])('a script asks for "%s" and the user types "%s"', ([asked, typed, all]) => {
  expect(runArguments(asked.split(' '), typed.split(' ')).join(' ')).toBe(all)
})
