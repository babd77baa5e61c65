// `zsha stop` meets the fault contract, against a console that prints what the product prints.
import type { Shell } from '../../../../../harness/access.ts'
import { zshaStop, zshaStopKind } from '../../../../../harness/systems/zstack/faults/zsha-stop.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'

class ZshaCluster extends MemoryCluster {
  started = true

  override console(): Shell {
    return {
      run: async command => {
        if (command !== 'zsha status') this.started = command === 'zsha start'
        return { code: 0, stdout: command === 'zsha status' ? this.#status() : '', stderr: '', tookMs: 1 }
      },
      stream: () => Promise.reject(new Error('no streams')),
    }
  }

  #status(): string {
    const running = (...lines: string[]) => (this.started ? [...lines, ''] : [''])
    return [
      '>>>MN-VM Running On',
      ...running('10.10.10.5 : running'),
      '>>>Last MN-VM Start Record',
      '',
      '>>>ZStack HA Services Running On',
      ...running('10.10.10.5 primary-node', '10.10.10.10 secondary-node'),
      '',
    ].join('\n')
  }
}

const access = new ZshaCluster()
faultContract({
  title: 'at a console in memory',
  kind: zshaStopKind,
  open: async () => ({ access, fault: zshaStop('primary-node'), inForce: async () => !access.started }),
})
