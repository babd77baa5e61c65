// The test host of a simulated run. Its commands go to the model, nothing else leaves the process, and nothing depends
// on chance or on the speed of the real machine.
import childProcess from 'node:child_process'
import crypto from 'node:crypto'
import dgram from 'node:dgram'
import dns from 'node:dns'
import { EventEmitter } from 'node:events'
import net from 'node:net'
import os from 'node:os'
import workers from 'node:worker_threads'
import { LiveView } from '../../../app/scenario/live-view.ts'
import { runCommandIn, type Exit } from './commands.ts'
import { replace } from './replace.ts'
import type { World } from './world.ts'

/**
 * What one look at the running scenario costs for each of its events. The runner looks less often as that grows. The
 * figure is high on purpose: it stands for a slow host with more probes, and keeps long waits cheap.
 */
const lookMsPerEvent = 0.04

export function modelHost(world: World, seed: number): Disposable {
  const stack = new DisposableStack()
  const forbid = (owner: object, ...names: string[]): void => {
    for (const name of names) {
      function forbidden(): never {
        return world.unmodelled(`${name}(), which would reach outside the simulation`)
      }
      stack.use(replace(owner, { [name]: forbidden }))
    }
  }
  forbid(childProcess, 'spawnSync', 'execSync', 'execFileSync')
  forbid(childProcess.ChildProcess.prototype, 'spawn')
  forbid(process, 'kill')
  forbid(workers, 'Worker')
  forbid(net.Socket.prototype, 'connect')
  forbid(net.Server.prototype, 'listen')
  forbid(dgram, 'createSocket')
  for (const resolver of [dns, dns.promises]) forbid(resolver, 'lookup', 'Resolver')

  const spawn = (program: string, words: string[] = [], { env = {} }: childProcess.SpawnOptions = {}): EventEmitter =>
    processThat(runCommandIn([program, ...words].join(' '), { world, node: env.HAYWIRE_NODE ?? '', env }))
  let draws = 0
  const randomBytes = (outputLength: number): Buffer =>
    crypto
      .createHash('shake128', { outputLength })
      .update(`${seed} ${(draws += 1)}`)
      .digest()
  const random = (): number => randomBytes(4).readUInt32BE() / 2 ** 32
  stack.use(replace(childProcess, { spawn }))
  stack.use(replace(process, { env: {} }))
  stack.use(replace(Math, { random }))
  stack.use(replace(crypto, { randomBytes, randomUUID: () => '00000000-0000-4000-8000-000000000000' }))
  stack.use(replace(os, { loadavg: () => [0, 0, 0] }))
  stack.use(
    replace(LiveView.prototype, {
      costOfLook(this: LiveView): number {
        return this.read().events.length * lookMsPerEvent
      },
    }),
  )
  return stack
}

/** As much of a child process as `runHere` uses. It has no pid, so Haywire ends it by closing its output. */
function processThat({ code, stdout, tookMs }: Exit): EventEmitter {
  const close = (exitCode: number | null): void => {
    clearTimeout(timer)
    if (exitCode !== null) child.stdout.emit('data', stdout)
    child.emit('close', exitCode)
  }
  const timer = tookMs < Infinity ? setTimeout(close, tookMs, code) : undefined
  const child = Object.assign(new EventEmitter(), { stdout: new Pipe(), stderr: new Pipe() })
  child.stdout.on('close', () => setTimeout(close, 0, null))
  return child
}

class Pipe extends EventEmitter {
  setEncoding(): this {
    return this
  }

  destroy(): void {
    this.emit('close')
  }
}
