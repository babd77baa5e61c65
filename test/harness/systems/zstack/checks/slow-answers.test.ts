// Slow answers after a recovery, at the intervals at which ZStack's endpoints are probed. The limit is 1.5 s.
import { describe, expect, test } from 'vitest'
import { scenariosOf } from '../../../../../harness/check.ts'
import { noRecoveryOutage } from '../../../../../harness/checks/availability/no-recovery-outage.ts'
import { managementVm } from '../../../../../harness/systems/zstack/checks/endpoints.ts'
import { endpointsOf } from '../../../../../harness/systems/zstack/endpoints.ts'
import { every, inOrder } from '../../../checks/small-clusters.ts'
import { powerLoss, tellVm } from '../../../checks/virtual-machine.ts'

const check = noRecoveryOutage({ door: 'the management VM', doors: managementVm })
const endpoints = endpointsOf({ managementVm: { ui: 'http://vm:5000', api: 'http://vm:8080' } })
const recoveredT = 50_000

describe.each(endpoints)('$name', ({ name, http }) => {
  test.each([
    ['one lost packet', [9, 1010], 'pass'],
    ['answers that slow down, but arrive at most 1.25 s apart', [289, 1034, 964, 914, 595], 'pass'],
    ['a silence of 1.6 s after a quick answer', [9, 1109, 1000, 950], 'unknown'],
    ['a silence of 1.6 s after a slow answer', [289, 1389, 1000, 950], 'unknown'],
    ['a freeze of up to 1.9 s, after which the last request is still on time', [9, 1399, 898], 'unknown'],
    ['the same for up to 2.1 s, after a slow answer', [289, 1899, 1398, 897], 'unknown'],
    ['a wait of 1.6 s that began before the previous answer arrived', [850, 1600, 1200, 1000], 'unknown'],
    ['a refusal, which may have begun before the previous answer arrived', [289, 'refused', 964, 914, 595], 'unknown'],
    ['a silence of 3 s', [289, 3000, 2500, 2000, 1500, 1000], 'fail'],
  ])('%s', (_, answers, verdict) => {
    const probe = `${name}-http`
    const earlier = tellVm(powerLoss).filter(event => event.probe !== probe || event.t < recoveredT)
    const later = every(http.everyMs + 1, powerLoss.until, t => ({ t, type: 'sample', probe, from: 'harness' }))
      .filter(({ t }) => t >= recoveredT)
      .map((sample, index) =>
        answers[index] === 'refused'
          ? { ...sample, error: 'refused', tookMs: 1 }
          : { ...sample, value: { status: 200 }, tookMs: answers[index] ?? 9 },
      )
    const [view] = scenariosOf(inOrder([...earlier, ...later]))
    expect(check.judge(view)).toMatchObject({ verdict })
  })
})
