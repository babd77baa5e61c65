// The optional parts of a generic cluster.
import { booting } from './booting.ts'
import { claims } from './claims/index.ts'
import type { Feature } from './feature.ts'
import { fencing } from './fencing/index.ts'
import { inspections } from './inspections/index.ts'
import { operations } from './operations/index.ts'
import { quorum } from './quorum/index.ts'
import { registers } from './registers/index.ts'
import { replication } from './replication/index.ts'
import { topology } from './topology/index.ts'
import { connections } from './connections/index.ts'
import { appliances } from './appliances/index.ts'
import { vips } from './vips/index.ts'
import { devices } from './operations/devices.ts'

export const features: Feature[] = [
  appliances,
  topology,
  quorum,
  fencing,
  claims,
  booting,
  replication,
  inspections,
  registers,
  operations,
  devices,
  connections,
  vips,
]

/** One object with the entries that each feature gives. */
export function merged<Entries extends object>(entriesOf: (feature: Feature) => Entries | undefined): Entries {
  return Object.assign({}, ...features.map(entriesOf))
}
