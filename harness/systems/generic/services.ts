// Resolves the services of a target file: a systemd unit, or processes by name. A path means only that program and not
// its children, such as a supervisor without the database that it started.
import { basename } from 'node:path'
import type { NodeLike } from '../../cluster.ts'
import type { Service } from '../../faults/process/processes.ts'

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
