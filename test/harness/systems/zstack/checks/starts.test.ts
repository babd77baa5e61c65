// The management VM has the same id after every start, so a start is identified by its process or its join date.
import { expect, test } from 'vitest'
import { zstackChecks } from '../../../../../harness/systems/zstack/checks/index.ts'
import { fault, sample, sampleSeries, viewOf } from '../../../checks/literal.ts'

const named = (name: string) => zstackChecks.find(check => check.name === name)
const answers = sampleSeries(0, 40, 500, seconds =>
  sample(seconds, 'api-http', { status: 200, server: null }, { from: 'harness' }),
)

/** The process that runs the VM on each node, by the second. */
function ran(onPrimary: (seconds: number) => number[], onSecondary: (seconds: number) => number[]) {
  const record = (node: string, begun: (seconds: number) => number[]) =>
    sampleSeries(0, 40, 100, seconds =>
      sample(seconds, 'flight', { copies: begun(seconds).length, begun: begun(seconds), vms: {} }, { node }),
    )
  return [...record('primary-node', onPrimary), ...record('secondary-node', onSecondary)]
}

test('two starts for one fault are detected by their processes', () => {
  const judge = (after: (seconds: number) => number[]) =>
    named('one-start-for-each-fault')?.judge(
      viewOf({}, [...answers, ...fault(10, 'off', 'power-off'), ...ran(seconds => (seconds < 10 ? [7] : []), after)]),
    )
  expect(judge(seconds => (seconds < 20 ? [] : [8]))).toMatchObject({ verdict: 'pass' })
  expect(judge(seconds => (seconds < 20 ? [] : seconds < 25 ? [8] : [9]))).toMatchObject({
    verdict: 'fail',
    why: expect.stringContaining('restart was seen at 25 s'),
  })
})

test('two copies that respond in turn are detected by their join dates', () => {
  const joined = (of: (seconds: number) => string) =>
    sampleSeries(0, 20, 1000, seconds =>
      sample(seconds, 'management-node', { joined: of(seconds) }, { from: 'harness' }),
    )
  const judge = (of: (seconds: number) => string) =>
    named('one-management-vm-at-a-time')?.judge(
      viewOf({}, [
        ...ran(
          () => [7],
          () => [],
        ),
        ...answers,
        ...joined(of),
      ]),
    )
  expect(judge(seconds => (seconds < 10 ? 'Dec 21 10:00:00' : 'Dec 21 10:05:00'))).toMatchObject({ verdict: 'pass' })
  expect(judge(seconds => `Dec 21 10:0${seconds % 2}:00`)).toMatchObject({
    verdict: 'fail',
    why: expect.stringContaining("both responded in turn at the VM's address"),
  })
})
