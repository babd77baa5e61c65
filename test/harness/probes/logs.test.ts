// Parsing and dating a node's logs, and the script that reads them, which runs here against a mock journalctl.
import { execFileSync } from 'node:child_process'
import { appendFileSync, chmodSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { RunClock } from '../../../harness/time/clock.ts'
import { sharedClock } from '../../../harness/probes/clock-offset.ts'
import { readLogs } from '../../../harness/probes/log-sample.ts'
import { runFromStdin, scriptOnNode } from '../../../harness/probes/on-node.ts'
import { productLog as genericLog } from '../../../harness/systems/generic/logs.ts'
import { productLog } from '../../../harness/systems/ssm/logs.ts'
import { pathWith, pythons } from '../../python.ts'

const clock: RunClock = { startNs: 0n, startUtc: '2026-11-21T03:00:00Z' }
const postgres = '/var/log/postgresql/ssm.log'
/** The node's clocks when it was read: 60 s after the run's start. */
const wallMs = Date.parse('2026-11-21T03:01:00Z')
const header = (logs: object[]): object => ({ wallMs, ns: '60000000000', startedNs: '500000000', logs })
const journalLine = (at: number, identifier: string, priority: number, text: string, more: object = {}): object => ({
  log: 'journal',
  text,
  wallMs: wallMs - 60_000 + at,
  identifier,
  unit: 'x.service',
  pid: 7,
  priority,
  ...more,
})
const fileLine = (text: string): object => ({
  log: postgres,
  text,
  wallMs: null,
  identifier: null,
  unit: null,
  pid: null,
  priority: null,
})
const read = (...lines: object[]): ReturnType<typeof readLogs> =>
  readLogs(lines.map(line => JSON.stringify(line)).join('\n'), {
    product: productLog({}),
    clock,
    offset: sharedClock,
    since: 2000,
  })

const readGeneric = (text, log = {}) =>
  readLogs(
    [header([{ log: postgres, dropped: 0, ...log }]), fileLine(text)].map(line => JSON.stringify(line)).join('\n'),
    {
      product: genericLog({ nodes: [], onNodes: { logs: { badNews: '^ERROR: disk|halted$' } } }),
      clock,
      offset: sharedClock,
      since: 2000,
    },
  ).sample

test.each([
  ['in colour', '\u001B[31mERROR\u001B[0m: disk failed'],
  ['between carriage returns', '50%\rERROR: disk failed\r60%'],
  ['that ends in CRLF', 'replication halted\r'],
  ['far to the right', `${'0'.repeat(9000)} halted`],
])('a fatal line is found %s', (_, text) => {
  expect(readGeneric(text).told).toHaveLength(1)
})

test('text that was not read is reported', () => {
  expect(readGeneric('0'.repeat(100_000)).logs[0].error).toBe('a line has more than 100000 characters')
  expect(readGeneric('started', { anew: true }).logs[0].error).toMatch(/^it was emptied/)
})

test('errors and fatal lines go into the history once each, on the run’s clock', () => {
  const { sample, lines } = read(
    header([
      { log: 'journal', dropped: 0, firstWallMs: wallMs - 90_000 },
      { log: postgres, dropped: 0, anew: false },
    ]),
    journalLine(10_000, 'corosync', 3, 'no'),
    journalLine(11_000, 'corosync', 3, 'no'),
    journalLine(12_000, 'corosync', 5, 'members: 2'),
    fileLine('2026-11-21 03:00:20.500 UTC [31] LOG:  checkpoint starting: time'),
    fileLine('2026-11-21 03:00:21.250 UTC [32] ERROR:  relation "x" does not exist'),
    fileLine('2026-11-21 03:00:21.250 UTC [32] STATEMENT:  select 1'),
    fileLine('\tfrom x'),
  )
  expect(sample).toMatchInlineSnapshot(`
    {
      "logs": [
        {
          "dropped": 0,
          "from": 2000,
          "lines": 3,
          "log": "journal",
          "to": 60000,
        },
        {
          "dropped": 0,
          "from": 2000,
          "lines": 2,
          "log": "/var/log/postgresql/ssm.log",
          "to": 60000,
        },
      ],
      "more": 0,
      "since": 2000,
      "startedAt": 500,
      "told": [
        {
          "last": 11000,
          "log": "journal",
          "priority": 3,
          "program": "corosync",
          "t": 10000,
          "text": "no",
          "times": 2,
        },
        {
          "last": 21250,
          "log": "/var/log/postgresql/ssm.log",
          "priority": 3,
          "program": "postgres",
          "t": 21250,
          "text": "ERROR:  relation "x" does not exist
    STATEMENT:  select 1
    	from x",
          "times": 1,
        },
      ],
    }
  `)
  expect(lines.length).toBe(5)
})

test('a traceback is one entry, even if other processes write in between', () => {
  const web = { unit: 'ssm-web.service' }
  const { sample } = read(
    header([{ log: 'journal', dropped: 0, firstWallMs: null }]),
    journalLine(1, 'python3', 6, 'Traceback (most recent call last):', web),
    journalLine(2, 'python3', 6, '  File "app.py", line 3, in look', web),
    journalLine(2, 'corosync', 6, 'a word', { pid: 8 }),
    journalLine(3, 'python3', 6, 'ValueError: no', web),
    journalLine(4, 'python3', 6, 'and so on', web),
  )
  expect(sample.told).toEqual([
    {
      t: 1,
      last: 1,
      log: 'journal',
      program: 'ssm-web',
      priority: 6,
      text: 'Traceback (most recent call last):\n  File "app.py", line 3, in look\nValueError: no',
      times: 1,
    },
  ])
})

test('gaps in a log are reported: lost with the power, dropped, or unreadable', () => {
  const { sample } = read(
    header([
      { log: 'journal', dropped: 3, firstWallMs: wallMs - 20_000 },
      { log: postgres, dropped: 0, error: 'No such file or directory' },
    ]),
    journalLine(50_000, 'systemd-journald', 4, 'Suppressed 40 messages from ssm-web.service'),
  )
  expect(sample.logs).toEqual([
    { log: 'journal', from: 40_000, to: 60_000, lines: 1, dropped: 43 },
    { log: postgres, from: 2000, to: 60_000, lines: 0, dropped: 0, error: 'No such file or directory' },
  ])
})

test('a file that is another one now begins with its first line', () => {
  const { sample } = read(
    header([{ log: postgres, dropped: 0, anew: true }]),
    fileLine('2026-11-21 03:00:30.000 UTC [1] LOG:  starting PostgreSQL'),
  )
  expect(sample.logs).toEqual([{ log: postgres, from: 30_000, to: 60_000, lines: 1, dropped: 0 }])
})

test('more different errors than the history has room for are counted', () => {
  const { sample } = read(
    header([{ log: 'journal', dropped: 0, firstWallMs: null }]),
    ...Array.from({ length: 1030 }, (_, index) => journalLine(index, 'corosync', 3, `no ${index}`)),
  )
  expect([sample.told.length, sample.more]).toEqual([1000, 30])
})

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'haywire-logs-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/**
 * Runs the program with a journal of these entries, and what its journalctl does before it shows them and after that. It
 * may take its time on a busy host.
 */
function runOn(
  program: string,
  options: object,
  entries: object[] = [],
  { before = '', after = '' }: { before?: string; after?: string } = {},
): Record<string, unknown>[] {
  writeFileSync(join(folder, 'entries'), entries.map(entry => `${JSON.stringify(entry)}\n`).join(''))
  writeFileSync(join(folder, 'journalctl'), `#!/bin/sh\n${before}\ncat ${folder}/entries\n${after}\n`)
  chmodSync(join(folder, 'journalctl'), 0o755)
  const own = { units: ['a.service'], identifiers: ['b'], files: [join(folder, 'log')], ...options }
  const script = scriptOnNode('logs.py').replace(/^READ_S = .*$/m, 'READ_S = 600')
  const said = execFileSync('sh', ['-c', runFromStdin(script, 'logs.py', own)], {
    input: script,
    env: { ...process.env, PATH: pathWith(folder, program) },
    maxBuffer: 1e8,
  })
  return said
    .toString()
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as Record<string, unknown>)
}
const told = ([first]: Record<string, unknown>[], index: number): unknown =>
  (first?.logs as unknown[] | undefined)?.[index]
