// An abandoned stop continues, so healing must start the cluster whatever its status says.
import { expect, test } from 'vitest'
import type { Shell } from '../../../../../harness/access.ts'
import { haStop, haStopKind } from '../../../../../harness/systems/ssm/faults/ha-stop.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'

/** A cluster that reports running until it has stopped, and refuses other commands meanwhile. */
class Stopping extends MemoryCluster {
  refusals = 2

  override console(node: string): Shell {
    const shell = super.console(node)
    return {
      ...shell,
      run: async (command, options) => {
        if (command !== 'ha_cluster_start' || this.refusals === 0) return shell.run(command, options)
        this.refusals -= 1
        if (this.refusals === 0) this.clusterRuns[node] = false
        return { code: 1, stdout: 'Error: the cluster is being stopped already\n', stderr: '', tookMs: 1 }
      },
    }
  }
}

test('a stop that is still under way is waited for, and undone', async () => {
  const access = new Stopping()
  const { node, parameters } = haStop('primary-node')
  const context = { access, lease: 'lease', deadlineMs: 60_000, signal: untilEnd(), armed: () => undefined }
  await haStopKind.heal(parameters, node, context)
  expect(access.clusterRuns).toEqual({ 'primary-node': true, 'secondary-node': true })
  expect(await haStopKind.proveHealed(parameters, node, context)).toEqual({
    proven: true,
    evidence: 'primary-node: cluster running',
  })
})
