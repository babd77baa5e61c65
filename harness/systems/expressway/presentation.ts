// How an Expressway cluster is shown in reports and on the dashboard.
import type { SampleEvent } from '../../history/history.ts'
import { message } from '../../message.ts'
import { settings } from './workload/writes.ts'
import { presentEndpoint, type Lane, type Presentation } from '../../presentation.ts'
import type { CallSample } from './workload/sip-endpoints.ts'
import type { LongCallSample } from './workload/long-call.ts'
import type { ConsoleSample } from './probes/console.ts'
import { clusterAlarms } from './peers.ts'
import type { RegistrationSample } from './probes/endpoints.ts'
import type { PageSample } from './probes/page.ts'

export const presentation: Presentation = {
  product: 'Expressway',
  present: sample => presentEndpoint(sample, { web: 'web of' }) ?? presenters[sample.probe]?.(sample),
  legend: {
    good: 'answers, or is connected to all peers',
    warning: 'has an alarm, or has lost a peer',
    marked: 'is the configuration primary',
  },
  allWrites: [settings],
  addresses: ({ nodes }) => nodes.map(({ name, addresses }) => ({ name, address: addresses.public ?? '' })),
}

const presenters: Record<string, (sample: SampleEvent) => Lane> = {
  flight,
  console,
  page,
  registration,
  call,
  'long-call': longCall,
}

/** The node's flight recorder. It is fetched after the last heal, so the live dashboard rarely shows it. */
function flight({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: '' } as const
  if (error !== undefined) return { ...lane, style: 'bad', text: error }
  const { holds, web, peers } = value as { holds?: boolean | null; web: boolean; peers: string[] }
  return {
    ...lane,
    style: web ? 'good' : 'down',
    text: web ? 'serves' : 'down',
    more: `connected to ${peers.join(', ') || 'no peer'}`,
    ...(holds ? { marked: true } : {}),
  }
}

function console({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: 'by console' } as const
  if (error !== undefined)
    return { ...lane, style: 'down', text: message('state.no-console', 'no console'), more: error }
  const { alarms, peers } = value as ConsoleSample
  return { ...lane, ...said(alarms, peers) }
}

function page({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: 'by page' } as const
  if (error !== undefined)
    return { ...lane, style: 'down', text: message('state.no-page', 'GUI not readable'), more: error }
  const { alarms, peers } = value as PageSample
  return { ...lane, ...said(alarms, peers) }
}

/** The SIP endpoint that prefers this peer. */
function registration({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: 'by its SIP endpoint' } as const
  return error === undefined
    ? {
        ...lane,
        style: 'good',
        text: message('state.registered', 'registered with {node}', { node: (value as RegistrationSample).at }),
      }
    : { ...lane, style: 'bad', text: message('state.not-registered', 'not registered'), more: error }
}

function call({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: 'by a call' } as const
  if (error !== undefined) return { ...lane, style: 'bad', text: message('state.no-call', 'no call'), more: error }
  const { status, through, to } = value as CallSample
  return {
    ...lane,
    style: status === 200 ? 'good' : 'bad',
    text:
      status === 200
        ? message('state.takes-calls', 'accepts calls')
        : message('state.answered', 'call rejected with {status}', { status }),
    more: `through ${through} to ${to}`,
  }
}

function longCall({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: 'by a long call' } as const
  if (error !== undefined) return { ...lane, style: 'down', text: message('state.no-call', 'no call'), more: error }
  const { state, by } = value as LongCallSample
  return state === 'over'
    ? { ...lane, style: 'bad', text: message('state.call-over', 'call dropped'), more: by ?? '' }
    : { ...lane, style: 'good', text: message('state.call-goes', 'call in progress') }
}

function said(alarms: string[], peers: Record<string, boolean>): Pick<Lane, 'style' | 'text' | 'more'> {
  const lost = Object.entries(peers).flatMap(([name, inTouch]) => (inTouch ? [] : [name]))
  const troubled = clusterAlarms(alarms).length > 0
  return {
    style: lost.length > 0 || troubled ? 'warning' : 'good',
    text:
      lost.length > 0
        ? message('state.without', 'lost {peer}', { peer: lost.join(', ') })
        : troubled
          ? message('state.with-alarm', 'has an alarm')
          : message('state.with-all-peers', 'all peers connected'),
    more: alarms.length > 0 ? `alarms ${alarms.join(', ')}` : 'no alarm',
  }
}
