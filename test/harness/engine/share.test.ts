// Folders and files stand for the kernel's control groups: what is written where is what counts.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { joinEngine, lowerBrowserShare, takeShare, weigh } from '../../../harness/engine/share.ts'

let root: string

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'haywire-test-'))
})

afterEach(() => rmSync(root, { recursive: true }))

/** As the kernel does when a group is made. */
function group(path: string, weight: string): void {
  mkdirSync(join(root, path), { recursive: true })
  writeFileSync(join(root, path, weight), '')
}

const read = (path: string): string => readFileSync(join(root, path), 'utf8')

test('cgroup v1: the group outweighs the host, in the cpu hierarchy only', () => {
  for (const path of ['cpu/haywire', 'cpu/haywire/engine', 'cpu/haywire/harness']) group(path, 'cpu.shares')
  takeShare('engine', 41, root)
  takeShare('harness', 42, root)
  expect([read('cpu/haywire/engine/cgroup.procs'), read('cpu/haywire/harness/cgroup.procs')]).toEqual(['41', '42'])
  expect(['', 'engine/', 'harness/'].map(part => read(`cpu/haywire/${part}cpu.shares`))).toEqual([
    '65536',
    '2048',
    '4096',
  ])
})

test('cgroup v2: the weights are written once a container has enabled the CPU controller', () => {
  takeShare('engine', 41, root)
  expect(existsSync(join(root, 'haywire/cpu.weight'))).toBe(false)
  for (const path of ['haywire', 'haywire/engine']) group(path, 'cpu.weight')
  weigh(root)
  expect([read('haywire/cpu.weight'), read('haywire/engine/cpu.weight')]).toEqual(['6400', '200'])
})

test('the harness joins the group of Haywire’s engine, and creates none by itself', () => {
  group('cpu/haywire', 'cpu.shares')
  joinEngine(root)
  expect(existsSync(join(root, 'cpu/haywire/harness'))).toBe(false)
  group('cpu/haywire/engine', 'cpu.shares')
  joinEngine(root)
  expect(read('cpu/haywire/harness/cgroup.procs')).toBe(String(process.pid))
})

test('where a host allows no groups nothing is thrown', () => {
  takeShare('engine', 41, '/dev/null')
  joinEngine('/dev/null')
  expect(existsSync('/dev/null/haywire')).toBe(false)
})

test('a browser of the harness weighs as much as one node', async () => {
  for (const path of ['cpu/haywire/harness', 'cpu/haywire/browser']) group(path, 'cpu.shares')
  takeShare('harness', process.pid, root)
  await lowerBrowserShare(async () => [43], root)
  expect([read('cpu/haywire/browser/cgroup.procs'), read('cpu/haywire/browser/cpu.shares')]).toEqual(['43', '1024'])
})

test("a browser stays where it is if its parent is not in the harness's group", async () => {
  group('cpu/haywire/harness', 'cpu.shares')
  takeShare('harness', process.pid + 1, root)
  await lowerBrowserShare(async () => [43], root)
  expect(existsSync(join(root, 'cpu/haywire/browser'))).toBe(false)
})
