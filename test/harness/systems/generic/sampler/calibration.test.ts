// Before the first fault, a command that flickers or is not installed is reported, and the others get their pace.
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import type { Access } from '../../../../../harness/access.ts'
import { BaselineTimeout } from '../../../../../harness/systems/generic/baseline-timeout.ts'
import { finalAfter } from '../../../../../harness/sources/confirmed.ts'
import { costCaveats } from '../../../../../harness/systems/generic/sampler/caveats.ts'
import { calibrate } from '../../../../../harness/systems/generic/sampler/calibration.ts'
import { paceFor } from '../../../../../harness/systems/generic/sampler/pace.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { notDescribed } from '../../../../../scripts/validate-history.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { temporaryFolder } from '../../../../reports/literal.ts'
import { untilEnd } from '../../../../until-end.ts'
import { pair } from '../pair.ts'

function calibrated(holds: string, { start = ':', write = ':', more = {} } = {}): ReturnType<typeof calibrate> {
  const target = {
    ...pair,
    nodes: pair.nodes.slice(0, 1),
    onNodes: { holds, start },
    onThisHost: { write, folder: '.' },
    ...more,
  }
  return calibrate(new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>, untilEnd())
}

/** Fails in the runs for which the arithmetic condition holds. */
function failingIf(condition: string): string {
  const runs = join(temporaryFolder(), 'runs')
  return `echo >>${runs}; run=$(wc -l <${runs}); [ $((${condition})) = 0 ] || { echo broken pipe; exit 1; }`
}

test.each(['no-such-cli', 'no-such-cli | grep -q leader', '! no-such-cli | cat', "no-such-cli 2>&1 | grep -E 'a|b'"])(
  '`%s` is not installed',
  async command => {
    expect((await calibrated(command)).problems).toEqual([
      expect.stringMatching(/^`onNodes.isPrimary` needs a program that n1 cannot run: .*no-such-cli: .*not found$/),
    ])
  },
)

test("the samples match the history's schema", async () => {
  const { samples } = await calibrated(':')
  expect(samples).not.toEqual([])
  expect(notDescribed(samples.map(sample => ({ t: 1, type: 'sample', ...sample })))).toEqual([])
})

test('commands that change the cluster are only looked up', async () => {
  expect((await calibrated(':', { start: 'no-ctl start', write: 'echo "a | b" |\n no-cli' })).problems).toEqual([
    '`onNodes.start` needs a program that n1 cannot run: no-ctl: not found',
    '`clientCommands.write` needs a program that this host cannot run: no-cli: not found',
  ])
})

test('a command that flickers is reported with its output', async () => {
  expect((await calibrated(failingIf('run % 3 == 0'))).problems).toEqual([
    expect.stringMatching(/^`onNodes.isPrimary` flickers on n1 .* \d+ exited 0; \d+ exited 1: broken pipe\. /),
  ])
})

test.each([
  ['a lone bad answer', () => failingIf('run == 2')],
  ["the product's own `not found`", () => 'echo Error: key leader: not found >&2; exit 1'],
])('%s is no problem', async (_, command) => {
  expect(await calibrated(command())).toMatchObject({
    problems: [],
    samples: [{ probe: 'calibration', node: 'n1', value: { key: 'onNodes.isPrimary', sampled: { probe: 'flight' } } }],
  })
})

test.each([
  [2, 5, 200, 10_000],
  [105, 120, 3000, 10_000],
  [1000, 2500, 6500, 25_000],
])('%i ms of CPU in %i ms: every %i ms, with a timeout of %i ms', (cpuMs, tookMs, everyMs, timeoutMs) => {
  expect(paceFor('flight', { cpuMs, tookMs })).toEqual({ probe: 'flight', everyMs, timeoutMs })
})

const alternating = (): string => `echo header; (${failingIf('run % 2')}) && echo ready; :`
const both = /Of \d+ runs, \d+ exited 0: broken pipe; \d+ exited 0: ready\. /

test.each([
  ['checks', 'command', { expect: ['ready'], on: 'primary' }, both],
  ['checks', 'clientCommand', { expect: ['ready'] }, both],
  ['doors', 'command', { expect: 'ready' }, both],
  ['inSync', 'command', {}, both],
  ['inSync', 'command', { confidential: true }, /\d+ exited 0; \d+ exited 0\. /],
  ['inSync', 'command', { only: 'header' }, /^$/],
  ['checks', 'command', { expect: ['header'] }, /^$/],
])('only what counts in the output can flicker: %s, %s, %j', async (section, key, entry, said) => {
  const { problems } = await calibrated(':', { more: { [section]: { it: { ...entry, [key]: alternating() } } } })
  expect(problems.join()).toMatch(said)
})

test.each([{ on: 'standbys' }, { when: ['during'] }])(
  'a check with %j is not run on the healthy primary',
  async entry => {
    const { samples } = await calibrated(':', { more: { checks: { it: { command: ':', ...entry } } } })
    expect(samples).toMatchObject([{ value: { key: 'onNodes.isPrimary' } }])
  },
)

test('a long timeout allows no further reading once the lag is over', async () => {
  const stale = { value: undefined, satisfied: false, observed: 'stale' }
  expect(await finalAfter(60_000, async () => stale)(untilEnd())).toEqual(stale)
  expect(await finalAfter(-1, async () => stale)(untilEnd())).toEqual({ ...stale, final: true })
})

test.each([
  [[6000, 7000, 0], 18_000],
  [[9000, 50, 9000, 0], 10_000],
])('of writes that take %j ms, the last has %i ms', async (times, expected) => {
  using clock = vi.spyOn(performance, 'now')
  const timeout = new BaselineTimeout(10_000)
  const limits: number[] = []
  for (const tookMs of times) {
    clock.mockReturnValue(0)
    await timeout.run(async limitMs => {
      limits.push(limitMs)
      clock.mockReturnValue(tookMs)
      return { code: 0, stdout: '', printed: '' }
    })
  }
  expect(limits.at(-1)).toBe(expected)
})

test.each([
  [30, /^$/],
  [100, /^`isPrimary` is so costly that it runs only every 2.90? s, so a short split brain can be missed$/],
  [1000, /missed,the status commands take 20 % of a core on a node, which is over their budget of 7 %$/],
])('the notes on a role command that takes %i ms of CPU', (cpuMs, notes) => {
  const cost = { cpuMs, tookMs: cpuMs }
  expect(costCaveats([[{ key: 'role', runs: 3, ...cost, sampled: paceFor('flight', cost) }]]).join()).toMatch(notes)
})
