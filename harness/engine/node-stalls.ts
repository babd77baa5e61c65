// Measures how long the containers of the nodes and of their client stand still for lack of a CPU.
import { existsSync } from 'node:fs'
import { clientsKey } from '../history/vocabulary.ts'
import { sidecarName } from './attached/sidecar.ts'
import { dockerClient } from './client.ts'
import { readIfThere } from '../host/read-file.ts'
import type { Target } from '../target/target.ts'

/** Each container's stall since the previous call, in ms. One that is off or cannot be measured has no entry. */
export type NodeStalls = () => Record<string, number>

type Containers = { socket?: string; containers?: Record<string, string> }

/** Finds the containers in the background. A container keeps the path of its cgroup when it restarts. */
export function watchNodeStalls({ power, clientContainer }: Pick<Target, 'power' | 'clientContainer'>): NodeStalls {
  const files = new Map<string, string>()
  const watch = (name: string, socket: string, container: string): void =>
    void pressureFileOf(socket, container).then(
      file => file && files.set(name, file),
      () => undefined,
    )
  const { socket = '', containers = {} } = (power?.driver === 'engine' ? power : {}) as Containers
  for (const [node, container] of Object.entries(containers)) watch(node, socket, container)
  // Client commands run in the sidecar's cgroup.
  if (clientContainer) watch(clientsKey, clientContainer.socket, sidecarName(clientContainer))
  return stallsIn(files)
}

/** Reads `cpu.pressure` files, whose `full` total is the time in µs in which no runnable process of a group ran. */
export function stallsIn(files: ReadonlyMap<string, string>, read = readIfThere): NodeStalls {
  const totals = new Map<string, number>()
  return () => {
    const stalls: Record<string, number> = {}
    for (const [node, file] of files) {
      const total = Number(/^full .*total=(\d+)/m.exec(read(file) ?? '')?.[1])
      const stallUs = total - (totals.get(node) ?? NaN)
      if (stallUs >= 0) stalls[node] = Math.round(stallUs / 1000)
      totals.set(node, total)
    }
    return stalls
  }
}

async function pressureFileOf(socketPath: string, container: string): Promise<string | undefined> {
  const { Id, State } = await dockerClient({ socketPath }).getContainer(container).inspect()
  // systemd moves a container's first process into a group below that of the container.
  const group = new RegExp(`^0::(.*?${Id}[^/\\n]*)`, 'm').exec(readIfThere(`/proc/${State.Pid}/cgroup`) ?? '')?.[1]
  return group && ['', '/unified'].map(mount => `/sys/fs/cgroup${mount}${group}/cpu.pressure`).find(existsSync)
}
