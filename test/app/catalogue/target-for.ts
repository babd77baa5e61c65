// A target on which a scenario can be planned without being skipped.
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { variantFor } from '../../../app/targets/variant.ts'
import { twinOf } from '../../../app/targets/twins.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import type { ZstackTarget } from '../../../harness/systems/zstack/target.ts'
import type { Target } from '../../../harness/target/target.ts'
import { clusterOf, pair } from '../../harness/systems/generic/pair.ts'

const faults = { switchover: { do: ':' }, own: { do: ':', prove: ':', undo: ':' } }

/** A generic cluster that has everything that the shipped scenarios need. */
export const complete = {
  ...clusterOf('a', 'a', 'b'),
  onNodes: { ...pair.onNodes, wipe: ':', isEmpty: ':' },
  faults,
  power: { driver: 'engine', socket: '', containers: {} },
  dataDirectories: ['/data'],
} as GenericTarget

/** The keys that turn a target in containers into one on machines. */
export const onMachines = {
  twin: false,
  power: { driver: 'commands', status: '', on: '', off: '' },
  databaseDisk: { path: '/data', user: 'root', largestGiB: 1 },
}

/** The keys for a scenario that needs pods. */
export function podKeysFor({ needs }: Pick<CatalogueEntry, 'needs'>): Partial<Target> {
  const kubernetes = { context: 'test', namespace: 'db', selector: 'app=db', workers: ['worker-1'] }
  return needs.some(need => /^(?:pod|worker)-/.test(need)) ? { kubernetes } : {}
}

export function targetFor(scenario: CatalogueEntry): Target {
  return {
    ...inContainers(scenario),
    ...(scenario.needs.includes('own-kernel') && onMachines),
    ...podKeysFor(scenario),
  }
}

/** The variant of the twin that has what the scenario needs. A generic cluster has no twin. */
function inContainers(scenario: CatalogueEntry): Target {
  if (scenario.system === pair.system) return complete
  const twin = twinOf(scenario.system)
  const target = twin.described(variantFor(twin, [scenario]))
  if (!scenario.needs.includes('address-per-node')) return target
  // Every twin has a single subnet.
  return { ...target, managementVm: { ...(target as ZstackTarget).managementVm, addressPerNode: true } } as ZstackTarget
}
