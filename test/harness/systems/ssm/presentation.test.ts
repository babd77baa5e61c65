// How samples of SSM's probes appear in reports and on the dashboard.
import { expect, test } from 'vitest'
import type { SampleEvent } from '../../../../harness/history/history.ts'
import { presentation } from '../../../../harness/systems/ssm/presentation.ts'

const told = (sample: Partial<SampleEvent>): unknown =>
  presentation.present({ t: 0, type: 'sample', probe: '', ...sample } as SampleEvent)

test('the VIP: every connection, and who answered by HTTPS', () => {
  const tcp = { about: 'door', name: 'VIP', by: 'by TCP from the client', every: true }
  expect(told({ probe: 'vip-tcp', from: 'client', value: { connected: true } })).toEqual({
    ...tcp,
    style: 'good',
    text: 'answers',
  })
  expect(told({ probe: 'vip-tcp', from: 'client', error: 'timeout' })).toEqual({
    ...tcp,
    style: 'bad',
    text: 'no answer',
    more: 'timeout',
  })
  const https = { about: 'door', name: 'VIP', by: 'by HTTPS' }
  const answered = (status: number, server: string | null): unknown =>
    told({ probe: 'vip-https', from: 'harness', value: { status, server } })
  expect(answered(200, 'a')).toEqual({ ...https, style: 'good', text: 'answers from a', holder: 'a' })
  expect(answered(503, 'a')).toEqual({ ...https, style: 'bad', text: 'answers 503 from a' })
  expect(answered(200, null)).toEqual({ ...https, style: 'good', text: 'answers' })
})

test('a server: by its own record, and by its database', () => {
  const value = { role: 'primary', vip: true, web: true, writable: true, quorate: false }
  expect(told({ probe: 'flight', node: 'a', value })).toEqual({
    about: 'node',
    name: 'a',
    by: '',
    style: 'active',
    text: 'primary',
    more: 'holds the VIP, web, takes writes, no quorum',
    marked: true,
  })
  const sql = { about: 'node', name: 'a', by: 'by SQL' }
  const senders = [{ clientAddr: '10.0.0.4', state: 'streaming' }]
  expect([
    told({ probe: 'sql', node: 'a', value: { inRecovery: false, timeline: 3, senders, receiver: null } }),
    told({ probe: 'sql', node: 'a', value: { inRecovery: true, senders: [], receiver: { status: 'streaming' } } }),
    told({ probe: 'sql', node: 'a', error: 'refused' }),
  ]).toEqual([
    { ...sql, style: 'active', text: 'primary', more: 'timeline 3, streaming to 10.0.0.4' },
    { ...sql, style: 'standby', text: 'standby', more: 'timeline ?, receiver streaming' },
    { ...sql, style: 'down', text: 'database not ready', more: 'refused' },
  ])
})

test('the page, and what is not shown', () => {
  const page = { about: 'cluster', name: 'HA status in the GUI', by: '' }
  expect([
    told({ probe: 'gui', value: { cluster: 'Normal', heartbeat: 'Connected' } }),
    told({ probe: 'gui', value: { cluster: 'Degraded', heartbeat: 'Disconnected' } }),
    told({ probe: 'gui', error: 'unreachable' }),
    told({ probe: 'host', value: { lateMs: 1 } }),
    told({ probe: 'own-tcp', node: 'a', value: { connected: true } }),
  ]).toEqual([
    { ...page, style: 'good', text: 'Normal', more: 'Connected' },
    { ...page, style: 'warning', text: 'Degraded', more: 'Disconnected' },
    { ...page, style: 'bad', text: 'GUI not readable', more: 'unreachable' },
    undefined,
    undefined,
  ])
})
