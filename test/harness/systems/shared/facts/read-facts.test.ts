import { expect, test } from 'vitest'
import type { Fact } from '../../../../../harness/systems/contract/fact.ts'
import { readFacts, textOrigin } from '../../../../../harness/systems/shared/facts/read-facts.ts'
import { repairLines } from '../../../../../harness/repair-text.ts'
import { entryFor } from '../../../../../harness/systems/shared/facts/repair.ts'
import { ownReading } from '../../../../../harness/target/keys/readings.ts'
import type { Target } from '../../../../../harness/target/target.ts'
import { attemptToRead, ifChecked, Unreadable, unreadableIn } from '../../../../../harness/unreadable.ts'

const lineIn = (text: string, label: string) => {
  const value = new RegExp(`^${label}: (.*)$`, 'm').exec(text)?.[1]
  if (value === undefined) throw new Unreadable(`no line begins with ${label}`)
  return value
}
const role: Fact<string> = {
  name: 'status.role',
  called: 'the role',
  values: ['master', 'slave'],
  builtIn: text => lineIn(text, 'Role'),
  of: ([value = '']) => value,
}
const alarms: Fact<string[]> = {
  name: 'status.alarms',
  called: 'the alarms',
  isList: true,
  builtIn: text => lineIn(text, 'Alarms').split(' '),
  of: values => values,
}

async function read(output: string, written: Record<string, object> = {}, unwatched = {}) {
  const readings = Object.fromEntries(Object.entries(written).map(([name, own]) => [name, ownReading.parse(own)]))
  const target = { nodes: [{ name: 'a', addresses: {} }], readings, unwatched } as unknown as Target
  const sent: unknown[] = []
  const readSource = async (source: unknown) => {
    sent.push(source)
    return { answer: true, shown: output, value: output, output: { text: output } }
  }
  const at = { access: { target, readSource }, node: 'a', signal: new AbortController().signal }
  const facts = await readFacts(
    { role, alarms },
    textOrigin(at, async () => {
      sent.push('built-in')
      return output
    }),
  )
  return { facts, sent }
}

const orWhy = (value: () => unknown) => {
  const read = attemptToRead(value)
  return read instanceof Unreadable ? read.message : read
}

test('one unreadable fact leaves the other readable, and says which lines to add', async () => {
  const { facts, sent } = await read('Function: primary\npassword: hunter2\nAlarms: 1 2\n')
  expect(facts.alarms).toEqual(['1', '2'])
  expect(sent).toEqual(['built-in'])
  expect(() => ({ ...facts })).toThrow('Haywire cannot read the role on a: no line begins with Role')
  expect(unreadableIn(facts).map(one => [one.fact, repairLines([one])])).toEqual([
    [
      'status.role',
      [
        'The output of status on a was:',
        '  | Function: primary',
        '  | password: …',
        '  | Alarms: 1 2',
        'To read it, add this to the target file:',
        '  readings:',
        '    status.role:',
        '      means: { master: TEXT, slave: TEXT }  # a text that the output shows only in that state',
        'If the product does not show status.role, list it under `notChecked`. See docs/guides/other-versions.md.',
      ],
    ],
  ])
})

test('a fact that every scenario needs is not offered for notChecked', () => {
  const entry = entryFor({ ...role, isRequired: true }, { isReplaced: false })
  expect(repairLines([{ repair: { entry } }]).at(-1)).toBe(
    'Every scenario needs status.role. See docs/guides/other-versions.md.',
  )
})

