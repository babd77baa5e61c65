// Tells what a container of a compose project offers, without running anything in it.
import { composeLabels, containersOf, serviceOf } from './compose.ts'
import { dockerAt } from './docker.ts'

export interface Overview {
  socket: string
  project: string
  pid: number
  /** its own TCP ports that the host publishes */
  published: number[]
  hasHealthCheck: boolean
}

export async function overviewOf(socket: string, id: string): Promise<Overview> {
  const { Config, HostConfig, State } = await dockerAt(socket).getContainer(id).inspect()
  return {
    socket,
    project: Config.Labels[composeLabels.project] ?? '',
    pid: State.Pid,
    published: Object.keys(HostConfig.PortBindings ?? {})
      .filter(port => port.endsWith('/tcp'))
      .map(port => Number.parseInt(port)),
    hasHealthCheck: Config.Healthcheck?.Test?.[0]?.startsWith('CMD') ?? false,
  }
}

/** A running container of another service in the same project, if there is one. */
export async function overviewBeside({ socket, project }: Overview, service: string): Promise<Overview | undefined> {
  const all = await containersOf(dockerAt(socket), project)
  const running = all.find(each => serviceOf(each) === service && each.State === 'running')
  return running && overviewOf(socket, running.Id)
}
