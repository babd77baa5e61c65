// Gives the clients of attached containers what they need: the containers' names, and a container of their own.
import { addClientContainer } from '../../../harness/engine/attached/client-container.ts'
import { dockerAt } from '../../../harness/engine/attached/docker.ts'
import { namesAround } from '../../../harness/engine/attached/names.ts'
import { usersContainers } from '../../../harness/engine/attached/nodes.ts'
import { resolveNames } from '../../../harness/host/host-names.ts'
import { needsClientContainer } from '../../../harness/systems/generic/client-command.ts'
import { attachedContainerOf, dataNodesOf, type Target } from '../../../harness/target/target.ts'

export async function withClients<T extends Target>(target: T): Promise<T> {
  const model = attachedContainerOf(dataNodesOf(target.nodes)[0] ?? {})
  if (!model) return target
  const nodes = target.nodes.flatMap(node => attachedContainerOf(node) ?? [])
  const hostNames = namesAround(nodes, await usersContainers(dockerAt(model.socket)))
  resolveNames(hostNames)
  if (!needsClientContainer(target)) return { ...target, hostNames }
  return { ...target, hostNames, clientContainer: await addClientContainer(model, hostNames) }
}
