// The manual power driver believes the machine, not the person.
import { expect, test } from 'vitest'
import type { Power } from '../../../../harness/access.ts'
import { openPower } from '../../../../harness/access/power/index.ts'
import { attend } from '../../../../harness/person.ts'
import { aborted } from '../../../../harness/time/deadline.ts'
import { untilEnd } from '../../../until-end.ts'
import { expectPowerContract } from './contract.ts'

const powerOf = (answers: () => boolean): Power =>
  openPower({ driver: 'manual', settleMs: 1 }, 'a', async () => (answers() ? 'accepts' : 'silent'))

test('each task is asked once, and ends when it is measured', async () => {
  let isOn = true
  const asked: string[] = []
  using _ = attend(({ text }, signal) => {
    asked.push(text)
    isOn = !isOn
    return aborted(signal)
  })
  await expectPowerContract(
    powerOf(() => isOn),
    () => isOn,
  )
  expect(asked).toEqual(['Cut the power of a, without a shutdown', 'Power a on'])
})

test('a machine that still answers is on, whatever the person says', async () => {
  using _ = attend(async () => ({ by: 'Ann', via: 'terminal' }))
  const power = powerOf(() => true)
  await power.off(untilEnd())
  expect(await power.status(untilEnd())).toBe('on')
})

test('silence does not count as off, and without a person it cannot be healed', async () => {
  const power = powerOf(() => false)
  expect(await power.status(untilEnd())).toBe('on')
  await expect(power.on(untilEnd())).rejects.toThrow('a does not answer yet')
})
