// The text of ZStack's consoles and pages is normalized to node names and standard states.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { wordOf } from '../../../../harness/compat/zstack.ts'
import { statesIn, statusesIn, wordIn } from '../../../../harness/systems/zstack/access/hosts.ts'
import { wordingFor, words } from '../../../../harness/systems/zstack/labels.ts'

const node = (name, address) => ({ name, addresses: { management: address } })
const nodes = [node('a', '192.168.255.205'), node('b', '192.168.255.221')]

test('a node in the target file is shown by its name, and any other by its address', () => {
  const healthy = readFileSync(join(import.meta.dirname, 'parse/transcripts/healthy.txt'), 'utf8')
  expect(wordOf(healthy, { nodes })).toEqual({
    runsOn: ['a'],
    services: ['a', 'b', '192.168.255.183'],
    alive: ['a', 'b', '192.168.255.183'],
    hostIo: 'done.',
  })
})

test('nodes are in the order of the target, however consul lists them', () => {
  const healthy = readFileSync(join(import.meta.dirname, 'parse/transcripts/healthy.txt'), 'utf8')
  expect(wordOf(healthy, { nodes: nodes.toReversed() })).toMatchObject({
    services: ['b', 'a', '192.168.255.183'],
    alive: ['b', 'a', '192.168.255.183'],
  })
})

test.each([
  [statesIn, '● 启用', 'Enabled'],
  [statesIn, '禁用', 'Disabled'],
  [statesIn, '维护模式', 'Maintenance'],
  [statusesIn, '○ 已连接', 'Connected'],
  [statusesIn, 'Disconnected', 'Disconnected'],
  [statusesIn, '未连接', 'Disconnected'],
  [statusesIn, '已失联', 'Disconnected'],
  [statusesIn, 'CONNECTED.', 'Connected'],
  [statusesIn, 'Not Connected', undefined],
  [statusesIn, 'Connected (degraded)', undefined],
  [statusesIn, '', undefined],
])('%o: %s is %s', (words, cell, word) => {
  expect(wordIn(words(wordingFor({})), cell)).toBe(word)
})

test('each label cites its source', () => {
  expect(Object.entries(words).filter(([, { is, source }]) => [is].flat().includes('') || source.length < 10)).toEqual(
    [],
  )
})
