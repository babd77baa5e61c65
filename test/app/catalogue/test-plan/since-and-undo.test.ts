// What the dry run says about `since` and `undo`.
import { expect, test } from 'vitest'
import { printPlan } from '../print-plan.ts'
import { loadTestPlan } from '../../../../app/catalogue/test-plan/load.ts'
import { caseWith, lab } from './plans.ts'

const stop = 'fault: stop, on: primary, as: old'
const check = 'check: status, within: 5s'

async function planned(steps: string): Promise<string> {
  const lines: string[] = []
  await printPlan(lab, await loadTestPlan(caseWith(steps), lab), line => lines.push(line))
  return lines.join('\n')
}

test.for([
  [`${stop}; heal: old; ${check}`, 'since: heal old'],
  [`${stop}; heal: all; do: ./rejoin; ${check}`, 'since: heal'],
  [`${stop}; check: status; ${check}`, 'since: fault old'],
  [`${stop}; do: ./sync; ${check}`, undefined],
  [`${stop}; ${check}, since: step`, undefined],
  [`${stop}; heal: old; ${check}, on: old, expected: Healthy within 5 s of its start`, 'since: heal old'],
  [`${stop}; do: ./off, prove: ./is-off, within: 5s`, undefined],
  [check, undefined],
] as const)('%s: the refusal asks for %s', async ([steps, advice]) => {
  const refusal = await planned(steps).then(() => undefined, String)
  expect(refusal && /within: has no clear start, .* Add `(.*?)`/.exec(refusal)?.[1]).toBe(advice)
})

test.for([
  [`${stop}; heal: old; ${check}, on: old, since: heal old`, 'counted from the heal in step 2'],
  [`${stop}, for: 1min; ${check}, since: heal`, 'counted from the heal in step 1'],
  [`${stop}; fault: isolate, on: standby; ${check}, since: fault old`, 'counted from the fault in step 1'],
  [`remember: x, from: ./x; ${stop}; compare: x, within: 5s, since: fault`, 'counted from the fault in step 2'],
  ['do: ./off, undo: { page: /on }, prove: ./is-off', 'proof: on the same node: ./is-off'],
  ['do: ./off, undo: ./on, prove: ./is-off', 'undo: Haywire runs at the end'],
  [`${stop}; do: ./off, prove: ./is-off, undo: { command: ./on, on: switch }`, 'at the end, on switch: ./on'],
])('%s is planned', async ([steps, text]) => {
  expect(await planned(steps)).toContain(text)
})

test.for([
  [`${stop}; ${check}, since: old`, 'as in `since: heal old`'],
  [`${stop}; ${check}, since: heal old`, 'no earlier step heals old'],
  [`${stop}; ${check}, since: fault olde`, 'did you mean old?'],
  [`${stop}; heal: old; ${check}, since: fault`, 'put this step before its heal'],
  [`${stop}; check: status, since: fault`, 'within: is missing'],
  [`${stop}; ${check}, on: standby, since: fault`, 'step 2, on: name the nodes'],
  [`${stop}; check: status, on: primary, as: old; ${check}, on: old, since: fault`, 'old gets its meaning too late'],
  [`${check}; do: ./off, undo: ./on`, 'step 2: `undo` needs `prove`'],
  ['do: { url: /off }, prove: ./is-off', '`prove` needs its own `on`'],
  ['do: ./off, on: all, prove: { url: /is-off }', '`prove` must be read on each'],
  ['do: ./off, prove: { page: /alarms }', 'or an error would pass'],
  [`${check}; do: ./off, within: 5s`, 'the step has none'],
  [`${check}; do: { url: /off }, undo: ./on`, '`undo` needs its own `on`'],
  [`${check}; do: ./off, undo: { command: ./on, on: all }`, 'the name of one machine'],
  [`${check}; do: ./off, undo: ./on $HAYWIRE_VALUE_X`, 'has no value at this step'],
])('%s is refused', async ([steps, mistake]) => {
  await expect(planned(steps)).rejects.toThrow(mistake)
})
