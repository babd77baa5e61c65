// `haywire judge` needs only the history: it prints the verdicts, sets the exit code, and explains a missing history.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { ExitError } from '../../../app/exit.ts'
import { judgeCommand } from '../../../app/cli/judge.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { ack, fault, heal, phase, read } from '../../harness/checks/literal.ts'
import { run } from '../../harness/checks/story.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-judge-'))
afterAll(() => rmSync(folder, { recursive: true }))

const frame = (seconds: number, scenario: string, phase: 'begin' | 'end', checks: string[] = []): HistoryEvent => ({
  t: seconds * 1000,
  type: 'scenario',
  scenario,
  phase,
  promises: checks,
})
const everywhere = (seconds: number, names: number[]): HistoryEvent[] =>
  ['vip', 'primary-node', 'secondary-node'].flatMap(node => read(seconds, names, node))

test('all pass: exit 0', async () => {
  expect(told(await judge([run(), ack(1, 17), fault(2, 'cut'), heal(5, 'cut'), everywhere(6, [17])])))
    .toMatchInlineSnapshot(`
      {
        "code": 0,
        "message": "",
        "verdicts": [
          {
            "at": [
              6000,
            ],
            "check": "no-acknowledged-account-lost",
            "displayId": "no-data-loss",
            "verdict": "pass",
            "why": "every acknowledged account is stored once, and no refused one is: 1 acknowledged, 0 refused, 0 without a clear answer; read back through vip, primary-node, secondary-node",
          },
          {
            "at": [
              2000,
              2100,
              5000,
              5100,
            ],
            "check": "every-fault-proven-and-healed",
            "displayId": "every-fault-proven-and-healed",
            "verdict": "pass",
            "why": "the fault was proven and proven healed: cut on primary-node (at 2.1 s, at 5.1 s)",
          },
        ],
      }
    `)
})

test('a history of a system that this version does not know: exit 2', async () => {
  const other = { ...run(), target: { ...run().target, system: 'other' } }
  const { code, message } = await judge([other, ack(1, 17)])
  expect(code).toBe(2)
  expect(message).toMatch(/: unknown system "other"\. This version supports ssm/)
})

test('one fails: exit 1, with what was expected and seen', async () => {
  expect(told(await judge([run(), ack(1, 17), ack(2, 18), everywhere(6, [17])]))).toMatchInlineSnapshot(`
    {
      "code": 1,
      "message": "FAILED: 1 check failed
      No data loss (no-data-loss): expected every acknowledged account; 1 of 2 lost: 18 (acknowledged at 2 s by primary-node, before any fault); read back through vip at 6 s, primary-node at 6 s, secondary-node at 6 s",
      "verdicts": [
        {
          "at": [
            2000,
            6000,
          ],
          "check": "no-acknowledged-account-lost",
          "displayId": "no-data-loss",
          "verdict": "fail",
          "why": "expected every acknowledged account; 1 of 2 lost: 18 (acknowledged at 2 s by primary-node, before any fault); read back through vip at 6 s, primary-node at 6 s, secondary-node at 6 s",
        },
      ],
    }
  `)
})

test('one is unknown and none fails: exit 4', async () => {
  expect(told(await judge([run(), ack(1, 17), phase(2, 'cut', 'requested'), everywhere(6, [17])])))
    .toMatchInlineSnapshot(`
      {
        "code": 4,
        "message": "INCONCLUSIVE: 1 check inconclusive, 1 passed
        Faults took effect and were healed (every-fault-proven-and-healed): cut on primary-node, requested at 2 s: it was never proven, it was never healed, it was never proven healed",
        "verdicts": [
          {
            "at": [
              6000,
            ],
            "check": "no-acknowledged-account-lost",
            "displayId": "no-data-loss",
            "verdict": "pass",
            "why": "every acknowledged account is stored once, and no refused one is: 1 acknowledged, 0 refused, 0 without a clear answer; read back through vip, primary-node, secondary-node",
          },
          {
            "at": [
              2000,
            ],
            "check": "every-fault-proven-and-healed",
            "displayId": "every-fault-proven-and-healed",
            "verdict": "unknown",
            "why": "cut on primary-node, requested at 2 s: it was never proven, it was never healed, it was never proven healed",
          },
        ],
      }
    `)
})

test('each scenario is judged by its own checks, and named in the output', async () => {
  const { verdicts, code } = await judge([
    run(),
    frame(0, 'ssm/one', 'begin', ['every-fault-proven-and-healed']),
    fault(2, 'cut'),
    heal(5, 'cut'),
    frame(6, 'ssm/one', 'end'),
    frame(7, 'ssm/two', 'begin', ['no-acknowledged-account-lost']),
    ack(8, 17),
    everywhere(9, []),
    frame(10, 'ssm/two', 'end'),
  ])
  expect([code, ...verdicts.map(({ scenario, check, verdict }) => `${scenario} ${check} ${verdict}`)]).toEqual([
    1,
    'ssm/one every-fault-proven-and-healed pass',
    'ssm/two no-acknowledged-account-lost fail',
  ])
})

test('--check runs only the named check, even if the scenario does not list it', async () => {
  const history = [
    run(),
    frame(0, 'ssm/one', 'begin', ['every-fault-proven-and-healed']),
    ack(1, 17),
    everywhere(6, []),
    frame(7, 'ssm/one', 'end'),
  ]
  const { verdicts, code } = await judge(history, '--check', 'no-data-loss', '--check', 'views-agree')
  expect([code, ...verdicts.map(({ check, verdict }) => `${check} ${verdict}`)]).toEqual([
    1,
    'no-acknowledged-account-lost fail',
    'views-agree unknown',
  ])
})

