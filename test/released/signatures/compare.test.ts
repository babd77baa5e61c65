// The comparison of declarations names each kind of break, and accepts compatible changes.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { breaksIn, programOf } from './compare.ts'

const before = `
export interface Node { name: string; site?: string; tags: string[] }
export interface Report { nodes: Map<string, { up: boolean }> }
export type Step = { does: 'wait'; ms: number } | { does: 'click'; text: string }
export type Mode = 'fast' | 'slow'
export class Lease { #private; constructor(id: string); heal(): Promise<number> }
export function stop(node: Node, options?: { force?: boolean }): Lease
export function run(steps: Step[], mode: Mode, onEnd: (code: number) => void): void
export function first<T extends Node>(all: T[]): T
export const limitMs = 500`

const changes: [from: string, to: string, ...breaks: string[]][] = [
  ['name: string;', 'name: string; rack?: string;'],
  ['Report {', 'Report { ms: number;'],
  ["'slow'", "'slow' | 'safe'"],
  ['Step =', "Step = { does: 'fill'; field: string } |"],
  ['#private;', '#private; hold(): void;'],
  ['(id: string)', '(id: string | number, more?: object)'],
  ['(code: number)', '(code: number, why: string)'],
  ['node: Node,', "node: Pick<Node, 'name'>,"],
  ['500', '900'],
  ['const limitMs', 'const limit', 'limitMs: is no longer exported'],
  ['interface Report', 'interface Summary', 'Report: is no longer exported'],
  ['export const limitMs = 500', "export { limitMs } from './moved.js'", 'limitMs: is no longer exported'],
  ['site?: string;', '', 'Node.site: is gone'],
  ['name: string;', 'name: string; rack: string;', 'Node: now requires rack'],
  ['name: string', 'name?: string', 'Node.name: may now be undefined'],
  ['site?:', 'site:', 'Node.site: no longer accepts undefined'],
  ['name: string', 'name: string | { text: string }', 'Node.name: may now be an object'],
  ['tags: string[]', 'tags: (string | null)[]', 'Node.tags: may now be null'],
  ['up: boolean', 'isUp: boolean', 'Report.nodes.up: is gone'],
  ['ms: number', 'ms?: number', 'Step.ms: may now be undefined'],
  ["'click'", "'press'", 'run(steps): no longer accepts an object'],
  [" | 'slow'", '', 'run(mode): no longer accepts "slow"'],
  ['(id: string)', '(id: string, more: object)', 'Lease: needs another argument'],
  ['Promise<number>', 'Promise<string>', 'Lease.heal(): may now be string'],
  ['): Lease', '): Promise<Lease>', 'stop(): may now be a promise'],
  ['force?', 'hard?', 'stop.options.force: is gone'],
  ['(code: number)', '(code: number | null)', 'run(onEnd)(code): may now be null'],
  ['): T', '): T | undefined', 'first(): may now be undefined'],
]

const folder = mkdtempSync(join(tmpdir(), 'haywire-compare-'))
afterAll(() => rmSync(folder, { recursive: true }))

function written(name: string, text: string): string {
  mkdirSync(join(folder, name))
  writeFileSync(join(folder, name, 'api.d.ts'), text)
  return join(folder, name)
}

const released = written('released', before)
const cases = changes.map(([from, to, ...breaks], index) => ({
  from,
  to,
  breaks,
  builds: { released, today: written(String(index), before.replace(from, to)), modules: ['api.d.ts'] },
}))
const program = programOf(cases.map(({ builds }) => builds))

test.for(cases)('$from becomes $to', ({ from, breaks, builds }) => {
  expect(before).toContain(from)
  expect(breaksIn(program, builds)).toEqual(breaks.map(line => `api ${line}`))
})
