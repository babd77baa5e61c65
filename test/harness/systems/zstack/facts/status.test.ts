// Other wording gives the same facts of `zsha status`, or unreadable ones, and never other values.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { askConsole } from '../../../../../harness/systems/zstack/access/console.ts'
import { lacking } from '../../../../../harness/systems/zstack/checks/health.ts'
import { configurationFact } from '../../../../../harness/systems/zstack/facts/configuration.ts'
import { facts } from '../../../../../harness/systems/zstack/facts/index.ts'
import { Sections } from '../../../../../harness/systems/zstack/facts/sections.ts'
import { statusFacts } from '../../../../../harness/systems/zstack/facts/status.ts'
import { versionFact } from '../../../../../harness/systems/zstack/facts/version.ts'
import { sampleOf } from '../../../../../harness/systems/zstack/probes/console.ts'
import { ownReading } from '../../../../../harness/target/keys/readings.ts'
import { attemptToRead, Unreadable } from '../../../../../harness/unreadable.ts'
import { rewordingOf } from '../../../../stand-ins/rewording/rewording.ts'
import { parse } from 'yaml'

const recorded = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8')
const healthy = recorded('../parse/transcripts/healthy.txt')
const withConfiguration = recorded('../parse/transcripts/status-conf.txt')
const addresses = ['192.168.255.205', '192.168.255.221', '192.168.255.183']
const nodes = addresses.map((storage, index) => ({ name: `nfs-${index + 1}`, addresses: { storage } }))
const all = nodes.map(({ name }) => name)
const usual = { runsOn: ['nfs-1'], services: all, alive: all, hostIo: 'done.' }
const unreadable = 'unreadable'

function factsIn(printed: string): Record<string, unknown> {
  const target = { nodes } as never
  const rules = { ...statusFacts(target, { namesRenamed: true }), configuration: configurationFact }
  return Object.fromEntries(
    Object.entries(rules).map(([key, fact]) => {
      const value = attemptToRead(() => fact.builtIn(new Sections(printed, target)))
      return [key, value instanceof Unreadable ? unreadable : value]
    }),
  )
}

test.for<[string, string | RegExp, string, object?]>([
  ['other headings', />>>(.*)/g, '=== $1 ==='],
  ['headings without a marker', />>>(.*)/g, '$1:'],
  ['another product', 'ZStack HA', 'Cloud Suite HA'],
  ['other punctuation', ' : running', ': Running.'],
  ['a line beside the rows', ' : running', ' : running\nUptime: 3 days'],
  ['a trailer', 'done.', 'Done\nYour licence ends in 30 days'],
  ['a column with spaces', /(Address {15}|:8301 {2})/g, '$1in zone  '],
  ['a paused copy', ' : running', ' : running\n192.168.255.221 : paused'],
  ['a second copy', ' : running', ' : running\n192.168.255.221: RUNNING', { runsOn: ['nfs-1', 'nfs-2'] }],
  ['no copy', /.* : running\n/, '', { runsOn: [] }],
  ['a failed member', 'alive ', 'FAILED', { alive: all.slice(1) }],
  ['a failed volume', 'done.', 'dd: Input/output error', { hostIo: 'dd: Input/output error' }],
  ['a failed volume and a trailer', 'done.', 'dd: I/O error\nBye', { hostIo: 'dd: I/O error' }],
  ['the twin without its Consul', /Node  [^>]*/, 'Error retrieving members: connection refused\n', { alive: [] }],
  [
    "the twin's hanging volume",
    'done.',
    '/a cannot be written: no answer',
    { hostIo: '/a cannot be written: no answer' },
  ],
  ['an unknown state', 'running', 'active', { runsOn: unreadable }],
  ['a negated state', 'running', 'not running', { runsOn: unreadable }],
  ['a second copy in other words', 'running', 'running\nand on nfs-2', { runsOn: unreadable }],
  ['a second copy on an unknown host', 'running', 'running\nspare : running', { runsOn: unreadable }],
  ['a sentence in place of the rows', /.* : running/, 'Please wait', { runsOn: unreadable }],
  ['a heading twice', 'done.', 'done.\n>>>MN-VM Running On', { runsOn: unreadable }],
  ['a service with a state', '221 nfs-2', '221 nfs-2 stopped', { services: unreadable }],
  ['states in place of names', / nfs-\d$/gm, ' stopped', { services: unreadable }],
  ['an unknown state of a member', 'alive ', 'down  ', { alive: unreadable }],
  ['an unknown column', 'Status', 'Health', { alive: unreadable }],
  ['an error beside a working volume', 'done.', 'done.\nError: disk is read-only', { hostIo: unreadable }],
  ['an unknown state of the volume', 'done.', 'not done.', { hostIo: unreadable }],
])('%s', ([, from, to, changed]) => {
  const printed = healthy.replace(from, to)
  const expected = { ...usual, ...changed }
  expect(printed).not.toBe(healthy)
  expect(factsIn(printed)).toMatchObject(expected)
})

