// What every power driver keeps to: it switches the machine, reports its state, and accepts an order twice.
import { expect } from 'vitest'
import type { Power } from '../../../../harness/access.ts'
import { untilEnd } from '../../../until-end.ts'

/** The machine must be on. `isOn` looks at it without the driver. */
export async function expectPowerContract(power: Power, isOn: () => boolean): Promise<void> {
  for (const wanted of ['off', 'on'] as const) {
    await power[wanted](untilEnd())
    expect(isOn()).toBe(wanted === 'on')
    await power[wanted](untilEnd())
    expect([await power.status(untilEnd()), isOn()]).toEqual([wanted, wanted === 'on'])
  }
}
