// Refuses a topology whose keys contradict each other.
import { dataNodesOf } from '../../../target/target.ts'
import { isOnEachNode } from '../endpoint.ts'
import type { GenericTarget } from '../target.ts'

type Wrong = (path: (string | number)[], message: string) => void

export function validate(target: GenericTarget, wrong: Wrong): void {
  validateNodes(target, wrong)
  validateEndpoints(target, wrong)
  validateServices(target, wrong)
  validateActiveActive(target, wrong)
}

function validateNodes({ nodes, onWitnesses }: GenericTarget, wrong: Wrong): void {
  const dataNodes = dataNodesOf(nodes)
  if (nodes.length > 0 && dataNodes.length === 0) wrong(['nodes'], 'needs at least one node that is not a witness')
  if (onWitnesses && dataNodes.length === nodes.length) wrong(['onWitnesses'], 'needs a node with `role: witness`')
}

function validateEndpoints({ nodes, doors: endpoints }: GenericTarget, wrong: Wrong): void {
  const names = dataNodesOf(nodes).map(({ name }) => name)
  for (const [name, endpoint] of Object.entries(endpoints)) {
    const ports = 'url' in endpoint ? endpoint.ports : undefined
    for (const [key, named] of Object.entries({ nodes: endpoint.nodes, ports: ports && Object.keys(ports) })) {
      if (!named) continue
      const path = ['doors', name, key]
      if (!isOnEachNode(endpoint)) wrong(path, 'needs NODE as the host of the URL, or HAYWIRE_ADDRESS in the command')
      for (const [index, node] of named.entries())
        if (!names.includes(node))
          wrong([...path, key === 'nodes' ? index : node], `must be one of the nodes that serve: ${names.join(', ')}`)
    }
  }
}

function validateActiveActive({ activeActive, onNodes }: GenericTarget, wrong: Wrong): void {
  if (activeActive && onNodes.replicatesFrom !== undefined)
    wrong(['onNodes', 'replicatesFrom'], 'needs one primary, so it cannot be combined with `activeActive`')
}

function validateServices({ services, activeActive, onNodes, doors }: GenericTarget, wrong: Wrong): void {
  if (!services) return
  if (activeActive) wrong(['activeActive'], 'cannot be combined with `services`, each of which has one primary')
  if (onNodes.holds !== Object.values(services)[0]?.isPrimary)
    wrong(['onNodes', 'holds'], 'cannot be combined with `services`: each service has its own `isPrimary`')
  for (const [name, { endpoints }] of Object.entries(services))
    for (const [index, endpoint] of endpoints.entries())
      if (!Object.hasOwn(doors, endpoint))
        wrong(['services', name, 'endpoints', index], `must be one of the endpoints: ${Object.keys(doors).join(', ')}`)
}
