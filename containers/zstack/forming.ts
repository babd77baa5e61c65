// Decides when the nodes have formed a cluster: the API answers, and every node is a member and runs `z`.
import { isReady } from '../../harness/systems/zstack/endpoints.ts'
import { limited } from '../../harness/time/deadline.ts'
import type { Forming, Lab } from '../twin.ts'
import { managementVm, nodesOf } from './nodes.ts'

export const apiPort = 8080

const answerLimitMs = 1000

export function forming(lab: Lab): Forming {
  const nodes = nodesOf(lab)
  const [first = ''] = nodes
  const api = `http://${lab.address(managementVm)}:${apiPort}/zstack/api`
  return {
    expected: `an API that answers at ${api}, and ${nodes.length} nodes that run the HA services`,
    // Three boots, an election, and the VM's start: 10 s on a quiet host.
    limitMs: 180_000,
    async inspect() {
      if (!(await answers(api, lab.signal))) return { state: 'forming', seen: `no answer from ${api}` }
      const { output } = await lab.execute(first, ['zsha', 'status'])
      const healthy = nodes.every(name => inServices(output, name) && isAlive(output, lab.address(name, 'storage')))
      return { state: healthy ? 'formed' : 'serves', seen: `the API answers; zsha status on ${first}:\n${output}` }
    },
  }
}

async function answers(api: string, signal: AbortSignal): Promise<boolean> {
  using limit = limited(answerLimitMs, signal)
  try {
    const response = await fetch(api, { method: 'POST', body: isReady, signal: limit.signal })
    return response.ok
  } catch {
    return false
  }
}

function inServices(status: string, name: string): boolean {
  return new RegExp(`^\\S+ ${name}\\r?$`, 'm').test(status)
}

/** Whether Consul lists the member as alive. */
function isAlive(status: string, address: string): boolean {
  return status.split('\n').some(line => line.startsWith(`${address} `) && line.includes(' alive '))
}
