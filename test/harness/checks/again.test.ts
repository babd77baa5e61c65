// What one failover leaves behind shows when many of them are compared.
import { expect, test } from 'vitest'
import { readWear } from '../../../harness/systems/shared/repeat-failure.ts'
import { judge, type Turn } from './turns.ts'

test('ten failovers that are alike pass, whatever the roles need', () => {
  expect(judge(10, () => ({}))).toMatchObject({ verdict: 'pass', why: 'nothing degraded in 10 rounds on 1 nodes' })
})

test.each<[string, (index: number) => Partial<Turn>, string]>([
  ['take longer and longer', index => ({ outageS: 1 + index }), 'the last at least 7.99 s each'],
  [
    'leave processes',
    index => ({ processes: 40 + 2 * index }),
    'processes on primary-node: at most 44 after the first, at least 54 after the last',
  ],
  [
    'leave memory',
    index => ({ memoryMb: 300 + 60 * index }),
    'MiB of memory on primary-node: at most 420 after the first, at least 720 after the last',
  ],
  [
    'leave copies on a disk',
    index => ({ diskMb: 900 + 30 * index }),
    'MiB on the disk at / on primary-node: at most 960 after the first, at least 1110',
  ],
])('failovers that %s are seen', (_what, turn, seen) => {
  const { verdict, why } = judge(10, turn)
  expect(verdict).toBe('fail')
  expect(why).toContain(seen)
})

test('one slow failover is no trend, and an overloaded host explains slow ones', () => {
  expect(judge(10, index => ({ outageS: index === 9 ? 9 : 2 })).verdict).toBe('pass')
  expect(judge(10, index => ({ outageS: 1 + index }), { lateMs: 900 }).verdict).toBe('unknown')
})

test('too few rounds are unknown', () => {
  expect(judge(3, () => ({}))).toMatchObject({
    verdict: 'unknown',
    why: expect.stringContaining('there were 3 rounds'),
  })
})

test('what a node prints is understood, and nothing is none', () => {
  expect(
    readWear('== room\n2048 /\n1024 /var\nok\n== memory\nVmRSS:\t    1024 kB\nVmRSS:\t    2048 kB\n== files\n7\n'),
  ).toEqual({
    temporaryFiles: 7,
    usedMb: { '/': 2, '/var': 1 },
    memoryMb: 3,
    processes: 2,
  })
  expect(() => readWear('== room\n== memory\n')).toThrow("expected the memory usage of the node's processes")
})
