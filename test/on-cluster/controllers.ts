// A host that is itself a container may lack the cgroup controllers that CPU and memory limits need.
import { readIfThere } from '../../harness/host/read-file.ts'

/** The reason to skip a test, or undefined if the host has the controller. With cgroup v1 it has all. */
export function lacksController(name: 'cpu' | 'memory'): string | undefined {
  const controllers = readIfThere('/sys/fs/cgroup/cgroup.controllers')?.split(/\s/)
  return !controllers || controllers.includes(name) ? undefined : `this host's cgroups have no ${name} controller`
}
