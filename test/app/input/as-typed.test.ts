// Commands, patterns and texts arrive exactly as typed, or the file is refused with the line and the fix.
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readDefect } from '../../../app/catalogue/defect.ts'
import { readDetails } from '../../../app/cli/acceptance-report/details-file.ts'
import { writeAccepted } from '../../../app/cli/target/accept.ts'
import { clusterIn } from '../../../app/targets/cluster-folder.ts'
import { readTargetFile } from '../../../app/targets/target-file.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const start = `name: lab
system: described
nodes:
  - { name: n1, addresses: { public: 192.0.2.1 }, ssh: { host: n1, user: root, hostKey: ssh-rsa AAAA, agent: true } }
doors: { web: "http://192.0.2.10/" }
`
const quote = "put it in quotes ('…'), or on the next line after `|`"
const holds = (typed: string): string => `${start}onNodes:\n  holds: ${typed}\n`
const refused = (typed: string): string => `${start}onThisHost:\n  refused: ${typed}\n`

describe('a command', () => {
  test.each([
    ['grep -q 状态：主 /run/role', 'grep -q 状态：主 /run/role'],
    ['grep -q "a – b，“c”\u00a0①" x', 'grep -q "a – b，“c”\u00a0①" x'],
    ['echo a： b ＃ c', 'echo a： b ＃ c'],
    ["'! grep -q standby x'", '! grep -q standby x'],
    ['test -e "/a b" # it\'s the primary', 'test -e "/a b"'],
    ['true', 'true'],
    ['“test -e /x”', 'test -e /x'],
    ['|\n    cat <<-END\n    \tname： a\n    - b # c\n    END', 'cat <<-END\n\tname： a\n- b # c\nEND\n'],
    ['>\n    test -e /x &&\n    test -e /y', 'test -e /x && test -e /y\n'],
  ])('%j is kept', (typed, command) => {
    expect(readTargetFile(saved(holds(typed)))).toMatchObject({ onNodes: { holds: command } })
  })

  test.each([
    ['grep -q "role #1" /run/role', `YAML drops everything from "#1" /run/role" on as a comment; ${quote}`],
    ["awk '/a # b/' x", `YAML drops everything from "# b/' x" on as a comment; ${quote}`],
    ['! grep -q standby x', `YAML takes "!" for a tag and drops it; ${quote}`],
    ['!grep -q standby x', `YAML takes "!grep" for a tag and drops it; ${quote}`],
    ['&>/dev/null pidof x', `YAML takes "&>/dev/null" for an anchor and drops it; ${quote}`],
    ['[ -f /run/primary ]', `must be text; ${quote}`],
    [
      String.raw`"grep '\bmaster' x"`,
      String.raw`in double quotes YAML turns \b into another character; use single quotes`,
    ],
    ['curl \\\n    -sf x', 'YAML joins its lines into one, which changes the command; start it with `|`'],
    ['>\n    # primary?\n    test -e x', 'YAML joins its lines into one, which changes the command; start it with `|`'],
    ['grep –q a x', '–q has a typographic dash; retype it with - or --'],
    ['grep “a” x', '“ (U+201C) is a typographic character; retype it, or quote it for the shell'],
    ['grep\u00a0a x', 'it contains U+00A0, which is invisible or looks like a space; retype it'],
  ])('%j is refused', (typed, what) => {
    expect(refusal(readTargetFile, holds(typed))).toBe(
      `FILE is not a valid target file:\n  line 7: onNodes.holds: ${what}`,
    )
  })

  test.each(['[ -f a ] && [ -f b ]', 'grep "role: master" x', '"$HOME/role" -q'])('%j is no YAML', typed => {
    expect(refusal(readTargetFile, holds(typed))).toMatch(/^FILE is not YAML: .* at line 7\n.*put it in quotes/)
  })

  test('stays as typed when it comes from an anchor, and when `target check --accept` rewrites the file', () => {
    const path = saved(`x-role: &role grep -q 状态：主 x\n${holds('*role').replace('name: lab', 'name： lab')}`)
    writeAccepted(path, { words: {}, unwatched: { a: '没有：“页”' } })
    expect(readTargetFile(path)).toMatchObject({
      onNodes: { holds: 'grep -q 状态：主 x' },
      unwatched: { a: '没有：“页”' },
    })
  })
})

