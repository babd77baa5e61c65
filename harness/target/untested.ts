// The parts of a deployment that Haywire has found, but neither faults nor probes.

export interface UntestedPart {
  /** such as `service/NAME`, by which `notApplicable` can refer to it */
  id: string
  why: string
  /** there is nothing to test, so `--strict` accepts it */
  notApplicable?: true | undefined
  /** set if it decides on failovers, so that a partitioned node must lose it; empty until Haywire has attached */
  voterAddresses?: string[] | undefined
}

interface Deployment {
  untested?: UntestedPart[] | undefined
  notApplicable?: Record<string, string> | undefined
}

/** The id by which `notApplicable` says that a power loss need not drop unsynced writes. */
export const durability = 'durability'

/** For a service of Compose or Kubernetes. */
export function serviceId(name: string): string {
  return `service/${name}`
}

export function isServiceId(id: string): boolean {
  return id.startsWith(serviceId(''))
}

/** With the user's own reason for those in `notApplicable`. */
export function untestedIn({ untested = [], notApplicable = {} }: Deployment = {}): UntestedPart[] {
  return untested.map(part => {
    const why = notApplicable[part.id]
    return why === undefined ? part : { ...part, why, notApplicable: true }
  })
}

export function voterAddressesIn(parts: UntestedPart[]): string[] {
  return parts.flatMap(({ voterAddresses = [] }) => voterAddresses)
}

/** One line for each reason. */
export function untestedLines(parts: UntestedPart[]): string[] {
  return [...Map.groupBy(parts, ({ why }) => why)].map(
    ([why, alike]) => `not checked: ${alike.map(({ id }) => id).join(', ')} (${why})`,
  )
}

/** Follows a sentence which says that no node took over. Empty if no service was left out. */
export function sayPossibleVoters(deployment?: Deployment): string {
  const ids = untestedIn(deployment).flatMap(({ id, notApplicable, voterAddresses }) =>
    notApplicable || voterAddresses?.length ? [] : id,
  )
  if (ids.length === 0) return ''
  return `. Partitions leave out ${ids.join(', ')}; if one decides on failovers, list it with \`role: witness\``
}