test('an unknown check: exit 2, with the available checks', async () => {
  const { code, message, stdout } = await judge([run()], '--check', 'all-is-well')
  expect([code, stdout, message.split('\n').slice(0, 2)]).toEqual([
    2,
    '',
    ['unknown check "all-is-well"; available checks:', '  no-split-brain'],
  ])
})

test.each([
  ['garbage', 'not a history\n'],
  ['garbage in the middle', '{"t":1,"type":"run"}\n{"t":2,"type":\n{"t":3,"type":"op"}\n'],
  ['a line without a time', '{"t":1,"type":"run"}\n{"type":"fault"}\n'],
  ['an empty file', ''],
  ['a list', '[]\n'],
  ['lines of a later version only', '{"t":1,"type":"prophecy"}\n'],
])('%s: exit 2', async (_, text) => {
  const { code, message, stdout } = await judgeText(text)
  expect([code, stdout]).toEqual([2, ''])
  expect(message.replace(folder, '…').replace(/\d+\.jsonl/, 'history.jsonl')).toMatchSnapshot()
})

test('a run is judged by its folder, by its name, and by its gzipped history', async () => {
  const text = `${[run(), ack(1, 17), everywhere(6, [17])]
    .flat()
    .map(event => JSON.stringify(event))
    .join('\n')}\n`
  const [plain = '', zipped = ''] = ['plain', 'zipped'].map(name => join(folder, 'runs', name))
  for (const path of [plain, zipped]) mkdirSync(path, { recursive: true })
  writeFileSync(join(plain, 'history.jsonl'), text)
  writeFileSync(join(zipped, 'history.jsonl.gz'), gzipSync(text))
  const here = vi.spyOn(process, 'cwd').mockReturnValue(folder)
  onTestFinished(() => here.mockRestore())
  const wanted = await judgeFile(join(plain, 'history.jsonl'))
  expect(wanted.code).toBe(0)
  for (const asked of [plain, 'plain', zipped, join(zipped, 'history.jsonl.gz')])
    expect(await judgeFile(asked)).toEqual(wanted)
})

test('a file that is not there, or a folder without a history: exit 2', async () => {
  const missing = await judgeFile(join(folder, 'absent.jsonl'))
  const directory = await judgeFile(folder)
  expect([missing, directory].map(({ code, message }) => [code, message.replaceAll(folder, '…')]))
    .toMatchInlineSnapshot(`
    [
      [
        2,
        "cannot read …/absent.jsonl: ENOENT: no such file or directory, open '…/absent.jsonl'",
      ],
      [
        2,
        "… is not a run folder: it has no history.jsonl",
      ],
    ]
  `)
})

test('a history that no check applies to proves nothing: exit 4', async () => {
  const { code, message, verdicts } = await judge([run()])
  expect([code, message.replace(/.*jsonl: /, ''), verdicts]).toEqual([
    4,
    'no check applies to this history. Choose one with --check.',
    [],
  ])
})

let files = 0

/** The command's output, without the JSON formatting. */
function told({ code, message, verdicts }: Awaited<ReturnType<typeof judgeFile>>) {
  return { code, message, verdicts }
}

test.each([
  ['fail', 'fail', 1],
  ['pass', 'pass', 0],
  [undefined, 'unknown', 4],
] as const)('a custom check whose recorded verdict is %s is %s', async (recorded, verdict, code) => {
  const customChecks = [{ name: 'mine', statement: 'All is well.' }]
  const events = [
    run(),
    { ...frame(1, 'any/own', 'begin', ['mine']), customChecks },
    frame(2, 'any/own', 'end'),
    recorded ? [{ t: 2001, type: 'verdict', scenario: 'any/own', check: 'mine', verdict, why: 'seen', at: [] }] : [],
  ] as HistoryEvent[]
  const expected = { code, verdicts: [{ scenario: 'any/own', check: 'mine', verdict }] }
  expect(await judge(events)).toMatchObject(expected)
  expect(await judge(events, '--check', 'mine')).toMatchObject(expected)
})

function judge(events: (HistoryEvent | HistoryEvent[])[], ...options: string[]) {
  return judgeText(
    events
      .flat()
      .map(event => `${JSON.stringify(event)}\n`)
      .join(''),
    ...options,
  )
}

function judgeText(text: string, ...options: string[]) {
  files += 1
  const path = join(folder, `${files}.jsonl`)
  writeFileSync(path, text)
  return judgeFile(path, ...options)
}

async function judgeFile(
  path: string,
  ...options: string[]
): Promise<{
  code: number
  message: string
  stdout: string
  verdicts: { scenario?: string; check: string; verdict: string; why: string; at: number[] }[]
}> {
  let stdout = ''
  const spy = vi.spyOn(process.stdout, 'write').mockImplementation(text => {
    stdout += String(text)
    return true
  })
  let ended: ExitError | undefined
  try {
    await judgeCommand().parseAsync([path, ...options], { from: 'user' })
  } catch (error) {
    if (!(error instanceof ExitError)) throw error
    ended = error
  } finally {
    spy.mockRestore()
  }
  return {
    code: ended?.code ?? 0,
    message: ended?.message ?? '',
    stdout,
    verdicts: stdout === '' ? [] : JSON.parse(stdout),
  }
}
