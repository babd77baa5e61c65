// A seed draws from the examples by their places, so the released fault sets never change.
import { expect, test } from 'vitest'
import { kindsFor } from '../../../app/explore/kinds.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import { pair } from '../../harness/systems/generic/pair.ts'

const examples = Object.values(faultKinds).flatMap(kind => kind.examples ?? [])

test.each([
  [
    1,
    'power-off isolation deafness silence freeze blips bad-links no-name-server split stop less-processor ' +
      'less-memory disk-traffic',
  ],
  [2, 'shutdown two-power-off site-power-off site-split'],
])('fault set %i adds the examples that it was released with', (set, names) => {
  const added = examples.filter(({ since }) => since === set).sort((a, b) => a.order - b.order)
  expect(added.map(({ name }) => name)).toEqual(names.split(' '))
})

test('no kind repeats an example of the kind that it builds on', () => {
  const ofServices = Object.values(faultKinds).flatMap(kind => kind.serviceExample?.('web') ?? [])
  const names = [...examples, ...ofServices].map(({ name }) => name)
  expect(names).toEqual([...new Set(names)])
})

test('a fault that would harm a node is not drawn', () => {
  const hazards = [{ faults: ['less-processor'], why: 'it has real-time services' }]
  const drawn = kindsFor({ ...pair, hazards })
  expect(kindsFor(pair).filter(name => !drawn.includes(name))).toEqual(['less-processor'])
})
