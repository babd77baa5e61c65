// The consoles of a healthy cluster are read before any fault.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readings } from '../../../../harness/systems/zstack/readings.ts'
import { MemoryCluster, memoryTarget } from '../../../memory-cluster.ts'

const healthy = readFileSync(join(import.meta.dirname, 'parse/transcripts/healthy.txt'), 'utf8')

function read(name: string, printed: string, more: object = {}, reach: object = {}) {
  const nodes = memoryTarget.nodes.map(node => ({ ...node, root: {} }))
  const target = { ...memoryTarget, nodes, ...more } as never
  const console = () => ({ run: async () => ({ code: 0, stdout: printed, stderr: '', tookMs: 1 }) })
  const access = Object.assign(new MemoryCluster({ target }), { console }, reach) as never
  const reading = readings(target).find(each => each.name === name)
  return reading?.read({ target, access, browser: undefined as never, signal: new AbortController().signal })
}

test('a different word for a working volume is accepted once the target file lists it', async () => {
  const other = healthy.replace('done.', 'I/O is normal')
  expect(await read('zsha-status', healthy)).toMatchObject({ facts: { 'Host I/O': 'done.' } })
  expect(await read('zsha-status', other)).toMatchObject({ unreadable: [{ fact: 'zsha-status.volume' }] })
  expect(await read('zsha-status', other, { words: { hostIoWorks: 'I/O is normal' } })).not.toHaveProperty('unreadable')
})

test('a section that may have another heading is named, and one that is not printed is not', async () => {
  expect(await read('zsha-status', healthy.replace('Checking Host I/O', 'Storage'))).toMatchObject({
    unreadable: [{ fact: 'zsha-status.volume' }],
  })
  expect(await read('zsha-status', healthy.replace(/>>>Checking[^]*/, ''))).not.toHaveProperty('unreadable')
})

test('an error of the shared volume is not proposed as the label of a working one', async () => {
  const found = await read('zsha-status', healthy.replace('done.', 'dd: Input/output error'))
  expect(found).toMatchObject({ differs: 'the shared volume is `dd: Input/output error`' })
  expect(found).not.toHaveProperty('instead')
})

test('the configuration is not checked on a version that does not show it', async () => {
  await expect(read('zsha-configuration', healthy)).rejects.toThrow('it shows no configuration')
})

test('a node without the daemon z is reported, because scenarios cannot kill it', async () => {
  const processes = (...names: string[]) =>
    ['self 900', ...names.map((name, i) => `/proc/${i + 50}/stat:1 (${name}) S 1 ${'0 '.repeat(17)}77 0`)].join('\n')
  const root = (listing: string) => ({
    root: () => ({
      run: async (command: string) => ({ code: 0, stdout: /self/.test(command) ? listing : '', stderr: '' }),
    }),
  })
  expect(await read('daemon-z', '', {}, root(processes('consul', 'z')))).toEqual({ told: 'a process' })
  expect(await read('daemon-z', '', {}, root(processes('consul', 'zsh')))).toMatchObject({
    differs: 'there is no running unit or process z',
  })
  expect(await read('consul-unit', '', {}, root(processes('consul')))).toMatchObject({
    differs: 'there is no running unit consul',
  })
})
