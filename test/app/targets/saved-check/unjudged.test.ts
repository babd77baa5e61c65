// A saved check keeps the labels and the judged values of an output, which still gives the same answer.
import { expect, test } from 'vitest'
import { UnjudgedWords } from '../../../../app/targets/saved-check/unjudged.ts'
import { judge } from '../../../../harness/sources/judge.ts'
import type { NamedCheck } from '../../../../harness/sources/keys.ts'
import { memoryTarget } from '../../../memory-cluster.ts'

const judging = { place: {}, target: memoryTarget }

test.for<[NamedCheck, string, string]>([
  [
    { field: ['State'], equals: 'idle' },
    'Kennwort: geheim\nState: idle\nwpa passphrase correct horse',
    'Kennwort: xxxxx1\nState: idle\nxx2 xxxxxxxxx3 xxxxxx4 xxxx5',
  ],
  [
    { cell: { row: 'nms', column: 'State' }, equals: 'ready' },
    'Host  Gruppe  State\nnms   geheim  ready\nlab   geheim  down',
    'Host  Gruppe  State\nnms   xxxxx1  ready\nlab   xxxxx1  xxx2',
  ],
  [{ field: ['State'], equals: 'idle' }, 'Kennwort  geheim\nState     idle', 'Kennwort  xxxxx1\nState     idle'],
  [
    { json: '$.lag', number: ['< 500'] },
    '{"lag":250,"pin2":4711,"note":"a\\ngeheim","set":true}',
    '{"lag":250,"pin2":9991,"note":"a\\nxxxxx2","set":true}',
  ],
  [
    { extract: String.raw`lag (\d+)`, number: ['< 500'] },
    '\u001B[31mgeheim\u001B[0m\nlag 250 ms',
    '\u001B[31mxxxxx1\u001B[0m\nlag 250 ms',
  ],
  [
    { xpath: '//node/@state', equals: 'online' },
    '<all><node state="online" word="geheim">node</node></all>',
    '<all><node state="online" word="xxxxx1">node</node></all>',
  ],
])('%j', ([source, text, saved]) => {
  const result = judge(source, { text }, judging)
  const masked = new UnjudgedWords([{ source, place: {}, result }], [], source).in({ stdout: text })(text)
  expect([masked, result.answer, judge(source, { text: masked }, judging).answer]).toEqual([saved, true, true])
})

test("an answer to one of Haywire's own commands stays as it is", () => {
  const unjudged = new UnjudgedWords([], ['root geheim'], [])
  expect(['root', 'root geheim'].map(text => unjudged.in({ stdout: text })(text))).toEqual(['root', 'xxx1 xxxxx2'])
})
