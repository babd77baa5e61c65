// The thread that runs a workload module, so that a driver that hangs, blocks or crashes cannot stop the healing.
import { once } from 'node:events'
import { MessageChannel, parentPort, workerData } from 'node:worker_threads'
import { textOf } from '../../../text/error-text.ts'
import { milliseconds } from '../../../time/duration.ts'
import { Connections } from './module-connections.ts'
import { loadModule, type Definition } from './module-loader.ts'
import type { Answer, Call, FromThread, ShellReply, ThreadData, ToThread } from './module-messages.ts'
import { resolveNames } from '../../../host/host-names.ts'
import { relayOf } from '../../../kubernetes/clients/relay.ts'
import { redirectSockets } from '../../../kubernetes/clients/redirect-sockets.ts'
import { aborted } from '../../../time/deadline.ts'

const { path, nodes, endpoints, hostNames = {}, pods } = workerData as ThreadData
resolveNames(hostNames)
const relay = pods && relayOf(pods)
const running = new Map<number, AbortController>()

// Drivers emit an error when an idle connection breaks. The next call on that connection reports it.
process.on('uncaughtException', () => undefined)

try {
  if (relay) await Promise.all([relay.ready(), redirectSockets(relay)])
  const definition = await loadModule(path)
  const { timeout, maxContentLength } = definition
  const connections = new Connections(definition, { nodes, endpoints, shell })
  parentPort?.on('message', (message: ToThread) => {
    if (message === 'close') void connections.closeAll().then(() => process.exit())
    else if ('abandon' in message) running.get(message.abandon)?.abort(new Error('timeout'))
    else void answer(connections, message.id, message.call)
  })
  const timeoutMs = timeout === undefined ? undefined : milliseconds(timeout)
  const has = (key: keyof Definition): boolean => definition[key] !== undefined
  const offers = {
    hasSetup: has('setup'),
    hasTeardown: has('teardown'),
    keepsConnections: has('writeKept'),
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
    post({ id, answer: await callOn(connections, call, abandoned.signal) })
  } catch (error) {
    post({ id, answer: { phase: 'info', error: `\`${call.f}\` must return plain data: ${textOf(error)}` } })
  } finally {
    running.delete(id)
  }
}

/** Through a relay, an abandoned call is answered too, to tell whether the relay caused its timeout. */
async function callOn(connections: Connections, call: Call, signal: AbortSignal): Promise<Answer> {
  if (!relay) return connections.call(call, signal)
  connections.closeStale(openedAt => relay.hasBrokenSince(openedAt))
  const began = performance.now()
  const timeout = aborted(signal).catch((): Answer => ({ phase: 'info', error: 'timeout' }))
  const result = await Promise.race([timeout, connections.call(call, signal)])
  if (!(await relay.hasSpoiled(began, result.phase === 'ok'))) return result
  return result.phase === 'ok' ? { ...result, relayFailed: true } : { ...result, phase: 'info', relayFailed: true }
}

async function shell(command: string): Promise<string> {
  const { port1: replies, port2: replyTo } = new MessageChannel()
  parentPort?.postMessage({ command, replyTo } satisfies FromThread, [replyTo])
  const [reply] = (await once(replies, 'message')) as [ShellReply]
  replies.close()
  if ('error' in reply) throw new Error(reply.error)
  return reply.stdout
}

function post(message: FromThread): void {
  parentPort?.postMessage(message)
}
