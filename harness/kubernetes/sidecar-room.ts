// Decides whether a pod has room for sidecars. They cannot have resources of their own, and count against the pod's.
import type { Pod } from './objects.ts'

const mebibyte = 2 ** 20
/** The sidecars of a pod use up to 60 MiB of memory, which must not be most of what it has. */
const leastMemoryMiB = 128
/** Both sidecars' tools are a tenth of that. The API does not say how much of its limit a pod has used. */
const leastStorageMiB = 1024

/** Why sidecars would put the pod at risk, if they would. `uploads` is false if their image has the tools. */
export function lackOfRoom({ metadata, spec }: Pod, { uploads }: { uploads: boolean }): string | undefined {
  const storage = uploads ? sumOfLimits(spec, 'ephemeral-storage') : 0
  const lack = (resource: string, limit: number, leastMiB: number): string | undefined =>
    limit > 0 && limit < leastMiB * mebibyte
      ? `the ${resource} limit of ${metadata.name} is below the ${leastMiB} MiB that leave room for a sidecar`
      : undefined
  return lack('memory', memoryLimitOf(spec), leastMemoryMiB) ?? lack('ephemeral-storage', storage, leastStorageMiB)
}

/** A warning if the sidecars may take CPU time that the member needs. Unpacking their tools keeps one core busy. */
export function cpuWarning({ metadata, spec }: Pod, { uploads }: { uploads: boolean }): string | undefined {
  const cores = Number(podLimitOf(spec, 'cpu').toFixed(3))
  if (cores === 0 || cores >= 1) return undefined
  return (
    `${metadata.name} shares its CPU limit of ${cores} cores with Haywire's sidecars, which can slow its recovery. ` +
    `Raise the limit${uploads ? ', or name an image with the tools in `kubernetes.image`' : ''}`
  )
}

/** In bytes, or 0 for none. */
export function memoryLimitOf(spec: Pod['spec']): number {
  return podLimitOf(spec, 'memory')
}

/** Unlike its storage, a pod's memory or CPU is limited only if that of every container is. */
function podLimitOf(spec: Pod['spec'], resource: 'memory' | 'cpu'): number {
  const isLimited = spec.containers.every(({ resources }) => resources?.limits?.[resource])
  return amountOf(spec.resources?.limits?.[resource]) || (isLimited ? sumOfLimits(spec, resource) : 0)
}

function sumOfLimits({ containers }: Pod['spec'], resource: string): number {
  return containers.reduce((sum, { resources }) => sum + amountOf(resources?.limits?.[resource]), 0)
}

function amountOf(quantity = '0'): number {
  const [, number, prefix, binary] = /^(.*?)(?:([mkKMGTPE])(i)?)?$/.exec(quantity) ?? []
  const power = prefix === 'm' ? -1 : ' KMGTPE'.indexOf(prefix?.toUpperCase() ?? ' ')
  return Number(number) * (binary ? 1024 : 1000) ** power
}
