// When `holds` or `whole` fails, the user sees what it printed; what it prints never changes the answer.
import { expect, test } from 'vitest'
import type { Access } from '../../../../harness/access.ts'
import { notedShell } from '../../../../harness/access/noted-shell.ts'
import { NoteTaker } from '../../../../harness/scenario/steps/notes.ts'
import { askNode, askNodes, withFailures } from '../../../../harness/systems/generic/on-nodes.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { untilEnd } from '../../../until-end.ts'
import { pair } from './pair.ts'

const [first = '', second = ''] = pair.nodes.map(({ name }) => name)
const onFirst = `[ $HAYWIRE_NODE = ${first} ]`

function accessWith(onNodes: GenericTarget['onNodes'], root = localShell): Access<GenericTarget> {
  return new MemoryCluster({ root, target: { ...pair, onNodes } }) as Access as Access<GenericTarget>
}

test.each([
  [
    'the health check fails on one node',
    {
      holds: `${onFirst} || { echo standby; exit 1; }`,
      whole: `${onFirst} || { echo 'asking\nno \x1b[1mquorum' >&2; exit 3; }`,
    },
    `unhealthy; \`healthCheck\` on ${second} exited 3: no quorum`,
  ],
  [
    'no node is the primary',
    { holds: `${onFirst} || printf 'bad password'; exit 2` },
    `unhealthy; \`isPrimary\` on ${second} exited 2: bad password`,
  ],
  ['a command cannot be run', { holds: `${onFirst} || exit 127` }, `unhealthy; \`isPrimary\` on ${second} exited 127`],
])('the output is shown if %s', async (_, onNodes, message) => {
  expect(withFailures('unhealthy', await askNodes(accessWith(onNodes), untilEnd()))).toBe(message)
})

test('the evidence has each exit code and output, without the script around the commands', async () => {
  using taker = new NoteTaker()
  const access = accessWith({ holds: 'echo standby; exit 1', whole: 'true' }, notedShell(localShell, first))
  await taker.during(() => askNode(access, first, untilEnd()))
  expect(taker.notes.map(({ title, text }) => [title, text()])).toEqual([
    [`isPrimary on ${first}`, 'exit code 1\nstandby'],
    [`healthCheck on ${first}`, 'exit code 0'],
  ])
})

test('only the error in a long output is kept', async () => {
  const [[, word] = []] = await askNodes(
    accessWith({ whole: 'seq 100000; echo ERROR: no quorum; seq 9; exit 1' }),
    untilEnd(),
  )
  expect(word?.failures.whole).toBe('exited 1: ERROR: no quorum')
})

test('output that looks like an answer is none', async () => {
  const access = accessWith({ holds: 'echo whole 0; printf "holds 0"; exit 1', whole: 'echo holds 0; exit 1' })
  expect(await askNode(access, first, untilEnd())).toEqual({ holds: false, whole: false })
})

test('a background process that keeps the output open does not delay the answer', async () => {
  const access = accessWith({ holds: '(while echo tick; do sleep 0.1; done) &' })
  expect(await askNode(access, first, untilEnd())).toEqual({ holds: true })
})

test('the answer is also read from a terminal', async () => {
  const run: typeof localShell.run = (script, options) => localShell.run(`(${script}) 2>&1 | sed 's/$/\\r/'`, options)
  const [[, word] = []] = await askNodes(accessWith({ whole: 'echo no; exit 1' }, { ...localShell, run }), untilEnd())
  expect(word).toEqual({ whole: false, failures: { whole: 'exited 1: no' } })
})
