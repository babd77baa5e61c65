// This host in place of a node: each command in a shell of its own.
import { execFile, spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Shell } from '../harness/access.ts'
import { withEnvAsInput } from '../harness/user-environment.ts'

export const localShell: Shell = {
  run: (asked, options = {}) =>
    new Promise(resolve => {
      const [command, { signal, timeoutMs, stdin }] = withEnvAsInput(asked, options)
      const started = performance.now()
      execFile('sh', ['-c', command], { signal, timeout: timeoutMs }, (error, stdout, stderr) => {
        resolve({ code: error ? Number(error.code ?? -1) : 0, stdout, stderr, tookMs: performance.now() - started })
      })
        .stdin?.on('error', () => undefined)
        .end(stdin)
    }),
  async stream(command, { onLine, signal }) {
    const child = spawn('sh', ['-c', command], { stdio: ['pipe', 'pipe', 'ignore'] })
    child.stdin.on('error', () => undefined)
    signal.addEventListener('abort', () => child.stdin.end())
    createInterface(child.stdout).on('line', onLine)
    return {
      write: text => void child.stdin.write(text),
      ended: new Promise(resolve => child.once('close', code => resolve({ code }))),
    }
  },
}
