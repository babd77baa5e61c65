// Every exact read that users may copy holds on a healthy output, and fails on a broken one.
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { complaintIn } from '../../harness/access/console/errors.ts'
import { readableOf } from '../../harness/access/http/html-layout.ts'
import type { SourceResult } from '../../harness/source-result.ts'
import { judge } from '../../harness/sources/judge.ts'
import { namedCheck } from '../../harness/sources/keys.ts'
import { conditionKeys } from '../../harness/target/keys/source.ts'
import { hasComparison, isExact } from '../../harness/values/exact-read.ts'
import { target } from '../harness/values/judged.ts'
import { outputs, transcript } from './exact-outputs.ts'
import { blocksOf, pages } from './pages.ts'

interface Read {
  file: string
  /** the key that it is written under */
  key: string
  source: Record<string, unknown>
  /** its keys and values, without the syntax of YAML */
  words: string
}

const kinds = ['command', 'clientCommand', 'url', 'page']
const manual = pages.filter(({ path }) => /^(?:README|docs\/(?:tutorial|guides|clusters|products))/.test(path))
const reads: Read[] = [
  ...globSync(['{examples,presets}/**/*.yaml', 'clusters/*/target.yaml']).flatMap(file =>
    readsInYaml(readFileSync(file, 'utf8'), file),
  ),
  ...manual.flatMap(page => blocksOf(page, ['yaml'])).flatMap(({ text, page }) => readsInYaml(text, page)),
  ...manual
    .flatMap(page => blocksOf(page, ['ts']))
    .flatMap(({ text, page }) =>
      (text.match(/\{ (?:command|url|page): '[^{}]*\}/g) ?? []).flatMap(literal => readsIn(parse(literal), page)),
    ),
]

test.for(reads.map(read => [read.file, read.words, read] as const))('%s: %s', ([, , read]) => {
  const [, healthy, ...edits] = outputs.find(([pattern]) => pattern.test(read.words)) ?? []
  if (healthy === undefined) throw new Error('add a healthy and a broken output to exact-outputs.ts')
  const good = judged(read, healthy)
  expect(good.answer, good.problem).toBe(true)
  for (const [from, to] of edits) {
    const bad = judged(read, healthy.replace(from, to))
    if (hasComparison(read.source)) expect(bad.answer, `with "${to}": ${bad.problem}`).toBe(false)
    else expect(bad.value).not.toBe(good.value)
  }
})

test('each output has a read, and a broken form', () => {
  const idle = outputs.filter(([pattern, , edit]) => !edit || !reads.some(({ words }) => pattern.test(words)))
  expect(idle.map(([pattern]) => pattern)).toEqual([])
})

test.for(reads.filter(({ source }) => source.absent))('$file tells a stopped node from a stray primary', read => {
  const stopped = transcript('ssm', 'stopped-8-202006')
  const stray = stopped.replace('service not currently running', 'is currently the replication master')
  expect([stopped, stray].map(text => judged(read, text).answer)).toEqual([false, null])
})

/** Sources under `x-…` count where they are used, because they may be incomplete. `readings` are no checks. */
function readsInYaml(text: string, file: string): Read[] {
  return parseAllDocuments(text, { merge: true }).flatMap(document => readsIn(document.toJS(), file))
}

function readsIn(value: unknown, file: string, key = ''): Read[] {
  if (typeof value !== 'object' || value === null || key.startsWith('x-') || key === 'readings') return []
  if (!kinds.some(kind => kind in value) || !isExact(value))
    return Object.entries(value).flatMap(([inner, part]) => readsIn(part, file, inner))
  const source = Object.fromEntries(Object.entries(value).filter(([one]) => [...kinds, ...conditionKeys].includes(one)))
  return [{ file, key, source, words: wordsOf(source) }]
}

function wordsOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value)
  return (Array.isArray(value) ? value : Object.entries(value)).map(wordsOf).join(' ')
}

function judged({ key, source }: Read, body: string): SourceResult {
  const [primary, node] = target.nodes.slice(1).map((one, index) => ({ ...one, name: `db-${index + 1}` }))
  const variables = {
    HAYWIRE_UNIQUE: 'u1',
    HAYWIRE_NODE_OLD: 'db-3',
    HAYWIRE_ADDRESS_FIRST: '192.0.2.3',
    HAYWIRE_ADDRESS_SECOND: '192.0.2.3',
  }
  const isConsole = /^(?:ha_status|xStatus|show) ?/.test(String(source.command))
  const output = {
    ...readableOf({ body, headers: {} }),
    ...(isConsole && { lacksExitCode: true, complaint: complaintIn(body) }),
  }
  const purpose = { isRole: key === 'isPrimary', isValue: !hasComparison(source) }
  return judge(namedCheck.parse(source), output, { place: { node, primary, variables }, target, ...purpose })
}
