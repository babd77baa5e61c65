// What an answer must show to count, and how a target file repairs one that does not.
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { clusterSettingsOn, deniedOn, deny } from '../../../../../harness/systems/expressway/access/settings.ts'
import { systemUnit } from '../../../../../harness/systems/expressway/access/system-unit.ts'
import { capacityOf } from '../../../../../harness/systems/expressway/capacity-tables.ts'
import { isAbsent } from '../../../../../harness/systems/expressway/expectations/logged.ts'
import { pageAlarms } from '../../../../../harness/systems/expressway/facts/alarms.ts'
import { facts } from '../../../../../harness/systems/expressway/facts/index.ts'
import { pagePeers } from '../../../../../harness/systems/expressway/facts/peer-states.ts'
import { health } from '../../../../../harness/systems/expressway/health.ts'
import { wordingFor } from '../../../../../harness/systems/expressway/labels.ts'
import { alarmsInXml } from '../../../../../harness/systems/expressway/parse/xml.ts'
import { recorded, sampleConsole } from '../../../../../harness/systems/expressway/probes/console.ts'
import { partlyReadable, Unreadable } from '../../../../../harness/unreadable.ts'
import { consoleWith, nodes, pageOf, simulator, targetWith, type Answers } from './peer.ts'
import { wordsOf } from '../../../../../harness/access/browser/secrets-on-page.ts'
import { Seen } from '../../../../../harness/access/browser/page-query.ts'
import type { Fact } from '../../../../../harness/systems/contract/fact.ts'
import { readFacts } from '../../../../../harness/systems/shared/facts/read-facts.ts'
import { readAlarms } from '../../../../../harness/systems/expressway/access/page-contents.ts'

const node = 'mil-exwc1'
const { signal } = new AbortController()
const { healthy, 'peer lost': lost } = simulator
const words = wordingFor({})
const examples = Object.fromEntries(facts.map(({ name, example = '' }) => [name, parse(example) as object]))

const changed = (answers: Answers, command: string, from: string | RegExp, to: string): Answers => ({
  ...answers,
  [command]: answers[command]!.replaceAll(from, to),
})
const orUnreadable = (reading: Promise<unknown>): Promise<unknown> =>
  reading.catch((error: unknown) => (error instanceof Unreadable ? 'unreadable' : Promise.reject(error)))

