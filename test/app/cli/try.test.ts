// `haywire try` on a pair of appliances, of which the second is the primary.
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { tryCommand } from '../../../app/cli/try.ts'
import type { Result } from '../../../app/cli/try/trial.ts'
import { consoleOf, fileWith, password, startAppliance } from '../../harness/systems/generic/appliances/appliance.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { ran } from '../../reports/verdict/commands.ts'

const yes = ['--yes', 'appliance']

async function pair() {
  const folder = temporaryFolder()
  const sent: string[] = []
  const start = async (role: string): Promise<object> => {
    const answers: Record<string, string> = {
      'show ha': `Role: ${role}\nPeer: up`,
      'show links': 'Name  Admin  Link\nha1   up     down',
      'show config': `hostname fw\nfailover key tulip801\nbanner ${password}`,
    }
    const appliance = await startAppliance((line, terminal) => {
      if (line !== '' && line !== 'show ha') sent.push(`${role}: ${line}`)
      if (line === 'reload') terminal.close()
      return answers[line] ?? '% Unknown command'
    })
    onTestFinished(() => appliance[Symbol.dispose]())
    return consoleOf(appliance)
  }
  const save = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  }
  const settings = {
    onNodes: {
      isPrimary: { command: 'show ha', expect: 'master', absent: 'backup' },
      stop: { command: 'ha stop', expect: 'Done' },
      start: { command: 'ha start', expect: 'Done' },
    },
    checks: {
      locked: { command: 'set motd', expect: 'read-only', when: 'step' },
      'peer-up': { command: 'show ha', expect: 'Peer: up' },
      'peer-lost': { command: 'show ha', expect: 'Peer: down', when: 'during' },
    },
  }
  const target = save('lab.yaml', fileWith([await start('backup'), await start('master')], settings))
  const tried = (...words: string[]) => ran(tryCommand(), ...words, '--target', target, '--out', join(folder, 'out'))
  return { tried, sent, save }
}

const stepsIn = (stdout: string): Result[] => (JSON.parse(stdout) as { steps: Result[] }).steps

test('a source is read on the primary, and shown without secrets and with its match marked', async () => {
  const { tried, sent } = await pair()
  expect(await tried('{ command: show config, expect: hostname }', ...yes)).toEqual({
    code: 0,
    stderr: '',
    stdout: `show config on b
  > | hostname fw
    | failover key …
    | banner …
YES
  expected  "hostname"
  observed  b showed "hostname fw"
`,
  })
  expect(sent).toEqual(['master: show config'])
})

test('the values of an output are listed with their checks', async () => {
  const { tried } = await pair()
  const { stdout } = await tried('{ command: show links, only: ha1, expect: up }', ...yes)
  expect(stdout).toContain(`values, each with its check
  Admin of ha1: up
      { command: show links, cell: { row: ha1, column: Admin }, equals: up }
  Link of ha1: down
      { command: show links, cell: { row: ha1, column: Link }, equals: down }
YES`)
  expect(await tried('{ command: show links, cell: { row: ha1, column: Link }, equals: up }', ...yes)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining(`NO
  expected  Link of ha1: equal to up
  observed  b showed Link of ha1: down, expected up`),
  })
})

test.for<[string[], number, string, number]>([
  [['peer-up'], 0, 'yes', 2],
  [['peer-lost'], 4, 'not-judged', 2],
  [['{ command: show ha, extract: "Lag (.)", number: at most 3 }'], 1, 'no', 1],
  [['show ha'], 4, 'unknown', 1],
  [['{ command: show ha, field: Role }'], 4, 'not-judged', 1],
  [['Command: show ha\r\nExpect: master', '--on', 'standby'], 1, 'no', 1],
  [[' - check: { command: show ha, expect: master }\n   within: 1h'], 1, 'no', 2],
  [['{ command: show nothing, expect: up }', ...yes], 4, 'unknown', 1],
])('%j exits %i with the answer %s from %i nodes', async ([words, ...expected]) => {
  const { code, stdout } = await (await pair()).tried(...words, '--json')
  const [step] = stepsIn(stdout)
  expect([code, step?.answer, step?.outputs.length]).toEqual(expected)
})

