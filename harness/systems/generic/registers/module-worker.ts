// The thread that runs a workload module, so that a driver that hangs, blocks or crashes cannot stop the healing.
import { parentPort, workerData } from 'node:worker_threads'
import { textOf } from '../../../text/error-text.ts'
import { milliseconds } from '../../../time/duration.ts'
import { Connections } from './module-connections.ts'
import { loadModule, type Definition } from './module-loader.ts'
import type { Call, FromThread, ThreadData, ToThread } from './module-messages.ts'
import { resolveNames } from '../../../host/host-names.ts'

const { path, nodes, hostNames = {} } = workerData as ThreadData
resolveNames(hostNames)
const running = new Map<number, AbortController>()

// Drivers emit an error when an idle connection breaks. The next call on that connection reports it.
process.on('uncaughtException', () => undefined)

try {
  const definition = await loadModule(path)
  const { timeout, maxContentLength } = definition
  const connections = new Connections(definition, nodes)
  parentPort?.on('message', (message: ToThread) => {
    if (message === 'close') void connections.closeAll().then(() => process.exit())
    else if ('abandon' in message) running.get(message.abandon)?.abort(new Error('timeout'))
    else void answer(connections, message.id, message.call)
  })
  const timeoutMs = timeout === undefined ? undefined : milliseconds(timeout)
  const has = (key: keyof Definition): boolean => definition[key] !== undefined
  const offers = {
    hasSetup: has('setup'),
    hasRegisters: has('set'),
    readsAtNodes: has('connectToNode'),
    readsAtEndpoints: has('connectToEndpoint'),
  }
  post({ outline: { ...offers, timeoutMs, maxContentLength } })
} catch (error) {
  post({ unusable: textOf(error) })
}

async function answer(connections: Connections, id: number, call: Call): Promise<void> {
  const abandoned = new AbortController()
  running.set(id, abandoned)
  try {
    post({ id, answer: await connections.call(call, abandoned.signal) })
  } catch (error) {
    post({ id, answer: { phase: 'info', error: `\`${call.f}\` must return plain data: ${textOf(error)}` } })
  } finally {
    running.delete(id)
  }
}

function post(message: FromThread): void {
  parentPort?.postMessage(message)
}
