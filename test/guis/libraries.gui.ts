// Reads and steps work on one appliance, drawn by Ant Design, Element Plus and PatternFly themselves.
import { afterAll, describe, expect, test } from 'vitest'
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import { judged, rejudged, verdictOf } from '../harness/sources/page/judged.ts'
import { serveLibrary, styleSheets, type Appliance, type Library } from './library-server.ts'

const browser = new KeptBrowser()
afterAll(() => browser.close())

const allOnline = { cell: { table: 'Nodes', column: 'State' }, equals: 'Online' }
const last = (column: string): object => ({ cell: { row: 'node-12', column } })

describe.each(Object.keys(styleSheets) as Library[])('%s', library => {
  async function visit(
    path: string,
    keys: object,
    appliance?: Appliance,
    isAction = false,
  ): Promise<[string, ...unknown[]]> {
    await using gui = await serveLibrary(library, appliance)
    return [verdictOf(await judged(browser, `${gui.url}/${path}`, keys, { isAction })), ...gui.actions]
  }

  /** Reads the whole page once. Each check must hold on it, and give its verdict on the broken one. */
  async function expectToTell(
    path: string,
    broken: Appliance,
    checks: [keys: object, verdict: string][],
  ): Promise<void> {
    const verdictsOn = async (appliance: Appliance): Promise<string[]> => {
      await using gui = await serveLibrary(library, appliance)
      const { output } = await judged(browser, `${gui.url}/${path}`, {}, { isValue: true })
      expect(gui.actions).toEqual([])
      return checks.map(([keys]) => verdictOf(rejudged(output, keys)))
    }
    expect(await verdictsOn({})).toEqual(checks.map(() => 'yes'))
    expect(await verdictsOn(broken)).toEqual(checks.map(([, verdict]) => expect.stringContaining(verdict)))
  }

  test('a table with three pages, fixed columns, two rows of headings and an expanded row', () =>
    expectToTell('nodes', { offline: 12 }, [
      [{ ...allOnline, count: 12 }, 'no: showed Health State of node-12: Offline, expected Online'],
      [{ expect: 'Nodes', absent: 'Offline' }, 'no: '],
      [
        { ...last('Health State'), attribute: 'colour', equals: 'green' },
        'no: showed colour of Health State of node-12: red',
      ],
      [{ ...last('Link'), attribute: 'colour', equals: 'green' }, 'no: showed colour of Health Link of node-12: red'],
      [
        { ...last('Sync'), attribute: 'title', equals: 'Online' },
        'no: showed title of Health Sync of node-12: Offline',
      ],
      [{ ...last('Maintenance'), equals: '[ ]' }, 'yes'],
      [{ field: ['node-1', 'Serial'], equals: 'A17' }, 'yes'],
    ]))

  test('descriptions, and a list with three pages', () =>
    expectToTell('details', { offline: 3 }, [
      [{ cell: { table: 'Peers', column: 2 }, equals: 'Online', count: 12 }, 'no: showed column 2 of node-3: Offline'],
      [{ field: 'State', equals: 'Online', count: 3 }, 'no: showed State under node-3: Offline'],
      [
        { field: ['node-3', 'State'], attribute: 'colour', equals: 'green' },
        'no: showed colour of State under node-3: red',
      ],
      [{ field: ['node-2', 'Role'], equals: 'Standby' }, 'yes'],
      [{ field: 'Sessions', equals: '1,280' }, 'yes'],
    ]))

  test.each<[path: string, keys: object, appliance: Appliance, verdict: string]>([
    ['server', { ...allOnline, count: 12 }, { firstPage: 2 }, 'yes'],
    ['server', allOnline, { count: 7, offline: 1, firstPage: 2 }, 'no: showed Health State of node-1: Offline'],
    ['server', allOnline, { count: 7, total: 9 }, 'unknown: showed a table that has 9 rows, of which 7 were read'],
    ['nodes', { cell: { column: 'State' }, count: 0 }, { count: 0 }, 'yes'],
    [
      'loading',
      { cell: { column: 'State' }, count: 0, timeout: '20s' },
      {},
      'unknown: showed a table that is still loading',
    ],
    ['user', { field: 'Role', equals: 'Viewer' }, {}, 'yes'],
    ['wizard', { ...allOnline, absent: 'Offline', count: 3 }, { count: 3 }, 'yes'],
  ])('/%s with %j and %j', async (path, keys, appliance, verdict) => {
    expect(await visit(path, keys, appliance)).toEqual([expect.stringContaining(verdict)])
  })

  // PatternFly has no virtual table of its own.
  if (library !== 'patternfly')
    test('a virtual table', () =>
      expectToTell('virtual', { offline: 11 }, [[{ ...allOnline, count: 12 }, 'State of node-11: Offline']]))

  test.each<[path: string, steps: object[], action: object]>([
    ['nodes', [{ click: 'Restart', beside: 'node-4' }], { restart: 'node-4' }],
    ['nodes', [{ click: 'Delete', beside: 'node-2' }, { click: 'Yes' }], { delete: 'node-2' }],
    ['details', [{ click: 'Restart', beside: 'node-5' }], { restart: 'node-5' }],
    [
      'user',
      [
        { fill: 'Name', with: 'demo' },
        { fill: 'Role', with: 'Operator' },
        { fill: 'Groups', with: 'Viewer' },
        { fill: 'Groups', with: 'Operator (remote)' },
        { fill: 'Groups', with: 'Viewer' },
        { fill: 'Host', with: 'host-11' },
        { fill: 'Backup', with: 'host-97' },
        { tick: 'Enabled' },
        { tick: 'Audited' },
        { click: '保存' },
        { click: '确定' },
      ],
      {
        name: 'demo',
        role: 'Operator',
        groups: ['Viewer', 'Operator (remote)'],
        host: 'host-11',
        backup: 'host-97',
        isEnabled: true,
        isAudited: true,
      },
    ],
  ])('/%s takes the steps %j', async (path, steps, action) => {
    expect(await visit(path, { steps, expect: 'Done' }, {}, true)).toEqual(['yes', action])
  })

  test('a switch in a row is ticked', async () => {
    const steps = [{ tick: 'Maintenance', beside: 'node-3' }]
    expect(await visit('nodes', { steps, expect: 'Done' }, {}, true)).toEqual(['yes', { maintain: 'node-3' }])
  })

  test('a part of an option is not chosen, and nothing is saved', async () => {
    const steps = [{ fill: 'Role', with: 'Oper' }, { click: '保存' }, { click: '确定' }]
    expect(await visit('user', { steps, expect: 'Done' }, {}, true)).toEqual([
      expect.stringContaining('there is no option "Oper", only "Operator", "Operator (remote)", "Viewer"'),
    ])
  })
})