test.each(['endpoints', 'doors'])('what %s send and expect is kept', key => {
  const web = '{ url: "http://a/", method: POST, body: 问：１, expect: 登录（１） }'
  const withEndpoints = (...lines: string[]): string => start.replace(/^doors.*/m, `${key}:\n  ${lines.join('\n  ')}`)
  expect(readTargetFile(saved(withEndpoints(`web: ${web}`, 'ping: { url: "udp://a:1", send: "\\0a" }')))).toMatchObject(
    {
      doors: { web: { body: '问：１', expect: '登录（１）' }, ping: { send: '\0a' } },
    },
  )
  expect(refusal(readTargetFile, withEndpoints('job:', '  command: ! grep a b'))).toContain('takes "!" for a tag')
})

describe('a pattern', () => {
  test.each([
    ['"致命错误："', '致命错误：'],
    ['错误（严重）｜can’t – go on', '错误（严重）｜can’t – go on'],
    ['READONLY  # from a replica', 'READONLY'],
    ['007', '007'],
  ])('%j is kept', (typed, pattern) => {
    expect(readTargetFile(saved(refused(typed)))).toMatchObject({ onThisHost: { refused: pattern } })
  })

  test('is kept inside braces', () => {
    const file = `${start}onNodes: { logs: { files: [/a], badNews: 致命错误：数据，损坏 } }`
    expect(readTargetFile(saved(file))).toMatchObject({ onNodes: { logs: { badNews: '致命错误：数据，损坏' } } })
  })

  test.each([
    ['*READONLY*', `YAML takes *READONLY* for an alias, and no anchor has that name; ${quote}`],
    ['error #42', `YAML drops everything from "#42" on as a comment; ${quote}`],
    ['&lt; 2 replicas', `YAML takes "&lt;" for an anchor and drops it; ${quote}`],
    ['“只读”', "it is in typographic quotes, which may or may not be part of it; put it in plain quotes ('…')"],
  ])('%j is refused', (typed, what) => {
    expect(refusal(readTargetFile, refused(typed))).toBe(
      `FILE is not a valid target file:\n  line 7: onThisHost.refused: ${what}`,
    )
  })
})

test.each([
  [
    'bounds: { outageMs: 40.000 }',
    'bounds.outageMs: 40.000 may mean 40000 or 40; write it without a thousands separator',
  ],
  [
    'bounds: { outageMs: 40,000 }',
    'bounds.outageMs: inside { } the value ends at the comma before "000"; write a number without commas, and put text in quotes',
  ],
  ['name: other', 'name: duplicate key; remove one'],
])('%s is refused', (line, what) => {
  expect(refusal(readTargetFile, start + line)).toBe(`FILE is not a valid target file:\n  line 6: ${what}`)
})

test('three decimals are taken where thousands are out of range', () => {
  const file = `${start}onThisHost: { write: w }\nworkload: { prefix: hw, perSecond: 2.125, cleanUp: keep }`
  expect(readTargetFile(saved(file)).workload?.perSecond).toBe(2.125)
})

test('a wrong endpoint name is not answered with the names of limits', () => {
  expect(refusal(readTargetFile, start.replace('web', 'Web_UI'))).toMatch(/line 5: doors\.Web_UI: [^;]*dashes$/)
})

