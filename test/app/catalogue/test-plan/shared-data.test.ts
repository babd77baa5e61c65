// A case runs with those that make the test data that it checks, and with no others.
import { expect, test } from 'vitest'
import type { Step } from '../../../../app/catalogue/test-plan/schema.ts'
import { withMakers } from '../../../../app/catalogue/test-plan/shared-data.ts'

const add: Step = { do: 'add demo-$HAYWIRE_UNIQUE' }
const failover: Step = { fault: 'stop' }
const look = (name: string): Step => ({ check: { command: 'list', absent: [name] } })
const same = look('demo-${HAYWIRE_UNIQUE}')

test.for<[string, Step[][], string[], string]>([
  ['checks what an earlier one has made', [[failover], [add], [failover], [same]], [], '2 3 4'],
  ['checks a part of that name', [[add], [look('$HAYWIRE_UNIQUE')]], [], '1 2'],
  ['follows a resumed run that has made it', [[add], [failover], [same]], ['1'], '2 3'],
  ['checks another name', [[add], [look('other-$HAYWIRE_UNIQUE')]], [], '2'],
  ['makes its own data', [[add], [same, add]], [], '2'],
  ['follows a case that undoes its change', [[{ ...add, undo: 'delete' }], [same]], [], '2'],
])('the cases that run with one that %s', ([, steps, done, expected]) => {
  const cases = steps.map((own, index) => ({ id: String(index + 1), steps: own }))
  expect(withMakers({ cases }, [String(cases.length)], done).join(' ')).toBe(expected)
})