test.for(['', 'OK\n', 'usage: zsha [-h] [-v]\n'])('%j says nothing', printed => {
  expect(new Set(Object.values(factsIn(printed)))).toEqual(new Set([unreadable]))
})

function consoleWith(outputs: Record<string, string>, more: object) {
  const run = async (command: string) => ({ code: 0, stdout: outputs[command] ?? '', stderr: '' })
  return { target: { nodes, ...more }, console: () => ({ run }) } as never
}
const { signal } = new AbortController()

test('the examples read the documented output, also for the probe, which asks for the configuration', async () => {
  const examples = facts.filter(({ name, example }) => example && name.startsWith('zsha-status.'))
  const readings = Object.fromEntries(
    examples.map(({ name, example = '' }) => [name, ownReading.parse(parse(example))]),
  )
  const outputs = { 'zsha status': healthy.replace(/.*183 nfs-3\n/, ''), 'zsha status-conf': withConfiguration }
  const expected = { ...usual, services: all.slice(0, 2) }
  const word = await askConsole(consoleWith(outputs, { readings }), 'nfs-1', signal, 'zsha status-conf')
  const builtIn = await askConsole(consoleWith(outputs, {}), 'nfs-1', signal, 'zsha status-conf')
  expect(word).toEqual({ ...expected, configuration: builtIn.configuration })
})

test('a sample has what is readable, and no check takes the rest for an empty list', async () => {
  const printed = healthy.replace('221 nfs-2', '221 nfs-2 ready')
  const access = consoleWith({ 'zsha status': printed }, { unwatched: { 'zsha-status.alive': 'not shown' } })
  const sample = sampleOf(await askConsole(access, 'nfs-1', signal))
  expect(sample).toMatchObject({ runsOn: ['nfs-1'], without: { services: 'unreadable', alive: 'not checked' } })
  expect(lacking(sample, 3)).toBeUndefined()
})

const seeds = Array.from({ length: 200 }, (_, seed) => rewordingOf('zstack', seed + 1))
const failedOver = recorded('outputs/simulator-failed-over.txt')
const outputs = {
  manual: withConfiguration,
  healthy: recorded('outputs/simulator-healthy.txt'),
  'failed over': failedOver,
  'no takeover': failedOver.replace(/.* : running\n/, ''),
  'split brain': failedOver.replace(' : running\n', ' : running\n192.168.93.4 : running\n'),
  'broken volume': failedOver.replace('done.', 'dd: Input/output error'),
}

test('200 rewordings of the recorded outputs give no other value, and leave most facts readable', () => {
  const results = Object.entries(outputs).flatMap(([state, printed]) => {
    const plain = factsIn(printed)
    return seeds.flatMap((rewording, index) =>
      Object.entries(factsIn(rewording.console(printed)))
        .filter(([fact]) => plain[fact] !== unreadable && plain[fact] !== null)
        .map(([fact, value]) => ({ state, seed: index + 1, fact, value, plain: plain[fact] })),
    )
  })
  const read = results.filter(({ value }) => value !== unreadable)
  expect(read.filter(({ value, plain }) => JSON.stringify(value) !== JSON.stringify(plain))).toEqual([])
  // The benchmarks give this figure.
  expect(new Set(results.flatMap(({ seed, value }) => (value === unreadable ? seed : []))).size).toBe(40)
})

test('200 rewordings of zsha -v give no other version', () => {
  const printed = 'App Version: 1.5.6.0\nBuild Date: Fri Jul 28 10:37:49 GMT-8 2017\nBranch Name: (detached)\n'
  const versions = seeds.map(rewording => attemptToRead(() => versionFact.builtIn(rewording.console(printed))))
  expect(new Set(versions.filter(version => !(version instanceof Unreadable)))).toEqual(new Set(['1.5.6.0']))
})