describe('details.yaml', () => {
  const reservation = (closed: string): string =>
    `reservations:\n  - text: x\n    severity: blocking\n    closed: ${closed}`

  test.each(['no', 'No.', 'false', 'open', '"-"', '""', '0', 'not yet', 'not closed', 'still open', 'n/a', '否', ''])(
    'closed: %s is open',
    closed =>
      expect(readDetails(saved(reservation(closed))).reservations).toEqual([{ text: 'x', severity: 'blocking' }]),
  )

  test.each(['12 January 2027, no more alarms', '2027-01-12', 'yes', 'true', 'fixed by A. Rossi', '已关闭'])(
    'closed: %s is closed',
    closed => expect(readDetails(saved(reservation(closed))).reservations?.[0]?.closed).toBe(closed),
  )

  test.each([
    'not before 15 January',
    'planned for 2027',
    'ask the vendor',
    'fix planned for 1 March',
    'ticket 4711 still open',
    '2027-01-12, not fixed',
  ])('closed: %s is refused', closed => {
    expect(refusal(readDetails, reservation(closed))).toContain('line 4: reservations.0.closed: does not say whether')
  })

  test('lines that end with CR are lines', () => {
    const file = `# comment\n${reservation('')}`.replaceAll('\n', '\r')
    expect(readDetails(saved(file)).reservations).toHaveLength(1)
  })

  test('texts are not cut at # or at a comma', () => {
    const file =
      'contract: PO #45\nsite: #2\nnodes:\n  n1: { place: rack 4, unit 12 }\npeople: [{ role: a, name: Rossi, Anna }]'
    expect(refusal(readDetails, file).split('\n').slice(1, -1)).toEqual([
      `  line 1: contract: YAML drops everything from "#45" on as a comment; ${quote}`,
      `  line 2: site: YAML drops everything from "#2" on as a comment; ${quote}`,
      `  line 4: nodes.n1.place: inside { } the value ends at the comma before "unit 12"; ${quote}`,
      `  line 5: people.0.name: inside { } the value ends at the comma before "Anna"; ${quote}`,
    ])
  })

  test('a text keeps its punctuation when the syntax around it is repaired', () => {
    expect(readDetails(saved('customer： 示例银行，卢加诺'))).toEqual({ customer: '示例银行，卢加诺' })
  })
})

describe('size', () => {
  const tooLarge = 'FILE is larger than the limit of 512 KiB. Is it the right file?'

  test.each([readTargetFile, readDetails])('a file over the limit is refused', read => {
    expect(refusal(read, '#'.repeat(512 * 1024 + 1))).toBe(tooLarge)
  })

  test('so is the target file of a cluster folder', () => {
    const read = (path: string): unknown => {
      writeFileSync(join(dirname(path), 'Dockerfile'), '')
      return clusterIn(dirname(path))
    }
    expect(refusal(read, '#'.repeat(512 * 1024 + 1))).toBe(tooLarge)
  })

  test('a file at the limit is read', () => {
    expect(readTargetFile(saved(start.padEnd(512 * 1024, '#'))).name).toBe('lab')
  })

  test.each([
    ['each other', Array.from({ length: 12 }, (_, n) => `x-${n + 1}: &a${n + 1} [${`*a${n}, `.repeat(9)}]`).join('\n')],
    ['themselves', 'x-1: &a12 { <<: *a12 }'],
  ])('aliases that repeat %s are refused', (_, anchors) => {
    expect(refusal(readTargetFile, `${start}x-0: &a0 a\n${anchors}\nwords: *a12`)).toBe(
      'FILE is not a valid target file:\n  the file: it has too many values, or aliases that never end',
    )
  })
})

test('a defect may be saved by PowerShell, and its mistakes have lines', () => {
  const folder = join(temporaryFolder(), 'slow')
  mkdirSync(folder)
  writeFileSync(join(folder, 'apply.sh'), '')
  const json = JSON.stringify({ name: 'slow', system: 'described', nodes: 'all', what: '慢：“很”' }, null, '\t')
  writeFileSync(join(folder, 'defect.json'), Buffer.from(`\ufeff${json}`, 'utf16le'))
  expect(readDefect(folder).what).toBe('慢：“很”')
  writeFileSync(join(folder, 'defect.json'), json.replace('"what"', '"whta"'))
  expect(() => readDefect(folder)).toThrow('line 5: whta: unknown key; did you mean description?')
})

function saved(content: string): string {
  const path = join(temporaryFolder(), 'target.yaml')
  writeFileSync(path, content)
  return path
}

function refusal(read: (path: string) => unknown, content: string): string {
  const path = saved(content)
  try {
    return `read as ${JSON.stringify(read(path))}`
  } catch (error) {
    expect(error).toMatchObject({ code: 2 })
    return (error as Error).message.replaceAll(path, 'FILE')
  }
}
