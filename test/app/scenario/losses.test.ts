// The survivors are read once for each loss, before any part of it is healed, and never when a scenario is cut short.
import { expect, test } from 'vitest'
import { Losses } from '../../../app/scenario/losses.ts'
import type { Fault } from '../../../harness/fault.ts'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { dropFromPeer } from '../../../harness/systems/generic/faults/drop-from-peer.ts'

function watched(): { losses: Losses; done: string[] } {
  const done: string[] = []
  const losses = new Losses({
    async inject(fault: Fault) {
      const heal = async () => void done.push(`heal ${fault.node}`)
      return { id: '', fault, said: '', saidAtHeal: '', hold: async () => undefined, heal, [Symbol.asyncDispose]: heal }
    },
  })
  losses.beforeHeal = async lost => {
    await new Promise(resolve => setImmediate(resolve))
    done.push(`read without ${lost.join()}`)
  }
  return { losses, done }
}

test('every part of a loss waits for one reading, and the next loss is read again', async () => {
  const { losses, done } = watched()
  const parts = [await losses.inject(dropFromPeer('a', 'b')), await losses.inject(powerOff('a'))]
  await Promise.all(parts.map(part => part.heal()))
  await (await losses.inject(powerOff('c'))).heal()
  expect(done).toEqual(['read without a', 'heal b', 'heal a', 'read without c', 'heal c'])
})

test('a lease that ends with its scope is healed at once', async () => {
  const { losses, done } = watched()
  {
    await using _ = await losses.inject(powerOff('a'))
  }
  await (await losses.inject(dropFromPeer('a', 'b'))).heal()
  expect(done).toEqual(['heal a', 'heal b'])
})

test('faults of any kind are observed once for each set that is active, and not after their heal', async () => {
  const { losses, done } = watched()
  losses.beforeAnyHeal.push(async () => void done.push('observe'))
  const [a, b, c] = await Promise.all(['a', 'b', 'c'].map(node => losses.inject(dropFromPeer('x', node))))
  await Promise.all([a?.heal(), b?.heal()])
  await c?.heal()
  await c?.heal()
  expect(done).toEqual(['observe', 'heal a', 'heal b', 'observe', 'heal c', 'heal c'])
})
