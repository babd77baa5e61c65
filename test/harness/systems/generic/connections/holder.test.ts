// What the holder records of real connections that a server ends in different ways.
import { once } from 'node:events'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import { ConnectionHolder } from '../../../../../harness/systems/generic/connections/holder.ts'
import type { ConnectionSample } from '../../../../../harness/systems/generic/connections/samples.ts'
import { probedEndpointsOf } from '../../../../../harness/systems/generic/probed-endpoints.ts'
import { startClock } from '../../../../../harness/time/clock.ts'

const answer = (header = ''): string => `HTTP/1.1 200 OK\r\n${header}Content-Length: 2\r\n\r\nok`

/** The outcomes of the first connection so far. `serve` gets the numbers of the request and of its connection. */
async function held(
  scheme: string,
  serve: (socket: Socket, request: number, connection: number) => void,
): Promise<string[]> {
  let connections = 0
  const server = createServer(socket => {
    const connection = ++connections
    let requests = 0
    socket.on('error', () => undefined).on('data', () => serve(socket, ++requests, connection))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `${scheme}://127.0.0.1:${(server.address() as AddressInfo).port}`
  const [endpoint] = probedEndpointsOf({ doors: { web: { url, serves: [], send: 'hello' } }, nodes: [] })
  const outcomes: string[] = []
  let ids = 0
  const holder = new ConnectionHolder(endpoint!, {
    everyMs: 30,
    nextId: () => ++ids,
    clock: startClock(),
    emit({ value }) {
      const { connection, outcome } = value as ConnectionSample
      if (connection === 1) outcomes.push(outcome)
    },
  })
  onTestFinished(() => holder.stop().then(() => void server.close()))
  await holder.start()
  return outcomes
}

const patiently = { timeout: 10_000 }

describe.for(['http', 'tcp'])('%s', scheme => {
  test.for([
    ['reset', 'resetAndDestroy'],
    ['closed', 'destroySoon'],
  ] as const)('a connection that is %s is not silently replaced', async ([outcome, end]) => {
    const outcomes = await held(scheme, (socket, request, connection) =>
      connection === 1 && request === 4 ? socket[end]() : socket.write(answer()),
    )
    await expect.poll(() => outcomes, patiently).toEqual(['answered', 'answered', outcome, 'idle-kept'])
  })

  test('a server that closes every idle connection is found out', async () => {
    const outcomes = await held(scheme, (socket, request) =>
      request === 2 ? socket.end(answer()) : socket.write(answer()),
    )
    await expect.poll(() => outcomes, patiently).toEqual(['answered', 'closed', 'idle-closed'])
  })

  test('a reset between two requests is seen', async () => {
    const sockets: Socket[] = []
    const outcomes = await held(scheme, socket => {
      sockets.push(socket)
      socket.write(answer())
    })
    sockets[0]!.resetAndDestroy()
    await expect.poll(() => outcomes, patiently).toEqual(['answered', 'reset', 'idle-kept'])
  })

  test('a server without keep-alive gives no evidence', async () => {
    expect(await held(scheme, socket => socket.end(answer()))).toEqual([])
  })
})

test('an announced close is an answer', async () => {
  const outcomes = await held('http', (socket, request) =>
    socket.write(answer(request === 3 ? 'Connection: close\r\n' : '')),
  )
  await expect.poll(() => outcomes, patiently).toEqual(['answered', 'last-answer'])
})
