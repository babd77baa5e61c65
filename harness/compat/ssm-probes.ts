// SSM's probes as the first release exported them.
import { Agent, request } from 'node:https'
import { createSecureContext } from 'node:tls'
import type { Access } from '../access.ts'
import type { Sampling } from '../probes/sampling.ts'
import { rounded, type Emit } from '../probes/samples.ts'
import type { Tick } from '../probes/schedule.ts'
import { watchConsole } from '../systems/ssm/probes/console.ts'
import { watchDatabase } from '../systems/ssm/probes/sql.ts'
import { now, type RunClock } from '../time/clock.ts'
import { wireWord } from '../endpoints/wire-error.ts'

export const crowdPeriodMs = 100
export const ownTcpPeriodMs = 250
export const vipHttpsPeriodMs = 200
export const vipTcpPeriodMs = 10

const limitMs = 1000

export function watchConsoles(access: Access, sampling: Sampling): void {
  for (const { name } of access.target.nodes) watchConsole(access, name, sampling)
}

export function watchDatabases(access: Access, sampling: Sampling): void {
  for (const { name } of access.target.nodes) watchDatabase(access, name, sampling)
}

export function vipHttps({
  host,
  port,
  ca,
  clock,
  emit,
}: {
  host: string
  port: number
  ca: string | undefined
  clock: RunClock
  emit: Emit
}): (tick: Tick, settled?: () => void) => void {
  // Every sample uses a new connection and a new TLS session.
  const agent = new Agent({ keepAlive: false, maxCachedSessions: 0, secureContext: createSecureContext({ ca }) })
  return ({ t, slipMs }, settled) => {
    const call = request({ host, port, path: '/health', agent })
    const limit = setTimeout(() => end({ error: 'timeout' }), limitMs)
    const end = (seen: { value: { status: number; server: string | null } } | { error: string }): void => {
      const tookMs = rounded(now(clock) - t)
      clearTimeout(limit)
      call.removeAllListeners()
      call.on('error', () => undefined)
      call.destroy()
      emit({ t, probe: 'vip-https', from: 'harness', tookMs, slipMs: rounded(slipMs), ...seen })
      settled?.()
    }
    call.once('response', response => {
      const server = response.headers['x-ssm-server']
      end({ value: { status: response.statusCode ?? 0, server: typeof server === 'string' ? server : null } })
    })
    call.once('error', error => end({ error: wireWord(error) }))
    call.end()
  }
}
