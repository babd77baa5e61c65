// During a live migration there are two copies of the management VM, but only one of them runs.
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { clocksInNs } from '../../../../harness/python.ts'
import { secondCopies, vmPrimaries } from '../../../../harness/systems/zstack/checks/readings.ts'
import { zstack } from '../../../../harness/systems/zstack/system.ts'
import { sample, viewOf } from '../../checks/literal.ts'
import { python, pythons } from '../../../python.ts'

type Copies = [copies: number, worked?: number]

const node = 'primary-node'
const viewOfRecord = (values: Copies[], write: (copies: number, worked?: number) => object) =>
  viewOf(
    {},
    values.map(([copies, worked], index) => sample(index / 10, 'flight', write(copies, worked), { node, tookMs: 1 })),
  )
const inEarlierVersions = (copies: number, worked?: number) => ({
  copies,
  ...(worked === undefined ? {} : { worked }),
})
const today = (copies: number, worked = copies) => ({
  holds: copies > 0 && worked === 0 ? null : worked > 0,
  copies,
  worked,
})

describe.each([
  ['today', today],
  ['in earlier versions', inEarlierVersions],
])('as records say it %s', (_, write) => {
  test.each<[string, Copies[], string]>([
    [
      'one that idles now and then runs',
      [
        [1, 1],
        [1, 0],
        [1, 0],
        [1, 1],
      ],
      'yes yes yes yes',
    ],
    [
      'one that waits for its state does not',
      [
        [0, 0],
        [1, 0],
        [1, 0],
        [1, 1],
        [1, 1],
      ],
      'no no no yes yes',
    ],
    [
      'nor does one whose state has gone',
      [
        [1, 1],
        [1, 1],
        [1, 0],
        [1, 0],
        [0, 0],
      ],
      'yes no no no no',
    ],
    ['without a word on their work all of them run', [[0], [1], [2]], 'no yes yes'],
  ])('%s', (_, values, expected) => {
    const samples = vmPrimaries(viewOfRecord(values, write)).held.get(node) ?? []
    expect(samples.map(({ value }) => (value ? 'yes' : 'no')).join(' ')).toBe(expected)
  })

  test('a second copy counts once both use the CPU', () => {
    const view = viewOfRecord(
      [
        [1, 1],
        [2, 1],
        [2, 2],
        [2, 1],
        [2, 2],
        [1, 1],
      ],
      write,
    )
    const [[called, samples] = ['', []]] = secondCopies(view)
    expect([called, ...samples.map(({ value }) => value)]).toEqual([
      `a second copy on ${node}`,
      false,
      false,
      true,
      true,
      false,
      false,
    ])
  })
})

describe.each(pythons)('on a node that has $called', ({ program = '' }) => {
  test.skipIf(program === '')('the recorder counts a copy that uses the CPU, but not an idle one', async () => {
    const script = `import json, sys
${clocksInNs}
${readFileSync(String(zstack.record?.script), 'utf8')}
qemu = lambda pid: [b'-drive', b'file=/mnvm.img']
class os:
    listdir = staticmethod(lambda _: [str(pid) for pid in pids])
processor_time = lambda pid: worked
look, said = looker({}), []
for pids, worked in json.load(sys.stdin):
    said.append(look(time.monotonic_ns())['holds'])
print(json.dumps(said))`
    const [ms, none] = [1_000_000, []]
    const samples = [
      [none, 0],
      [[7], 0],
      [[7], 50 * ms],
      [[7], 50 * ms],
      [[7], 60 * ms],
      [none, 0],
    ]
    expect(await python(script, [], samples, program)).toEqual([false, null, true, null, true, false])
  })
})