test.for<[string[], string]>([
  [['ha stop'], 'ha stop (on primary)\nNothing was sent. Confirm with --yes appliance.'],
  [['show ha\nreload'], 'Confirm with --yes'],
  [['{ command: show ha, answers: { Sure: y } }'], 'Confirm with --yes'],
  [['url: http://127.0.0.1/reboot'], 'Confirm with --yes'],
  [['reload', '--yes', 'lab'], '--yes names lab, but the target is appliance'],
  [['peer-upp', ...yes], 'did you mean peer-up?'],
  [['comand: reload', ...yes], 'not a valid source'],
  [['```yaml\ncomand: reload\n```', ...yes], 'not a valid source'],
  [['reload, expect: Done', ...yes], 'not a valid source'],
  [['my plan.yaml', ...yes], 'there is no file my plan.yaml'],
  [['reload', '--on', 'c', ...yes], 'unknown node, site or role "c"'],
  [['{ url: "http://127.0.0.1:1/", headers: { X-Action: stop }, expect: up }'], 'with the header X-Action\n'],
  [['{ fault: stop, on: a }', ...yes], 'only a `check`, `remember` or `do` step'],
])('%j is refused', async ([words, why]) => {
  const { tried, sent } = await pair()
  expect(await tried(...words)).toEqual({ code: 2, stdout: '', stderr: expect.stringContaining(why) })
  expect(sent).toEqual([])
})

test('a command that ends its session is not sent again', async () => {
  const { tried, sent } = await pair()
  await tried('{ command: reload, expect: Done }', ...yes)
  expect(sent).toEqual(['master: reload'])
})

test('a plan is only read, and what follows a skipped step is not judged', async () => {
  const { tried, sent, save } = await pair()
  const plan = save(
    'plan.yaml',
    `plan: Pair
cases:
  - id: A
    title: Failover
    steps:
      - { remember: name, from: { command: show config, extract: 'hostname (\\S+)' } }
      - { fault: stop, on: primary, as: old }
      - { check: { command: show ha, expect: backup }, on: old, within: 1h, since: step }
      - { do: { command: erase, expect: Done } }
      - { remember: erased, from: { command: show ha, only: Erased } }
  - { id: B, title: Failback, continues: true, steps: [{ heal: old }, { compare: name }] }
  - id: C
    title: Sync
    steps:
      - { remember: sync, from: { command: ha sync, answers: { Sure: y }, expect: Done } }
      - { compare: sync }
`,
  )
  expect([(await tried(plan)).code, sent]).toEqual([2, []])
  const { code, stdout } = await tried(plan, ...yes, '--json')
  expect(stepsIn(stdout).map(step => [step.case, step.answer, step.holdsNow])).toEqual([
    ['A', 'yes', undefined],
    ['A', 'skipped', undefined],
    ['A', 'not-judged', false],
    ['A', 'skipped', undefined],
    ['A', 'not-judged', false],
    ['B', 'skipped', undefined],
    ['B', 'not-judged', true],
    ['C', 'skipped', undefined],
    ['C', 'skipped', undefined],
  ])
  expect([code, sent]).toEqual([0, ['master: show config', 'master: show config']])
  expect(await tried(plan, '--case', 'C')).toMatchObject({
    code: 4,
    stdout: expect.stringContaining('UNKNOWN: 2 skipped'),
  })
})

test('a check that relies on a skipped step to be refused is not sent', async () => {
  const { tried, sent, save } = await pair()
  const check = (command: string, on = 'primary') => ({ check: { command, expect: 'read-only' }, on })
  const failover = [check('set a', 'standby'), { fault: 'stop', on: 'primary', as: 'old' }, check('set a', 'old')]
  const cases = [
    [...failover, { check: 'locked' }, check('show config | save x'), check('show ntp')],
    [check('status'), { do: { command: 'lock', expect: 'Done' } }, check('status')],
    [check('set b')],
  ].map((steps, index) => ({ id: `C${index}`, title: 'Refusal', steps }))
  await tried(save('plan.yaml', JSON.stringify({ plan: 'Pair', cases })), ...yes)
  expect(sent).toEqual(['backup: set a', 'master: show ntp', 'master: status', 'master: status'])
})

test('a page comes with its buttons and a screenshot', async () => {
  await using server = createServer((_, response) =>
    response.setHeader('content-type', 'text/html').end('<h1>Cluster Normal</h1><button>Fail over</button>'),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const page = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const { code, stdout } = await (await pair()).tried(JSON.stringify({ page, expect: 'Normal' }), ...yes, '--json')
  const [step] = stepsIn(stdout)
  expect([code, step?.outputs[0]?.judgedLines]).toEqual([0, [1]])
  expect(step?.pages).toEqual([{ controls: [{ kind: 'button', name: 'Fail over' }] }])
  expect(readFileSync(step?.outputs[0]?.screenshot ?? '').toString('latin1', 1, 4)).toBe('PNG')
})
