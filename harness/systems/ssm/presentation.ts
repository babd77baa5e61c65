// How SSM On-Prem's samples appear in reports and on the dashboard.
import type { SampleEvent } from '../../history/history.ts'
import { message } from '../../message.ts'
import { presentEndpoint, type Lane, type Presentation } from '../../presentation.ts'
import { called } from './endpoints.ts'
import type { HaStatus } from './parse/ha-status.ts'
import { accounts, registrations } from './workload/writes.ts'
import { isUnread, marks } from './facts/values.ts'

export const presentation: Presentation = {
  product: 'SSM On-Prem',
  present: sample => presentEndpoint(sample, called) ?? presenters[sample.probe]?.(sample),
  legend: {
    active: 'primary',
    marked: 'holds the VIP',
    good: 'answers, or Normal',
    warning: 'HA status is not Normal',
  },
  allWrites: [accounts, registrations],
  addresses: ({ vip }) => (vip === undefined ? [] : [{ name: 'VIP', address: vip }]),
}

const presenters: Record<string, (sample: SampleEvent) => Lane> = { flight, sql, console, gui }

/** The node's flight record. It is fetched after the last heal, so the dashboard rarely shows it. */
function flight({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: '' } as const
  if (error !== undefined) return { ...lane, style: 'bad', text: error }
  const { role, vip, web, writable, quorate } = value as {
    role: 'primary' | 'standby' | 'down'
    vip: boolean
    web: boolean
    writable: boolean
    quorate: boolean | null
  }
  const more = [vip && 'holds the VIP', web && 'web', writable && 'takes writes', quorate === false && 'no quorum']
  return {
    ...lane,
    style: role === 'primary' ? 'active' : role,
    text: role,
    more: more.filter(word => word !== false).join(', '),
    marked: vip,
  }
}

function sql({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: 'by SQL' } as const
  if (error !== undefined)
    return { ...lane, style: 'down', text: message('state.no-database', 'database not ready'), more: error }
  const { inRecovery, senders, receiver, timeline } = value as {
    inRecovery: boolean
    senders?: { clientAddr: string; state: string }[]
    receiver?: { status: string; senderHost?: string } | null
    timeline?: number
  }
  const sent = senders?.map(({ clientAddr, state }) => `${state} to ${clientAddr}`).join(', ') || 'no standby'
  const received = receiver ? `receiver ${receiver.status}` : 'no receiver'
  return {
    ...lane,
    style: inRecovery ? 'standby' : 'active',
    text: inRecovery ? 'standby' : 'primary',
    more: `timeline ${timeline ?? '?'}, ${inRecovery ? received : sent}`,
    ...(receiver?.status === 'streaming' && { upstream: receiver.senderHost }),
  }
}

function console({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'node', name: node, by: 'by console', fallback: true } as const
  if (error !== undefined)
    return { ...lane, style: 'down', text: message('state.no-console', 'no console'), more: error }
  const { replication } = value as HaStatus
  const { role, peer } = replication ?? {}
  if (isUnread(replication) || isUnread(role)) return { ...lane, style: 'warning', text: marks.unreadable }
  if (role === 'master') return { ...lane, style: 'active', text: 'primary' }
  if (role === 'slave')
    return { ...lane, style: 'standby', text: 'standby', upstream: isUnread(peer?.address) ? undefined : peer?.address }
  if (role === 'down') return { ...lane, style: 'down', text: message('state.no-database', 'database not ready') }
  return { ...lane, style: 'warning', text: 'HA is not enabled' }
}

function gui({ value, error }: SampleEvent): Lane {
  const lane = { about: 'cluster', name: message('state.page', 'HA status in the GUI'), by: '' } as const
  if (error !== undefined)
    return { ...lane, style: 'bad', text: message('state.no-page', 'GUI not readable'), more: error }
  const { cluster, heartbeat } = value as { cluster: string; heartbeat?: string }
  return { ...lane, style: cluster === 'Normal' ? 'good' : 'warning', text: cluster, more: heartbeat }
}