describe('alarms', () => {
  const alarm = (...lines: string[]): string =>
    `*s Alarm: /\n  1:\n${lines.map(line => `    ${line}\n`).join('')}*s/end\nOK\n`

  test.for([
    [alarm('ID: "20004"', 'State: "Acknowledged"'), ['20004']],
    [alarm('ID: "20004"', 'State: "LOWERED"'), []],
    [alarm('ID: "20004"', 'Phase: "Lowered"'), []],
    [alarm('ID: "20004"', 'State: "Gone"'), 'unreadable'],
    [alarm('ID: "20004"', 'State: "Raised"', 'Status: "Lowered"'), 'unreadable'],
    [alarm('ID: "40049"', 'State: "Open"'), ['40049']],
    [alarm('ID: "40049"').replace('*s/end', '  2:\n    Code: "20004"\n*s/end'), 'unreadable'],
    [`Last login: today\n${alarm('ID: "20004"')}  Goodbye\n`, ['20004']],
    ['Warning: some alarms could not be listed\n*s Alarm: /\n*s/end\nOK\n', 'unreadable'],
    ['No active alarms\nOK\n', []],
    ['No alarms have been raised.\nOK\n', []],
    ['No alarms could be read\nOK\n', 'unreadable'],
    ['No alarms available: the database is down\nOK\n', 'unreadable'],
    ['Nothing to report\nOK\n', 'unreadable'],
  ] as const)('on the console: %j', async ([answer, ids]) => {
    const console = consoleWith({ 'xStatus Alarm': answer, 'xStatus SystemUnit': 'OK\n' })
    expect(await orUnreadable(console.alarms(node))).toEqual(ids)
  })

  test('a pattern of the target file that finds nothing does not mean that there are none', async () => {
    const own = { extract: 'Code (\\d+)', means: { none: 'All clear' } }
    const alarmsIn = (answer: string) =>
      consoleWith({ 'xStatus Alarm': answer }, targetWith({ readings: { 'alarms-by-console.ids': own } })).alarms(node)
    expect(await alarmsIn('Code 20004\nOK\n')).toEqual(['20004'])
    expect(await alarmsIn('All clear\nOK\n')).toEqual([])
    expect(await orUnreadable(alarmsIn('Number 20004\nOK\n'))).toBe('unreadable')
  })

  test.for([
    [['20006', 'Warning'], ['20006']],
    [['0f96695e-d954', 'Warning'], 'unreadable'],
    [['CL-206', 'Warning'], 'unreadable'],
    [['Acknowledge', 'Select all'], []],
  ] as const)('on a page with the row %j', async ([row, ids]) => {
    const phrases = [['Alarms'], ['ID', 'Severity'], row].flatMap((line, y) =>
      line.map((text: string, x) => ({
        text,
        role: 'text' as const,
        path: [0, y, x],
        box: { x: 200 * x, y: 20 * y, width: 100, height: 16 },
      })),
    )
    expect(await orUnreadable(Promise.try(readAlarms, new Seen(phrases)))).toEqual(ids)
  })

  test('a console without Alarm is asked for its Warnings', async () => {
    const answers = { 'xStatus Warnings': '*s Warnings: /\n*s/end\nOK\n', 'xStatus SystemUnit': 'OK\n' }
    expect(await consoleWith(answers).alarms(node)).toEqual([])
  })

  const warning = (id: string): string =>
    `<Status><Warnings item="1"><Warning item="7"><ID item="1">${id}</ID><Reason item="1">Lost</Reason>` +
    '<State item="1">Unacknowledged</State></Warning></Warnings></Status>'

  test('in XML, as Warnings with UUIDs', () => {
    expect(alarmsInXml(warning('3bca6888-f622-11df-93be-07cc953d7b99'))).toEqual(['20004'])
    expect(alarmsInXml('<Status><Warnings item="1"/></Status>')).toEqual([])
  })

  test.for([
    '<Status/>',
    '<Status><Fips><Mode>off</Mode></Fips></Status>',
    warning('abcdefab-abcd-abcd-abcd-abcdef12345a'),
  ])('in XML, %s is unreadable', xml => expect(() => alarmsInXml(xml)).toThrow(Unreadable))

  test('on the page, a lowered one does not count, and a page without a list is unreadable', () => {
    const read = (page: ReturnType<typeof pageOf>) => pageAlarms(words).builtIn(page)
    expect(read(pageOf(lost.Alarms, text => text.replace(/^New$/, 'Lowered')))).toEqual([])
    expect(() => read(pageOf(lost.Alarms, text => text.replace(/^\d{5}$/, 'A-1')))).toThrow(Unreadable)
    expect(() => read(pageOf(lost.Alarms.slice(0, 11)))).toThrow(Unreadable)
  })
})

