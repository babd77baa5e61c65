import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { programs } from '../../bench/run-processes.ts'

test('the programs that the crash test kills exist, or it would kill nothing and pass', () => {
  expect(Object.values(programs).filter(path => !existsSync(path))).toEqual([])
})
