// Pausing a container whose processes the kernel cannot freeze at every moment.
import { expect, test } from 'vitest'
import { dockerContainers } from '../../../harness/engine/power.ts'
import { mockEngine } from './mock-engine.ts'

const busy = 'Cannot pause container a: OCI runtime pause failed: unable to freeze: unknown'

async function pauseWith(refusals: string[]) {
  let asked = 0
  const socket = await mockEngine(() => {
    const message = refusals[asked++]
    return message === undefined ? { status: 204 } : { status: 500, json: { message } }
  })
  const error = await dockerContainers(socket).freeze('a').catch(String)
  return { asked, error }
}

test('a container is paused once its processes can be frozen', async () => {
  expect(await pauseWith([busy, busy])).toEqual({ asked: 3, error: undefined })
})

test('a container that stays busy is not paused', async () => {
  expect(await pauseWith(Array(9).fill(busy))).toEqual({ asked: 5, error: expect.stringContaining('unable to freeze') })
})

test('any other refusal is final', async () => {
  expect(await pauseWith(['no freezer'])).toEqual({ asked: 1, error: expect.stringContaining('no freezer') })
})
