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

/** In bytes, or 0 for none. Unlike its storage, a pod's memory is limited only if that of every container is. */
export function memoryLimitOf(spec: Pod['spec']): number {
  const isLimited = spec.containers.every(({ resources }) => resources?.limits?.memory)
  return bytesOf(spec.resources?.limits?.memory) || (isLimited ? sumOfLimits(spec, 'memory') : 0)
}

function sumOfLimits({ containers }: Pod['spec'], resource: string): number {
  return containers.reduce((sum, { resources }) => sum + bytesOf(resources?.limits?.[resource]), 0)
}

function bytesOf(quantity = '0'): number {
  const [, number, prefix, binary] = /^(.*?)(?:([mkKMGTPE])(i)?)?$/.exec(quantity) ?? []
  const power = prefix === 'm' ? -1 : ' KMGTPE'.indexOf(prefix?.toUpperCase() ?? ' ')
  return Number(number) * (binary ? 1024 : 1000) ** power
}
