// Starts one of Haywire's own programs as a separate process. The program prints a line when it is ready, and exits
// when its stdin closes.
import { spawn, type ChildProcess } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import { flushCompileCache } from 'node:module'
import { dirname } from 'node:path'
import type { Readable, Writable } from 'node:stream'
import { identityOf, type ProcessIdentity } from './process-identity.ts'

/**
 * Options for Haywire's long-lived processes. On a host with much memory, V8 otherwise lets the young generation of
 * each thread grow to about 150 MB. Unlike most of V8's options, this one keeps the compile cache valid.
 */
export const leanNode = ['--max-semi-space-size=4']

export interface HelperProcess {
  child: ChildProcess
  identity: ProcessIdentity
  /** the helper's stdin, which closes when this process exits */
  pipe: Writable
  /** how it ended */
  exited: Promise<string>
  /** Resolves at its first line of output. Rejects if it exits or times out first. */
  ready: Promise<void>
}

/** The helper gets its own session, so that Ctrl-C and signals to this process group do not reach it. */
export async function startHelper(
  program: string,
  words: string[],
  {
    called,
    log,
    readyLimitMs,
  }: { /** for messages: `the probes` */ called: string; log: string; readyLimitMs: number },
): Promise<HelperProcess> {
  // Node saves compiled code only at exit, so on a first run the helper would compile the same modules again.
  flushCompileCache()
  const file = openSync(log, 'a')
  const child = spawn(process.execPath, [...leanNode, program, ...words], {
    cwd: dirname(log),
    detached: true,
    stdio: ['pipe', 'pipe', file],
  })
  closeSync(file)
  const { stdin: pipe, stdout, pid } = child
  if (!pipe || !stdout) throw new Error(`${called} has no pipes`)
  const exited = new Promise<string>(resolve => {
    child.once('error', error => resolve(error.message))
    child.once('exit', (code, signal) => resolve(signal ? `killed by ${signal}` : `exit code ${code}`))
  })
  // Ignore write errors, as the helper may have exited already.
  pipe.on('error', () => undefined)
  const identity = pid === undefined ? undefined : identityOf(pid)
  if (!identity) throw new Error(`${called} could not be started: ${await exited}; see ${log}`)
  const ready = firstLine(stdout, exited, { called, log, readyLimitMs })
  ready.catch(() => undefined)
  return { child, identity, pipe, exited, ready }
}

function firstLine(
  stdout: Readable,
  exited: Promise<string>,
  { called, log, readyLimitMs }: { called: string; log: string; readyLimitMs: number },
): Promise<void> {
  return new Promise((resolve, reject) => {
    const limit = setTimeout(
      () => reject(new Error(`${called} was not ready within ${readyLimitMs} ms; see ${log}`)),
      readyLimitMs,
    )
    stdout.once('data', () => {
      clearTimeout(limit)
      resolve()
    })
    void exited.then(how => {
      clearTimeout(limit)
      reject(new Error(`${called} exited before it was ready (${how}); see ${log}`))
    })
  })
}
