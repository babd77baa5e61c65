// Probes and commands go through the relay to a member's current address, and its own failures are no evidence.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { relayOf } from '../../../../harness/kubernetes/clients/relay.ts'
import { runAsClient } from '../../../../harness/systems/generic/client-command.ts'
import { closedEndpoints } from '../../../../harness/systems/generic/health.ts'
import { keptConnectionsOf } from '../../../../harness/systems/generic/kept-connection.ts'
import { writeAnswerOf } from '../../../../harness/systems/generic/records.ts'
import { fakePod } from '../fake-kubectl.ts'
import { localRelay, serve } from './local-relay.ts'

const limitMs = 20_000

test('an endpoint follows its member, and says nothing if the relay dies', async () => {
  const { target, put, remove, latest } = localRelay()
  const port = await serve((_, response) => response.end('x'.repeat(300_000) + ' last'))
  target.doors = { web: { url: `http://NODE:${port}/`, expect: 'last', serves: [] } }
  const closed = expect.poll(() => closedEndpoints(target), { timeout: limitMs })
  await closed.toEqual([])
  remove('db-0')
  await closed.toEqual(['the endpoint web of db-0 gives no answer: unreachable'])
  put(fakePod('db-0', { status: { podIP: '127.0.0.20' } }))
  await closed.toEqual(['the endpoint web of db-0 gives no answer: refused'])
  await serve(() => process.kill(latest().pid, 'SIGKILL'), '127.0.0.20', port)
  await expect(closedEndpoints(target)).rejects.toThrow('the connection to the client pod was slow or broken')
})

test('a command gets its variables as text, and dies with its children at an abort', async () => {
  const { target, folder, calls } = localRelay()
  const env = { WORD: `$(ä)'\n` }
  expect(
    await runAsClient(target, 'echo "$WORD$HAYWIRE_ADDRESSES"; echo no >&2; exit 3', { env, limitMs }),
  ).toMatchObject({
    code: 3,
    printed: `$(ä)'\n127.0.0.10\n\nno`,
  })
  expect(calls().join()).not.toContain('ä')

  const stop = new AbortController()
  const running = runAsClient(target, `sleep 60 & echo $! >${folder}/child; wait`, { limitMs, signal: stop.signal })
  const program = (): string => `/proc/${Number(readFileSync(join(folder, 'child'), 'utf8'))}/exe`
  await expect.poll(() => existsSync(program()), { timeout: limitMs }).toBe(true)
  stop.abort()
  expect((await running).cutShort).toBe('it was aborted')
  await expect.poll(() => existsSync(program()), { timeout: limitMs }).toBe(false)
})

test('one command in the pod gets all the records of a kept connection', async () => {
  const { target } = localRelay()
  target.onThisHost.writeEach = 'read -r first _; echo $first; read -r line; echo "$first $line"; cat'
  const [connection] = keptConnectionsOf(target)
  expect(await connection?.create('hw-1')).toEqual({ phase: 'ok' })
  expect(await connection?.create('hw-2', 'ä')).toEqual({ phase: 'info', error: 'hw-1 hw-2 ä' })
})

test('a command finishes in a pod that is leaving, while new ones run in the next', async () => {
  const { target, latest, folder } = localRelay()
  await relayOf(target).ready()
  const old = latest()
  const running = runAsClient(target, `until [ -e ${folder}/go ]; do sleep 0.02; done; echo $PPID`, { limitMs })
  writeFileSync(join(old.folder, 'leaving'), '')
  const parent = async (): Promise<string> => (await runAsClient(target, 'echo $PPID', { limitMs })).printed
  await expect.poll(parent, { timeout: limitMs }).not.toBe(String(old.pid))
  writeFileSync(join(folder, 'go'), '')
  expect(await running).toMatchObject({ code: 0, printed: String(old.pid) })
})

test('a write that times out in a stalled relay is not blamed on the cluster', async () => {
  const { target, latest } = localRelay()
  await relayOf(target).ready()
  process.kill(latest().pid, 'SIGSTOP')
  const ended = await runAsClient(target, ':', { limitMs: 500 }).finally(() => process.kill(latest().pid, 'SIGCONT'))
  expect(writeAnswerOf(ended, '')).toEqual({ phase: 'info', error: 'timeout', relayFailed: true })
})

test('nor is one while the API server is unreachable', async () => {
  const { target, on } = localRelay()
  on('get pods', { error: 'Unable to connect to the server: EOF' })
  expect(writeAnswerOf(await runAsClient(target, ':', { limitMs }), '')).toMatchObject({
    phase: 'info',
    relayFailed: true,
  })
})

test("a script on the test host does not get a pod's address", async () => {
  const { target, folder } = localRelay()
  const onThisHost = { inImage: false, folder }
  expect((await runAsClient({ ...target, onThisHost }, 'echo $HAYWIRE_ADDRESSES', { limitMs })).printed).toBe(
    '255.255.255.255',
  )
})