describe('peers', () => {
  test.for([
    ['an unknown state', changed(healthy, 'xStatus Alternates', 'Active', 'Linked')],
    ['an addition to a state', changed(healthy, 'xStatus Alternates', 'Active', 'Active (degraded)')],
    ['a second state', changed(healthy, 'xStatus Alternates', 'Port: 1719', 'State: "Failed"')],
    ['a peer without a state', changed(lost, 'xStatus Alternates', /.*"Failed"\n/g, '')],
    ['no peers, although some are set', { ...healthy, 'xStatus Alternates': 'OK\n', 'xStatus Cluster': 'OK\n' }],
  ] as const)('%s is unreadable', async ([, answers]) => {
    expect(await orUnreadable(consoleWith(answers).peers(node))).toBe('unreadable')
  })

  test('a machine that has none in its settings lists none', async () => {
    const answers = changed(healthy, 'xConfiguration Alternates', /"mil-.*"/g, '')
    const none = { 'xStatus Alternates': '*s Alternates: /\n*s/end\nOK\n', 'xStatus Cluster': 'OK\n' }
    expect(await consoleWith({ ...answers, ...none }).peers(node)).toEqual({})
  })

  test.for(['Not active', 'Active, read-only'])('a database that is %s is not active', state => {
    const page = pageOf(healthy.Clustering, text => (text === 'Active' ? state : text))
    expect(() => pagePeers(words).database.builtIn(page)).toThrow(Unreadable)
  })

  test('a sample keeps the part that is readable', async () => {
    const console = consoleWith(changed(lost, 'xStatus Alternates', 'Failed', 'Gone'))
    expect(recorded(await sampleConsole(console, node, targetWith({}), signal))).toEqual({
      alarms: ['20004', '20006', '40049'],
      peers: {},
      unread: ['peers'],
    })
  })
})

describe('the health check', () => {
  /** Every peer lists all three, in a layout that Haywire does not know. */
  const inOtherLayout = (third: string): Answers => ({
    ...healthy,
    'xStatus Cluster': 'OK\n',
    'xStatus Alternates': `${['up', 'up', third].map((state, index) => `10.15.13.2${index + 1} is ${state}\n`).join('')}OK\n`,
  })
  const readings = {
    'peers-by-console.addresses': { extract: '^(\\S+) is ' },
    'peers-by-console.states': { extract: ' is (\\w+)', means: { Active: 'up', Failed: 'down' } },
  }
  const unwatched = { 'peers-by-console.addresses': 'not shown', 'peers-by-console.states': 'not shown' }
  const healthOf = (answers: Answers, target = targetWith({}), pages = {}) =>
    health({ nodes: nodes as never, target }, consoleWith(answers, target), () => pages as never, signal)
  const pagesWith = (third: () => string) => ({
    alarms: async () => [],
    clustering: async () =>
      partlyReadable({
        peers: () => ({ '10.15.13.21': 'Active', '10.15.13.22': 'Active', '10.15.13.23': third() }),
        database: () => 'Active',
      }),
  })

  test('another layout is unreadable, with the output and the lines to add', async () => {
    await expect(healthOf(inOtherLayout('up'))).rejects.toMatchObject({
      fact: 'peers-by-console.addresses',
      repair: {
        output: { lines: expect.arrayContaining([expect.stringContaining('10.15.13.22 is up')]) },
        entry: { name: 'peers-by-console.addresses' },
      },
    })
  })

  test('an alarm fails it all the same', async () => {
    expect(await healthOf({ ...inOtherLayout('up'), 'xStatus Alarm': lost['xStatus Alarm']! })).toMatchObject({
      satisfied: false,
      observed: 'the console of mil-exwc1: alarms 20004, 20006',
    })
  })

  test('`readings` repair it, and a lost peer still fails it', async () => {
    const target = targetWith({ readings })
    expect(await healthOf(inOtherLayout('up'), target)).toMatchObject({ satisfied: true, value: 'mil-exwc2' })
    expect((await healthOf(inOtherLayout('down'), target)).observed).toContain('not connected to mil-exwc3')
    expect(await orUnreadable(healthOf(inOtherLayout('slow'), target))).toBe('unreadable')
  })

  test('the pages stand in for consoles that are not checked, and it never passes without both', async () => {
    const withPage = (third: () => string) => healthOf(inOtherLayout('up'), targetWith({ unwatched }), pagesWith(third))
    expect((await withPage(() => 'Active')).satisfied).toBe(true)
    expect((await withPage(() => 'Failed')).satisfied).toBe(false)
    const leftOut = (): never => {
      throw new Unreadable('not checked', { isLeftOut: true })
    }
    await expect(withPage(leftOut)).rejects.toThrow('the health check needs the peers')
  })
})

