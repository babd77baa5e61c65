// The services that a target file names: a unit of systemd, or processes by their name. A path is that program alone,
// while what it has started goes on, as a database without the one that watches over it.
import { basename } from 'node:path'
import type { NodeLike } from '../../cluster.ts'
import type { Service } from '../../faults/processes.ts'

export function serviceCalled(service: string): Pick<Service, 'names' | 'argument'> {
  return service.startsWith('/') ? { names: [basename(service)], argument: service } : { names: [service] }
}

/** The same fault for a service, or for one program of it. */
export function onService<Result>(
  service: string,
  node: NodeLike,
  {
    whole: healthy,
    alone,
  }: {
    whole: (node: NodeLike, ...names: string[]) => Result
    alone: (node: NodeLike, argument: string, ...names: string[]) => Result
  },
): Result {
  const { names, argument } = serviceCalled(service)
  return argument === undefined ? healthy(node, ...names) : alone(node, argument, ...names)
}