const entry = (text: unknown): object => ({
  __REALTIME_TIMESTAMP: '9000000000000000',
  MESSAGE: text,
  PRIORITY: '3',
  SYSLOG_IDENTIFIER: 'b',
  _PID: '12',
  _SYSTEMD_UNIT: 'a.service',
})

describe.each(pythons)('on a node that has $called', ({ program = '' }) => {
  const onNode = (
    options: object,
    entries?: object[],
    around?: { before?: string; after?: string },
  ): ReturnType<typeof runOn> => runOn(program, options, entries, around)

  test.skipIf(program === '')('only what was written behind the mark is read of a file', () => {
    writeFileSync(join(folder, 'log'), 'before\n')
    const [since] = onNode({})
    appendFileSync(join(folder, 'log'), 'after\nand on\n')
    const said = onNode({ since })
    expect(told(said, 1)).toEqual({ log: join(folder, 'log'), anew: false, dropped: 0 })
    expect(said.slice(1).map(({ text }) => text)).toEqual(['after', 'and on'])
  })

  test.skipIf(program === '')('the mark has the rate of each log, to which old lines of a file add nothing', () => {
    writeFileSync(join(folder, 'log'), 'before\n'.repeat(100))
    const [mark] = onNode(
      {},
      Array.from({ length: 30 }, () => entry('a request')),
    )
    expect(mark?.usualPerSecond).toEqual({ journal: 3, [join(folder, 'log')]: 0 })
  })

  test.skipIf(program === '').each(['log.1', 'log-1.txt'])('what was rotated to %s is read, too', name => {
    writeFileSync(join(folder, 'log'), 'before\n')
    const [since] = onNode({})
    appendFileSync(join(folder, 'log'), 'signal 11\n')
    renameSync(join(folder, 'log'), join(folder, name))
    writeFileSync(join(folder, 'log'), 'new\n')
    const said = onNode({ since })
    expect(said.slice(1).map(({ text }) => text)).toEqual(['signal 11', 'new'])
    expect(told(said, 1)).toMatchObject({ anew: false })
  })

  test.skipIf(program === '')('a file that was emptied is read from its start, even if it is longer by now', () => {
    writeFileSync(join(folder, 'log'), 'old line\n')
    const [since] = onNode({})
    writeFileSync(join(folder, 'log'), 'PANIC now\nnew line\n')
    const said = onNode({ since })
    expect(said.slice(1).map(({ text }) => text)).toEqual(['PANIC now', 'new line'])
    expect(told(said, 1)).toMatchObject({ anew: true })
  })

  test.skipIf(program === '')('a new or replaced file is read from its start', () => {
    const [none] = onNode({})
    writeFileSync(join(folder, 'log'), 'new\n')
    expect(
      onNode({ since: none })
        .slice(1)
        .map(({ text }) => text),
    ).toEqual(['new'])
    const [since] = onNode({})
    writeFileSync(join(folder, 'log'), '')
    appendFileSync(join(folder, 'log'), 'x\n')
    expect(told(onNode({ since }), 1)).toMatchObject({ anew: true })
    rmSync(join(folder, 'log'))
    expect(told(onNode({ since }), 1)).toEqual({
      log: join(folder, 'log'),
      error: 'No such file or directory',
      dropped: 0,
    })
  })

  test.skipIf(program === '')(
    'the journal is asked for those units and identifiers, and bytes that are no text are read all the same',
    () => {
      const [since] = onNode({})
      const said = onNode({ since }, [entry('a word'), entry([120, 255]), entry(['one', 'two']), entry(null)])
      expect(said.slice(1).map(({ text, priority, pid }) => [text, priority, pid])).toEqual([
        ['a word', 3, 12],
        ['x\uFFFD', 3, 12],
        ['one', 3, 12],
        ['', 3, 12],
      ])
      expect(told(said, 0)).toEqual({ log: 'journal', firstWallMs: 9e12, dropped: 0 })
    },
  )

  test.skipIf(program === '')('if journalctl times out, complete lines are kept and the timeout is reported', () => {
    const [since] = onNode({})
    const said = onNode({ since }, [entry('a'), entry('b')], {
      after: `printf '{"__REALTIME'; kill -9 $$`,
    })
    expect(said.slice(1).map(({ text }) => text)).toEqual(['a', 'b'])
    expect(told(said, 0)).toEqual({ log: 'journal', error: 'reading it took longer than 600 s', dropped: 0 })
  })

  test.skipIf(program === '')('an older journalctl that cannot select fields is asked for complete entries', () => {
    const [since] = onNode({})
    const old = `case "$*" in *--output-fields*) echo "journalctl: unrecognized option '--output-fields=MESSAGE'" >&2; exit 1;; esac`
    const said = onNode({ since }, [entry('a word')], { before: old })
    expect(said.slice(1).map(({ text }) => text)).toEqual(['a word'])
    expect(told(said, 0)).toEqual({ log: 'journal', firstWallMs: 9e12, dropped: 0 })
  })

  test.skipIf(program === '')('one that knows no seconds since 1970 is asked in local time', () => {
    const [since] = onNode({})
    const old = `case "$*" in *--since=@*) echo 'Failed to parse timestamp: @1' >&2; exit 1;; esac`
    const said = onNode({ since }, [entry('a word')], { before: old })
    expect(said.slice(1).map(({ text }) => text)).toEqual(['a word'])
    expect(told(said, 0)).toEqual({ log: 'journal', firstWallMs: 9e12, dropped: 0 })
  })

  test.skipIf(program === '')('lines that were logged while the clock had jumped get their true time', () => {
    const [since] = onNode({}, [{ ...entry('the last one'), __CURSOR: 's=1' }])
    const { boot, bootedMs } = since!.clocks as { boot: string; bootedMs: number }
    const markMs = Number(since!.wallNs) / 1e6
    const logged = (text: string, afterMarkMs: number, jumpMs: number, inBoot = boot): object => ({
      ...entry(text),
      _BOOT_ID: inBoot,
      __MONOTONIC_TIMESTAMP: String(Math.round((markMs + afterMarkMs - bootedMs) * 1000)),
      __REALTIME_TIMESTAMP: String(Math.round((markMs + afterMarkMs + jumpMs) * 1000)),
    })
    const entries = [
      logged('ahead, in an earlier boot', -9000, 600_000, 'another'),
      logged('ahead, in an earlier scenario', -5000, 600_000),
      logged('ahead', 1000, 600_000),
      logged('behind', 2000, -600_000),
      logged('correct', 3000, 0),
    ]
    const said = onNode({ since }, entries, { before: `case "$*" in *--since*) exit 1;; esac` })
    expect(said.slice(1).map(({ text, wallMs: at }) => [text, Math.round(Number(at) - markMs)])).toEqual([
      ['ahead', 1000],
      ['behind', 2000],
      ['correct', 3000],
    ])
  })

  test.skipIf(program === '')('the lines around a fault in the middle of a flood are kept', () => {
    const [since] = onNode({})
    const said = onNode(
      { since, agesMs: [Date.now() - 9e12 - 1500e5] },
      Array.from({ length: 3000 }, (_, index) => ({
        ...entry(`${index} ${'x'.repeat(1500)}`),
        __REALTIME_TIMESTAMP: String(9e15 + index * 1e8),
      })),
    )
    const kept = new Set(said.slice(1).map(({ text }) => parseInt(String(text))))
    expect([0, 750, 1400, 1600, 2250, 2999].filter(index => kept.has(index))).toEqual([0, 1400, 1600, 2999])
  })

  test.skipIf(program === '')('so are those of a long file, in any time zone', () => {
    const start = Date.now() - 3000_000
    const inKathmandu = (ms: number) => new Date(ms + 345 * 60_000).toISOString().slice(0, 19)
    const line = (index: number) => `${index} ${inKathmandu(start + index * 1000)} ${'x'.repeat(1500)}\n`
    writeFileSync(join(folder, 'log'), Array.from({ length: 3000 }, (_, index) => line(index)).join(''))
    const said = onNode({ since: { wallNs: `${start}000000`, files: {} }, agesMs: [1500_000] })
    const kept = said.slice(1).map(({ text }) => parseInt(String(text)))
    expect([0, 750, 1400, 1600, 2250, 2999].filter(index => kept.includes(index))).toEqual([0, 1400, 1600, 2999])
    expect(kept).toEqual(kept.toSorted((a, b) => a - b))
  })

  test.skipIf(program === '')('of a flood the beginning and the end are kept, and the rest is counted', () => {
    const [since] = onNode({})
    const said = onNode(
      { since },
      Array.from({ length: 30_000 }, (_, index) => entry(`line ${index} ${'x'.repeat(150)}`)),
    )
    const texts = said.slice(1).map(({ text }) => String(text).split(' ')[1])
    expect([texts[0], texts.at(-1), texts.length + (told(said, 0) as { dropped: number }).dropped]).toEqual([
      '0',
      '29999',
      30_000,
    ])
    expect(JSON.stringify(said).length).toBeLessThan(2_000_000)
  })
})