test('the selectors that messages suggest read the documented output of a console', async () => {
  const [usual, own] = [consoleWith(lost), consoleWith(lost, targetWith({ readings: examples }))]
  expect(await own.alarms(node)).toEqual(await usual.alarms(node))
  expect(await own.peers(node)).toEqual(await usual.peers(node))
  expect(await clusterSettingsOn(own, node)).toEqual(await clusterSettingsOn(usual, node))
  expect(await systemUnit({ console: own }, node as never, 'Version', signal)).toBe('X14.3.1')
})

test('the selectors that messages suggest read the text of the pages', async () => {
  const target = targetWith({ readings: examples })
  const read = <Facts extends Record<string, Fact<unknown, Seen>>>(wanted: Facts, seen: Seen) =>
    readFacts(wanted, {
      access: { target } as never,
      node,
      signal,
      ask: async () => ({ raw: seen, output: { text: wordsOf(seen) } }),
    })
  const { addresses, states, certificates } = await read(pagePeers(words), pageOf(lost.Clustering))
  expect([addresses.length, states, certificates.length]).toEqual([3, ['This system', 'Active', 'Failed'], 3])
  expect((await read({ ids: pageAlarms(words) }, pageOf(lost.Alarms))).ids).toEqual(['20004', '20006', '40049'])
})

describe('the deny list', () => {
  const command = 'xConfiguration Registration DenyList'
  const listing = (field: string): Answers => ({ [command]: `*c ${command} 1 ${field}: "hw-1"\n*c/end\nOK\n` })

  test('entries without a known field are not an empty list', async () => {
    expect(await orUnreadable(deniedOn(consoleWith(listing('Alias')), node))).toBe('unreadable')
  })

  test.for([
    ['Welcome\n*c/end\nOK\n', []],
    ['Entry 1 = "hw-1"\n*c/end\nOK\n', 'unreadable'],
    ['hw-1\nOK\n', 'unreadable'],
  ] as const)('the answer %j', async ([answer, entries]) => {
    expect(await orUnreadable(deniedOn(consoleWith({ [command]: answer }), node))).toEqual(entries)
  })

  test('after a result in other words, the list decides', async () => {
    const add = (name: string): string =>
      `xCommand DenyListAdd PatternString: "${name}" PatternType: "Exact" Description: "Haywire, may be deleted"`
    const result = '*r Result (status=Done): /\n*r/end\nOK\n'
    const console = consoleWith({ ...listing('PatternString'), [add('hw-1')]: result, [add('hw-2')]: result })
    expect(await orUnreadable(deny(console, node, 'hw-1'))).toBeUndefined()
    expect(await orUnreadable(deny(console, node, 'hw-2'))).toBe('unreadable')
  })
})

test.for([
  [/Id="20004"/, ['Id="20006"'], true],
  [/Id="20004"/, ['Alarm=20004'], false],
  [/timed out/, [], true],
  [/timed out/, ['gave no answer'], false],
] as const)('%s is absent from the new log lines %j: %s', ([line, seen, is]) => {
  expect(isAbsent(line, [...seen], ['an earlier line', ...seen])).toBe(is)
})

test.for([
  ['X12.6.1', 'Medium', 4, 400],
  ['X14.0.1', 'Medium', 6, 400],
  ['X14.0.1', 'Small', 6, 40],
  ['X14.3', 'Medium', 6, undefined],
  ['X15.4', 'Medium', 5, 600],
  ['X15.4', 'Medium', 6, 750],
  ['X15.4', 'Large', 6, undefined],
  ['X16.0', 'Medium', 6, undefined],
  ['unknown', 'Medium', 6, undefined],
] as const)('video calls with %s, %s, %i peers: %s', ([version, platform, peers, calls]) => {
  expect(capacityOf('video calls', { version, platform, peers })).toBe(calls)
})
