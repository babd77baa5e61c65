// A container's stop gets enough time, unless that is in vain, and a kill is reported. The engine is a mock.
import type Docker from 'dockerode'
import { expect, onTestFinished, test, vi } from 'vitest'
import { ignoresSignal, stopGracefully } from '../../../harness/engine/stop-gracefully.ts'

test.for<[string, number | undefined, number, object]>([
  ['a quick stop', undefined, 2, { waitedMs: 2000 }],
  ['a slow stop', undefined, 15, { waitedMs: 15_000, extraMs: 5000 }],
  ['a hang', undefined, 121, { waitedMs: 120_000, extraMs: 110_000, killed: 'timeout' }],
  ['a slow stop within its own timeout', 30, 29, { waitedMs: 29_000 }],
  ['one just beyond it', 30, 31, { waitedMs: 30_000, killed: 'timeout' }],
])('%s', async ([, StopTimeout, needsS, expected]) => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  let State = { Running: true, Pid: 0, ExitCode: 0 }
  const container = {
    inspect: async () => ({ Id: 'id', State, Config: { StopTimeout } }),
    async stop({ t }: { t: number }) {
      vi.advanceTimersByTime(1000 * Math.min(t, needsS))
      State = { Running: false, Pid: 0, ExitCode: needsS > t ? 137 : 143 }
    },
  } as unknown as Docker.Container
  expect(await stopGracefully(container)).toEqual({ of: 'container', ...expected })
  expect(await stopGracefully(container)).toBeUndefined()
})

test.for<[name: string, caught: string, blocked: string, wchan: string, signal: string, isIgnored: boolean]>([
  ['sh', '10002', '0', 'do_wait', 'SIGTERM', true],
  ['sh', '10002', '0', '0', '15', true],
  ['sh', '10002', '0', 'do_wait', 'int', false],
  ['sh', '14002', '0', 'do_wait', 'SIGTERM', false],
  ['sh', '10002', '0', 'do_wait', 'SIGKILL', false],
  ['python3', '2', '0', 'do_select', 'TERM', true],
  ['catatonit', '0', '4000', 'signalfd_read', 'SIGTERM', false],
  ['docker-init', '0', '0', 'do_sigtimedwait.isra.0', 'SIGTERM', false],
  ['docker-init', '0', '0', '0', 'SIGTERM', false],
  ['systemd', '0', '0', 'ep_poll', 'SIGRTMIN+3', false],
])('%s catches %s and blocks %s in %s: %s', ([name, caught, blocked, wchan, signal, isIgnored]) => {
  const status = `Name:\t${name}\nSigBlk:\t${blocked}\nSigCgt:\t${caught}\n`
  expect(ignoresSignal({ status, wchan }, signal)).toBe(isIgnored)
})

test('an interrupt takes the extra time back', async () => {
  const timeouts: number[] = []
  const { promise: exited, resolve: exit } = Promise.withResolvers<void>()
  const container = {
    inspect: async () => ({ Id: 'id', State: { Running: true, Pid: 0, ExitCode: 0 }, Config: {} }),
    stop: async ({ t }: { t: number }) => (timeouts.push(t) > 1 ? exit() : exited),
  } as unknown as Docker.Container
  const interrupt = new AbortController()
  const stopping = stopGracefully(container, interrupt.signal)
  await expect.poll(() => timeouts).toEqual([120])
  interrupt.abort()
  await stopping
  await stopGracefully(container, interrupt.signal)
  expect(timeouts.map(t => t <= 10)).toEqual([false, true, true])
})
