// Finds the volumes that a new project creates for one container only.
export interface Mounting {
  /** Compose 1 prints `SOURCE:TARGET:MODE` */
  volumes?: (string | Mount)[]
  volumes_from?: string[]
}

interface Mount {
  type: string
  source?: string | undefined
  target: string
}

interface VolumeProject {
  name?: string
  services?: Record<string, Mounting>
  volumes?: Record<string, { name?: string; external?: unknown; driver?: string; driver_opts?: unknown } | null>
}

/** Where the service mounts them. A volume with another mount inside it is left out. */
export function newVolumesOf(service: string, { name: project, services = {}, volumes = {} }: VolumeProject): string[] {
  const all = Object.values(services)
  if (all.some(other => other.volumes_from?.length)) return []
  const isNew = ({ type, source }: Mount): boolean => {
    if (type !== 'volume' || !source) return type === 'volume'
    const generated = `${project}_${source}`
    const { name = generated, external, driver = 'local', driver_opts: options } = volumes[source] ?? {}
    const uses = all.flatMap(mountsOf).filter(mount => mount.source === source)
    return name === generated && !external && driver === 'local' && !options && uses.length === 1
  }
  const mounts = mountsOf(services[service])
  return mounts
    .filter(mount => isNew(mount) && !mounts.some(({ target }) => target.startsWith(`${mount.target}/`)))
    .map(({ target }) => target)
}

function mountsOf({ volumes = [] }: Mounting = {}): Mount[] {
  return volumes.map(mount => {
    if (typeof mount !== 'string') return mount
    const [source = '', target] = mount.split(':')
    if (target === undefined) return { type: 'volume', target: source }
    return { type: /^\w/.test(source) ? 'volume' : 'bind', source, target }
  })
}
