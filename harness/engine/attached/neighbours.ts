// Finds the user's containers that belong to the same deployment as the nodes.
import type Docker from 'dockerode'
import { composeLabels, serviceOf } from './compose.ts'
import { attachmentLabel } from './docker.ts'

export type Container = Pick<Docker.ContainerInfo, 'Id' | 'Names' | 'Labels' | 'Ports' | 'NetworkSettings'>

export interface Neighbour {
  /** of its service, or else its own */
  name: string
  addresses: string[]
  ports: { own: number; published: number }[]
}

/** `nodes` are the ids of their containers. */
export function neighboursOf(nodes: string[], running: Container[]): Neighbour[] {
  const members = running.filter(({ Id }) => nodes.includes(Id))
  return running
    .filter(one => !members.includes(one) && members.some(member => belongsTo(one, member)))
    .map(one => ({
      name: serviceOf({ Labels: { ...one.Labels } }) || (one.Names[0]?.slice(1) ?? one.Id),
      addresses: Object.values(one.NetworkSettings.Networks).flatMap(({ IPAddress, GlobalIPv6Address }) =>
        [IPAddress, GlobalIPv6Address].filter(Boolean),
      ),
      ports: (one.Ports ?? []).map(({ PrivatePort, PublicPort }) => ({ own: PrivatePort, published: PublicPort })),
    }))
}

/** By its compose project, or else by a network other than the engine's default one. */
function belongsTo({ Labels, NetworkSettings }: Container, node: Container): boolean {
  // An engine may give null for no labels.
  const labels = { ...Labels }
  if (attachmentLabel in labels || labels[composeLabels.oneOff] === 'True') return false
  const project = node.Labels?.[composeLabels.project]
  if (project) return labels[composeLabels.project] === project
  return Object.keys(NetworkSettings.Networks).some(name => name !== 'bridge' && name in node.NetworkSettings.Networks)
}
