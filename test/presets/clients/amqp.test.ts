// The client deletes only a queue that has its own arguments.
import { expect, test } from 'vitest'
import { Channel } from '../../../presets/clients/amqp.mjs'

const [declare, declareOk, remove, removeOk, closeChannel] = [0x32_000a, 0x32_000b, 0x32_0028, 0x32_0029, 0x14_0028]

test.each([
  ['its own queue is deleted', [declareOk, removeOk], [declare, remove], 'fulfilled'],
  ['a queue with other arguments stays', [closeChannel], [declare], 'rejected'],
])('%s', async (_, answers, requests, status) => {
  const sent: number[] = []
  const parts = answers.flatMap(method => ['01000100000007', `${method.toString(16).padStart(8, '0')}000000ce`])
  const wire = {
    socket: { write: (frame: Buffer): number => sent.push(frame.readUInt32BE(7)) },
    bytes: (): Promise<Buffer> => Promise.resolve(Buffer.from(parts.shift() ?? '', 'hex')),
  }
  const [result] = await Promise.allSettled([new Channel(wire as never).delete('haywire', { 'x-delivery-limit': 9 })])
  expect([sent, result.status]).toEqual([requests, status])
})
