// Without a terminal, a long wait still says what it is waiting for.
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { historyLine, type HistoryEvent } from '../../../harness/history/history.ts'
import type { Presentation } from '../../../harness/presentation.ts'
import { presentation as ssm } from '../../../harness/systems/ssm/presentation.ts'
import { presentation as zstack } from '../../../harness/systems/zstack/presentation.ts'
import { followLive } from '../../../reports/terminal/live.ts'
import { openScreen } from '../../../reports/terminal/screen.ts'
import { sayingWhy, whileWaiting } from '../../../reports/terminal/waiting.ts'
import { begin, fault, temporaryFolder } from '../literal.ts'

const note = (t: number, value: object): HistoryEvent => ({ t, type: 'sample', probe: 'activity', value })

/** Returns a function that appends events, lets 20 s pass and resolves with the line that is printed. */
function following(presentation: Presentation) {
  const path = join(temporaryFolder(), 'history.jsonl')
  writeFileSync(path, '')
  let t = 0
  let printed = Promise.withResolvers<string>()
  const screen = openScreen({ write: text => printed.resolve(text.trim()) })
  const live = followLive(path, { screen, presentation, several: true, secrets: ['hunter22'], now: () => t })
  onTestFinished(() => live.stop())
  return (...events: HistoryEvent[]): Promise<string> => {
    appendFileSync(path, events.map(historyLine).join(''))
    printed = Promise.withResolvers()
    t += 20_000
    return printed.promise
  }
}

test('a silent node is not reported as a silent cluster while another node answers', async () => {
  const after = following(zstack)
  const asked = (t: number, node: string, answer: object): HistoryEvent => ({
    t,
    type: 'sample',
    probe: 'console',
    node,
    ...answer,
  })
  const runs = { value: { runsOn: ['b'], services: ['b'] } }
  const silent = { error: 'timeout' }
  expect(await after(asked(19_000, 'b', runs), asked(19_500, 'a', silent))).not.toContain('management VM')
  expect(await after(asked(39_000, 'b', silent), asked(39_500, 'a', silent))).toContain('management VM: no answer')
})

test('a run that is silent for 20 s says what it waits for, also among several scenarios', async () => {
  const after = following(ssm)
  expect(
    await after(
      ...begin.slice(0, 1),
      note(0, { id: 'preconditions', phase: 'begin' }),
      note(1000, { id: 'health', phase: 'begin' }),
      note(3000, { id: 'health', observed: 'a fails its health check:\nhunter22 is wrong' }),
    ),
  ).toMatch(/waiting for a healthy cluster \(19 s\); last observed: a fails its health check: (?!hunter).* is wrong$/)
  expect(await after(...begin.slice(1), fault(21_000, 'requested', 'power off a'))).toBe(
    '40.0 s  waiting for "power off a" to take effect (19 s)',
  )
  expect(
    await after(
      fault(41_000, 'proven'),
      { t: 42_000, type: 'step', step: '#1', phase: 'begin', title: 'b takes over' },
      { t: 59_900, type: 'sample', probe: 'vip-tcp', from: 'harness', error: 'timeout' },
      { t: 59_910, type: 'op', id: 1, client: 'accounts-1', f: 'create', value: 'x', phase: 'ok' },
      { t: 59_920, type: 'op', id: 2, client: 'accounts-1', f: 'create', value: 'y', phase: 'info' },
      { t: 59_930, type: 'op', id: 3, client: 'accounts-2', f: 'create', value: 'z', phase: 'ok', kept: true },
    ),
  ).toBe('60.0 s  waiting for the step "b takes over" (18 s); 1 of the last 2 writes failed, VIP: no answer')
  const step = { t: 62_000, type: 'step', step: '#2', title: 'look', check: 'scenario-steps', for: '60s' } as const
  expect(
    await after(
      { t: 61_000, type: 'scenario', scenario: 'no-fault', phase: 'begin' },
      { ...step, phase: 'begin' },
      note(63_000, { id: 'degraded', phase: 'begin' }),
      note(64_000, { id: 'degraded', phase: 'begin' }),
      note(65_000, { id: 'degraded', phase: 'end' }),
      note(66_000, { id: 'of-a-later-release', phase: 'begin' }),
    ),
  ).toBe('80.0 s  keeping the fault to watch the degraded cluster (17 s)')
  expect(await after(note(81_000, { id: 'degraded', phase: 'end' }))).toBe('100.0 s  checking "look" for 60s (38 s)')
  expect(await after({ t: 112_000, type: 'step', step: '#3', title: 'watch', for: '0s', phase: 'begin' })).toBe(
    '120.0 s  waiting for the step "watch" (8 s)',
  )
})

test('a wait outside a scenario reminds until it is over', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const lines: string[] = []
  const work = Promise.withResolvers<number>()
  const waited = whileWaiting(work.promise, 'the twin to start', line => lines.push(line))
  await vi.advanceTimersByTimeAsync(45_000)
  work.resolve(7)
  expect(await waited).toBe(7)
  await vi.advanceTimersByTimeAsync(45_000)
  expect(lines).toEqual(['waiting for the twin to start (20 s)', 'waiting for the twin to start (40 s)'])
})

test('a poll that keeps failing says why after 5 s, and then every 20 s if the reason is new', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const said: string[] = []
  let second = 0
  const refused = async () => ({
    value: undefined,
    satisfied: false,
    observed: `no login at ${Math.min(second, 25)} s`,
  })
  const poll = sayingWhy(refused, 'health', line => said.push(line))
  for (; second < 60; second += 1) {
    await poll(new AbortController().signal)
    vi.advanceTimersByTime(1000)
  }
  expect(said).toEqual(['waiting for health: no login at 5 s', 'waiting for health: no login at 25 s'])
})
