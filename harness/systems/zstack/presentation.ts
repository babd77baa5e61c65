// How the samples of a ZStack cluster appear in reports and on the dashboard.
import type { SampleEvent } from '../../history/history.ts'
import { listed, message } from '../../message.ts'
import { presentEndpoint, type Lane, type Presentation } from '../../presentation.ts'
import { called } from './endpoints.ts'
import type { ConsoleSample } from './probes/console.ts'
import { zones } from './workload/writes.ts'
import type { PlatformWord } from './access/platform.ts'

export const presentation: Presentation = {
  product: 'ZStack',
  present: sample => presentEndpoint(sample, called) ?? presenters[sample.probe]?.(sample),
  legend: { active: 'runs the management VM', standby: 'no management VM', warning: 'two copies' },
  allWrites: [zones],
  addresses: () => [],
}

const presenters: Record<string, (sample: SampleEvent) => Lane> = { flight, console, platform }

/** The node's flight record. It is fetched after the last fault is healed, so the dashboard rarely shows it. */
function flight({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: '' } as const
  if (error !== undefined) return { ...lane, style: 'bad', text: error }
  const { copies } = value as { copies: number }
  if (copies === 0) return { ...lane, style: 'standby', text: message('state.no-vm', 'no VM') }
  return {
    ...lane,
    style: copies > 1 ? 'warning' : 'active',
    text: copies > 1 ? message('state.several-vms', '{number} VMs', { number: copies }) : message('state.vm', 'VM'),
    marked: true,
  }
}

/** Where the management VM runs, according to one node's console. */
function console({ node = '', value, error }: SampleEvent): Lane {
  const lane = {
    about: 'cluster',
    name: message('state.management-vm', 'management VM'),
    by: `by zsha on ${node}`,
  } as const
  if (error !== undefined) return { ...lane, style: 'down', text: message('state.no-answer', 'no answer'), more: error }
  const { runsOn, services, alive, without } = value as ConsoleSample
  return {
    ...lane,
    style: runsOn.length === 1 ? 'good' : 'bad',
    text:
      runsOn.length === 0
        ? message('state.nowhere', 'nowhere')
        : message('state.on-node', 'on {node}', { node: listed(runsOn) }),
    ...(runsOn.length === 1 ? { holder: runsOn[0] } : {}),
    more: `HA services ${without?.services ?? `on ${services.join(', ') || 'no node'}`}${alive ? `; alive: ${alive.join(', ')}` : ''}`,
  }
}

/** Where the business VMs run. A stopped VM is not a warning, because its HA level may be None. */
function platform({ value, error }: SampleEvent): Lane {
  const lane = { about: 'cluster', name: message('step.business-vms', 'business VMs'), by: 'by the platform' } as const
  if (error !== undefined) return { ...lane, style: 'down', text: message('state.no-answer', 'no answer'), more: error }
  const { vms, haEnabled } = value as PlatformWord
  const places = vms.map(
    ({ name, state, node }) => `${name} ${state === 'Running' ? `on ${node}` : state.toLowerCase()}`,
  )
  return {
    ...lane,
    style: vms.some(({ state }) => state === 'Unknown') ? 'warning' : 'good',
    text: places.join(', ') || message('state.none', 'none'),
    more: `HA switch ${haEnabled ? 'on' : 'off'}`,
  }
}
