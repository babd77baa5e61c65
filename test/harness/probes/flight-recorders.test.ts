// No flight recorder stays on a node, whenever the run ends.
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Shell } from '../../../harness/access.ts'
import { FlightRecorders } from '../../../harness/probes/flight-record.ts'
import { ssm } from '../../../harness/systems/ssm/system.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'

/** Starts the recorder when the test says so, even if Haywire has stopped waiting for it. */
class SlowNode extends MemoryCluster {
  readonly launch = Promise.withResolvers<string>()
  readonly commands: string[] = []

  override root(): Shell {
    return {
      run: async (command, { stdin, signal } = {}) => {
        if (stdin === undefined) this.commands.push(command)
        const stdout = stdin === undefined ? '' : await this.launch.promise
        signal?.throwIfAborted()
        return { code: 0, stdout, stderr: '', tookMs: 1 }
      },
      stream: () => Promise.reject(new Error('no streams')),
    }
  }
}

test('a recorder that is still starting when the run ends is stopped too', async () => {
  const target = { ...memoryTarget, nodes: memoryTarget.nodes.slice(0, 1) }
  const access = new SlowNode({ target })
  const { history, journal } = runFiles()
  const recorders = new FlightRecorders({ access, history, journal, context: { run: 'r', target }, record: ssm.record })
  const run = new AbortController()
  const starting = recorders.start(run.signal)
  await nextTurn()
  run.abort(new Error('the run has ended'))
  await expect(starting).rejects.toThrow('the run has ended')

  const removing = recorders.remove(new AbortController().signal)
  await nextTurn()
  access.launch.resolve('{"pid":4711,"startTime":"99","boot":"one"}')
  await removing
  expect(access.commands).toEqual([expect.stringMatching(/kill -9 4711; fi; rm -rf '?\/var\/lib\/haywire-flight-r'?$/)])
})