test("several repairs show each node's output once, and share one block to copy", () => {
  const unread = (node, name, labels) => ({
    repair: {
      output: { of: `status on ${node}`, lines: [`I am ${node}`] },
      entry: { name, keys: ['field: X'], labels },
    },
  })
  const all = [unread('a', 'status.role', ['up']), unread('a', 'status.peer'), unread('b', 'status.role', ['up'])]
  expect(repairLines(all).slice(0, -1)).toEqual([
    'The output of status on a was:',
    '  | I am a',
    'The output of status on b was:',
    '  | I am b',
    'If only the words differ, add those that do to the target file:',
    '  labels: { up: WORD }',
    'Otherwise, add this to the target file:',
    '  readings:',
    '    status.role:',
    '      field: X',
    '    status.peer:',
    '      field: X',
  ])
})

const means = { master: 'primary', slave: ['replica', 'standby'] }
const cannot = (why: string) => `Haywire cannot read the role on a: ${why}`

test.for([
  { output: 'Function: standby', own: { field: 'Function', means }, is: 'slave' },
  { output: 'Function: master', own: { field: 'Function' }, is: 'master' },
  { output: 'this node is primary.', own: { extract: 'node is (\\w+)', means }, is: 'master' },
  { output: 'This node is the primary.', own: { means }, is: 'master' },
  {
    output: 'This node is not primary.',
    own: { means },
    is: cannot('it shows none of "primary", "replica", "standby"'),
  },
  { output: 'primary, with a replica', own: { means }, is: cannot('it shows "master", "slave", not one value') },
  { output: '', own: { means }, is: cannot('it shows none of "primary", "replica", "standby"') },
  {
    output: 'Function: primary (fenced)',
    own: { field: 'Function', means },
    is: cannot('it shows "primary (fenced)", which `means` does not list'),
  },
  {
    output: 'Function: primary\nFunction: replica',
    own: { field: 'Function', means },
    is: cannot('it shows "master", "slave", not one value'),
  },
])('the role in $output', async ({ output, own, is }) => {
  const { facts } = await read(output, { 'status.role': own })
  expect(orWhy(() => facts.role)).toEqual(is)
})

const byId = { extract: 'ID (\\d+)', means: { none: 'All clear' } }

test.for([
  { output: 'ID 20004\nID 20006', own: byId, is: ['20004', '20006'] },
  { output: 'All clear', own: byId, is: [] },
  { output: 'All clear\nID 20004', own: byId, is: ['20004'] },
  { output: 'Alarms: No alarms', own: { field: 'Alarms', means: { none: 'No alarms' } }, is: [] },
  { output: 'Alarms: 20004', own: { field: 'Alarms', means: { none: 'No alarms' } }, is: ['20004'] },
  { output: 'Alarms: No alarms\nAlarms: 20004', own: { field: 'Alarms', means: { none: 'No alarms' } } },
  { output: '{"alarms":[]}', own: { json: '$.alarms[*].id' }, is: [] },
  { output: '{"warnings":[{"id":1}]}', own: { json: '$.alarms[*].id' } },
  { output: '', own: byId },
  { output: 'Alarm #20004', own: byId },
  { output: 'OK', own: { extract: 'ID (\\d+)' } },
  { output: 'Not all clear', own: { means: { none: 'all clear' } } },
])('a list is empty only if the output says so: $output', async ({ output, own, is }) => {
  const { facts } = await read(output, { 'status.alarms': own })
  expect(attemptToRead(() => facts.alarms)).toEqual(is ?? expect.any(Unreadable))
})

test("a reading's own source is sent once, in place of the built-in command", async () => {
  const { facts, sent } = await read('Function: primary\nAlarms: 7', {
    status: { command: 'show ha' },
    'status.role': { field: 'Function', means },
  })
  expect({ ...facts, sent }).toEqual({ role: 'master', alarms: ['7'], sent: [{ command: 'show ha' }] })
})

test('a fact under notChecked is left out, even if it is readable', async () => {
  const { facts } = await read('Role: master', {}, { 'status.role': 'gone' })
  expect(ifChecked(() => facts.role)).toBeUndefined()
  expect(() => facts.role).toThrow('the role is not checked: gone')
  expect(() => ifChecked(() => facts.alarms)).toThrow(Unreadable)
})
