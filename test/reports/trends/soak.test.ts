// The trends of a soak tell steady growth from noise, and name the nodes that were not measured.
import { expect, test } from 'vitest'
import type { RunFile } from '../../../reports/run-file.ts'
import { soakTrends } from '../../../reports/trends/soak.ts'
import { run } from '../literal.ts'

/** The outage and the disk grow; the memory alternates with the node's role; the second outage is within its error. */
const soak = (length: number): RunFile[] =>
  Array.from({ length }, (_, index) =>
    run('pass', {
      outages: [
        { fault: 'power-off', node: 'a', ms: 3000 + 100 * index, errorMs: 10 },
        { fault: 'isolate', node: 'a', ms: 3000 + index, errorMs: 200 },
      ],
      nodeUsage: [
        { node: 'a', memoryMb: index % 2 === 0 ? 100 : 300, processes: 12, usedMb: { '/var': 50 + index } },
        { node: 'b', error: 'timeout\u001B[2J' },
      ],
    }),
  )

test('only what grows steadily is rising', () => {
  expect(soakTrends(soak(120)).join('\n')).toMatchInlineSnapshot(`
    "
      trend                   first to last run     first third  last third
      outage, power-off on a  ▁▁▂▂▂▃▃▄▄▄▅▅▅▆▆▇▇▇██       4.95 s     12.95 s  rising
      outage, isolate on a    ▁▁▁▁▁▁▁▁▂▂▂▂▂▂▂▂▂▂▂▂       3.02 s      3.10 s
      memory of a             ▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁      200 MiB     200 MiB
      disk /var of a          ▁▁▂▂▂▃▃▄▄▄▅▅▅▆▆▇▇▇██       70 MiB     150 MiB  rising
      processes of a          ▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁           12          12
      b was not measured after 120 runs: timeout"
  `)
})

test('one slow failover at the start does not hide a trend', () => {
  const [first, ...others] = soak(24)
  const slow = { ...first!, outages: [{ fault: 'power-off', node: 'a', ms: 60_000, errorMs: 10 }] }
  expect(soakTrends([slow, ...others]).find(line => line.includes('power-off'))).toMatch(/rising$/)
})

test('eleven runs show no trend, and say so', () => {
  const lines = soakTrends(soak(11))
  expect(lines.filter(line => line.endsWith('rising'))).toEqual([])
  expect(lines).toContain('  A trend needs at least 12 runs.')
})

test('runs that are not of one soak have no trends', () => {
  expect(soakTrends([...soak(6), run('pass')])).toEqual([])
})
