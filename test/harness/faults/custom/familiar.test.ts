// In a console, a fault is gone only if its proof shows that.
import { expect, test } from 'vitest'
import { customKind } from '../../../../harness/faults/custom.ts'
import { observe } from '../../../../harness/faults/custom/run.ts'
import { targetFault } from '../../../../harness/systems/generic/operations/faults.ts'
import { untilEnd } from '../../../until-end.ts'
import { accessWith, consoleOf, startAppliance } from '../../systems/generic/appliances/appliance.ts'

test('an answer that merely lacks the text of the fault proves no heal', async () => {
  let answer = 'Port: Online'
  using appliance = await startAppliance(() => answer)
  const portOff = {
    do: 'port disable',
    prove: { command: 'show port', expect: 'Port: Offline', absent: 'Port: Online' },
    undo: 'port enable',
  }
  await using access = accessWith([consoleOf(appliance)], { faults: { 'port-off': portOff } })
  const context = { access, signal: untilEnd() }
  const fault = await customKind.prepare(targetFault('port-off', 'a', access).parameters, 'a', context)
  const expected = {
    'System is busy, try again later': null,
    'Port manager is restarting': null,
    'Port: unknown': null,
    'Port: OFFLINE': null,
    '': null,
    'Port: Offline': false,
    'Port: Online': true,
  }
  const isGone = {}
  for (answer of Object.keys(expected))
    isGone[answer] = (await observe('proveUndone', { fault, node: 'a', context })).value
  expect(isGone).toEqual(expected)
})
