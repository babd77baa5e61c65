// An attempt that was given up leaves no socket behind that goes on sending SYNs.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import type { Sample } from '../../../harness/probes/samples.ts'
import { tcp } from '../../../harness/probes/tcp.ts'
import { startClock } from '../../../harness/time/clock.ts'

/** Its own connection fills its queue, so the kernel ignores all others. */
const silentServer = `
import socket, sys
server = socket.socket()
server.bind(('127.0.0.1', 0))
server.listen(0)
own = socket.create_connection(server.getsockname())
print(server.getsockname()[1], flush=True)
sys.stdin.read()`

test('a connection that timed out is closed', async () => {
  const server = spawn('python3', ['-c', silentServer])
  onTestFinished(() => void server.kill())
  const port = Number(String(await once(server.stdout, 'data')))
  const endpoint = { name: 'a', host: '127.0.0.1', port }
  const sample = await new Promise<Sample>(emit => tcp(endpoint, { clock: startClock(), emit })({ t: 0, slipMs: 0 }))
  expect(sample.error).toBe('timeout')
  const synSent = `:${port.toString(16).toUpperCase().padStart(4, '0')} 02 `
  expect(readFileSync('/proc/net/tcp', 'utf8')).not.toContain(synSent)
})
