// Chooses among `usualDataDirectories`. A disk replaces only a volume that would start empty, so it hides no data.
import type { Target } from '../../../harness/target/target.ts'
import { ExitError } from '../../exit.ts'
import { servicesOf, type Service } from '../compose/project.ts'

/** The result keeps `usualDataDirectories` only if its `dataDirectories` come from there. */
export function withUsualDirectories(given: Target & { usualDataDirectories?: string[] }, known?: Service[]): Target {
  const { usualDataDirectories: usual, ...target } = given
  if (!usual || target.dataDirectories || target.compose === undefined) return target
  const services = known ?? servicesIfReadable(target.compose)
  const volumes = target.nodes.map(({ container = {} }) =>
    services.flatMap(({ name, replicas, newVolumes }) =>
      'service' in container && container.service === name && replicas === 1 ? newVolumes : [],
    ),
  )
  const dataDirectories = [...new Set(usual)].filter(directory => volumes.every(own => own.includes(directory)))
  return dataDirectories.length > 0 ? { ...given, dataDirectories } : target
}

/** A target that lists its nodes can attach to a running project without Compose. */
function servicesIfReadable(file: string): Service[] {
  try {
    return servicesOf(file)
  } catch (error) {
    if (error instanceof ExitError) return []
    throw error
  }
}
