// Decides whether a pod has room for sidecars. They cannot have resources of their own, and count against the pod's.
import type { Pod } from './objects.ts'

const mebibyte = 2 ** 20
/** The sidecars of a pod use up to 60 MiB of memory, which must not be most of what it has. */
const leastMemoryMiB = 128
/** Both sidecars' tools are a tenth of that. The API does not say how much of its limit a pod has used. */
const leastStorageMiB = 1024

/** Why sidecars would put the pod at risk, if they would. `uploads` is false if their image has the tools. */
export function lackOfRoom({ metadata, spec }: Pod, { uploads }: { uploads: boolean }): string | undefined {
  const limits = (resource: string): number[] =>
    spec.containers.map(({ resources }) => bytesOf(resources?.limits?.[resource]))
  const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0)
  // A pod's memory is limited only if that of every container is, but its storage if that of any container is.
  const memory = bytesOf(spec.resources?.limits?.memory) || (limits('memory').includes(0) ? 0 : sum(limits('memory')))
  const storage = uploads ? sum(limits('ephemeral-storage')) : 0
  const lack = (resource: string, limit: number, leastMiB: number): string | undefined =>
    limit > 0 && limit < leastMiB * mebibyte
      ? `the ${resource} limit of ${metadata.name} is below the ${leastMiB} MiB that leave room for a sidecar`
      : undefined
  return lack('memory', memory, leastMemoryMiB) ?? lack('ephemeral-storage', storage, leastStorageMiB)
}

function bytesOf(quantity = '0'): number {
  const [, number, prefix, binary] = /^(.*?)(?:([mkKMGTPE])(i)?)?$/.exec(quantity) ?? []
  const power = prefix === 'm' ? -1 : ' KMGTPE'.indexOf(prefix?.toUpperCase() ?? ' ')
  return Number(number) * (binary ? 1024 : 1000) ** power
}
