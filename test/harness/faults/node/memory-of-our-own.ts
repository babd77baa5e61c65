// A control group with little memory, in which our own commands run: all of it can be taken, and the host does not notice.
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import type { Shell } from '../../../../harness/access.ts'

const cgroups = '/sys/fs/cgroup'

export class MemoryOfOurOwn {
  readonly #path: string

  /** A group, or why there can be none here. */
  static make(mib: number): MemoryOfOurOwn | string {
    const first = existsSync(join(cgroups, 'memory'))
    const [root, limit] = first
      ? [join(cgroups, 'memory'), 'memory.limit_in_bytes']
      : ([cgroups, 'memory.max'] as const)
    const path = join(root, `haywire-test-${process.pid}`)
    try {
      mkdirSync(path)
      try {
        writeFileSync(join(path, limit), String(mib * 2 ** 20))
        return new MemoryOfOurOwn(path)
      } catch (error) {
        rmdirSync(path)
        throw error
      }
    } catch (error) {
      return `no control group can be given memory here: ${(error as Error).message}`
    }
  }

  private constructor(path: string) {
    this.#path = path
  }

  readonly shell: Shell = {
    run: (command, { signal, timeoutMs } = {}) =>
      new Promise(resolve => {
        const started = performance.now()
        const inside = `echo $$ > ${this.#path}/cgroup.procs\n${command}`
        execFile('sh', ['-c', inside], { signal, timeout: timeoutMs }, (error, stdout, stderr) => {
          resolve({ code: error ? Number(error.code ?? -1) : 0, stdout, stderr, tookMs: performance.now() - started })
        })
      }),
    stream: () => Promise.reject(new Error('no streams')),
  }

  /** A process that has ended stays in the group until its memory is free. */
  async end(): Promise<void> {
    await vi.waitUntil(() => readFileSync(join(this.#path, 'cgroup.procs'), 'utf8') === '', { timeout: 10_000 })
    rmdirSync(this.#path)
  }
}
