// How a node's upstream appears on the timeline and the dashboard.
import type { SampleEvent } from '../../../history/history.ts'
import { message } from '../../../message.ts'
import type { Lane } from '../../../presentation.ts'
import type { Upstream } from './direction.ts'

export function presentUpstream({ node = '', value, error }: SampleEvent): Lane {
  const lane = { about: 'replication', name: node, by: 'replicates from' } as const
  if (error !== undefined) return { ...lane, style: 'down', text: message('state.no-answer', 'no answer'), more: error }
  const upstream = value as Upstream
  if (upstream.kind === 'none') return { ...lane, style: 'standby', text: message('state.no-upstream', 'nobody') }
  const { kind, name } = upstream
  if (kind === 'unknown') return { ...lane, style: 'warning', text: name, more: 'not in the target file' }
  return { ...lane, style: 'good', text: `${name} → ${node}`, upstream: name }
}
