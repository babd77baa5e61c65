// Histories of two hosts and two business VMs. primary-node is without power from 10 to 60 s.
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { fault, heal, sample, sampleSeries, viewOf } from '../../checks/literal.ts'

type Place = 'primary-node' | 'secondary-node' | undefined
export interface World {
  web?: Place
  also?: Place
  batch?: Place
  haEnabled?: boolean
  hosts?: string
  moved?: boolean
  /** Where the platform reports `web`, if that is not where it runs. */
  said?: Place
  /** The platform has lost the VM's host and does not know whether the VM runs. */
  unknown?: boolean
}

/** The state from each given second on. `web` is a NeverStop VM, and `batch` has HA level None. */
export function told(changes: [from: number, World][], ...more: HistoryEvent[]) {
  const at = (seconds: number): World =>
    Object.assign({}, ...changes.filter(([from]) => from <= seconds).map(([, set]) => set)) as World
  const vm = (name: string, level: string, node: Place) => ({
    uuid: name,
    name,
    level,
    state: node ? 'Running' : 'Stopped',
    node: node ?? null,
  })
  const record = (node: string) => (seconds: number) => {
    const { web, also, batch, moved } = at(seconds)
    const vms = {
      ...([web, also].includes(node as Place) ? { web: moved ? 'moved here' : 'started here' } : {}),
      ...(batch === node ? { batch: 'started here' } : {}),
    }
    return sample(seconds, 'flight', { copies: 0, vms }, { node })
  }
  const events = [
    ...sampleSeries(0, 100, 500, record('primary-node')),
    ...sampleSeries(0, 100, 500, record('secondary-node')),
    ...sampleSeries(0, 100, 2000, seconds => {
      const { web, batch, said = web, unknown, haEnabled = true, hosts = 'Enabled' } = at(seconds)
      const vms = [
        { ...vm('web', 'NeverStop', said), ...(unknown ? { state: 'Unknown' } : {}) },
        vm('batch', 'None', batch),
      ]
      return sample(seconds, 'platform', { haEnabled, vms, hosts: [{ node: 'a', state: hosts, status: 'Connected' }] })
    }),
    ...fault(10, 'off', 'power-off'),
    ...heal(60, 'off', 'power-off'),
    ...more,
  ]
  return viewOf({ vmRestartMs: 20_000, viewsAgreeMs: 15_000 }, events)
}

export const steady: [number, World] = [0, { web: 'primary-node', batch: 'primary-node' }]
export const lost: [number, World] = [10, { web: undefined, batch: undefined }]
