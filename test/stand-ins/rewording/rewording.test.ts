import { expect, test } from 'vitest'
import { rewordingOf } from './rewording.ts'
import { kinds } from './rules.ts'

const status = `Stack: corosync
PCSD Status:
  primary-node: Online

Database is currently the replication master - Replicating to secondary-node (203.0.113.10)
 client_addr |   state   | write_lag
-------------+-----------+-----------
 169.254.0.2 | streaming |         0
(1 row)
`
const seeds = Array.from({ length: 200 }, (_, index) => index + 1)

test('without a seed, nothing changes', () => {
  const rewording = rewordingOf('ssm', '')
  expect([rewording.console(status), rewording.page('<body></body>')]).toEqual([status, '<body></body>'])
})

test('a seed always gives the same text, in which names and addresses are intact', () => {
  for (const seed of seeds) {
    const text = rewordingOf('ssm', seed).console(status)
    expect(rewordingOf('ssm', seed).console(status)).toBe(text)
    expect(text).toMatch(/ primary-node:[^]* secondary-node \(203\.0\.113\.10\)[^]* 169\.254\.0\.2 /)
  }
})

test('200 seeds draw every kind, and most of them change this text', () => {
  const all = seeds.map(seed => rewordingOf('ssm', seed))
  expect(new Set(all.flatMap(one => one.kinds))).toEqual(new Set(Object.keys(kinds)))
  expect(all.filter(one => one.console(status) !== status).length).toBeGreaterThan(140)
})
