// One scenario from its first look to its verdict, on a cluster in memory: whatever its body does, everything is healed
// and judged.
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { conduct } from '../../../app/scenario/conduct.ts'
import { scenariosOf } from '../../../harness/check.ts'
import { watchedTooBriefly } from '../../../harness/checks/analysis/recovery.ts'
import { readHistory } from '../../../harness/history/history.ts'
import { systems } from '../../../harness/systems/index.ts'
import { systemWith } from '../../../harness/systems/contract/system.ts'
import { Unreadable } from '../../../harness/unreadable.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { simulateTime } from '../../until-end.ts'
import { outlineOf } from '../../../harness/history/outline.ts'

const bare = { ...memoryTarget, surroundings: undefined, databaseDisk: undefined, clocks: undefined }
const target = {
  ...bare,
  bounds: { recoveryWatchMs: 0 },
  nodes: bare.nodes.map(({ root: _, ...node }) => node),
  capabilities: { nft: false, iptables: false, recorder: false, sql: false },
}

function scenario(body, more = {}) {
  return {
    id: 'ssm/told',
    system: 'ssm',
    title: 'a promise',
    covers: [],
    promises: ['every-fault-proven-and-healed'],
    bounds: {},
    limit: '10s',
    needs: ['power'],
    body,
    ...more,
  }
}

/** A run whose system has neither doors nor probes: there is nothing that it could wait for. */
function session({ access = new MemoryCluster({ target }), healthy = () => true, until = [] } = {}) {
  const { folder, history, journal } = runFiles()
  mkdirSync(join(folder, 'evidence'))
  const interrupt = new AbortController()
  history.append({
    type: 'run',
    run: 'told',
    target: { name: 'memory', system: 'ssm', twin: true, nodes: [] },
    bounds: {},
    seed: 1,
    clock: { monotonicNs: String(history.clock.startNs), utc: history.clock.startUtc },
  })
  const system = systemWith({
    checks: systems.ssm.checks,
    doors: () => [],
    setup: {},
    open: async ({ cluster, story }) => ({
      given: Object.assign(cluster, { story }),
      health: async () => ({ value: 'primary-node', satisfied: healthy(), observed: 'as it is' }),
      close: async () => undefined,
    }),
  })
  const context = {
    run: 'told',
    runDir: folder,
    historyPath: join(folder, 'history.jsonl'),
    evidenceDir: join(folder, 'evidence'),
    target,
    seed: 1,
    without: [],
    until,
    defects: [],
  }
  return {
    interrupt,
    access,
    context,
    system,
    history,
    journal,
    productVersions: new Set(),
    interrupted: interrupt.signal,
  }
}

test('a body that comes to its end, and a fault that its scope undoes: a pass', async () => {
  const run = session()
  const result = await conduct(
    scenario(async cluster => {
      await using _off = await cluster.inject(powerOff('primary-node'))
    }),
    run,
  )
  expect(result).toMatchObject({ verdict: 'pass', why: '', clusterInDoubt: false })
  expect(run.activeAtFirst).toBe('primary-node')
})

test('setup comes before the scenario, which does not begin if the cluster is then unhealthy', async () => {
  const done = []
  const run = session({
    healthy: () => {
      if (done.length > 0) run.interrupt.abort()
      return done.length === 0
    },
  })
  run.context.target = { ...target, workload: { prefix: 'hw', perSecond: 1 } }
  run.system.writer = () => ({ setUp: async () => done.push('setup') > 0, close: async () => done.push('close') })
  await conduct(
    scenario(async ({ story }) => story.dryRun || done.push('body'), { uses: ['workload'] }),
    run,
  )
  expect(done).toEqual(['setup', 'close'])
  expect(outlineOf(readHistory(run.context.historyPath)).map(({ type }) => type)).toEqual(['run'])
})

test('a body that breaks off: its fault is healed, and it is no pass', async () => {
  const run = session()
  const result = await conduct(
    scenario(async cluster => {
      await cluster.inject(powerOff('primary-node'))
      throw new Error('the page has no tile of that name')
    }),
    run,
  )
  expect(result).toMatchObject({ verdict: 'inconclusive', clusterInDoubt: true })
  expect(result.why).toContain('the page has no tile of that name')
  expect(run.access.done).toEqual(['primary-node: power off', 'primary-node: power on'])
})

test('a body that hangs is ended by its limit', async () => {
  simulateTime()
  const result = await conduct(
    scenario(async ({ story }) => story.dryRun || new Promise(() => undefined), { limit: '50ms' }),
    session(),
  )
  expect(result.verdict).toBe('inconclusive')
})

test('Ctrl-C in the middle of a fault heals it', async () => {
  const run = session()
  const result = await conduct(
    scenario(async cluster => {
      await cluster.inject(powerOff('primary-node'))
      run.interrupt.abort(new Error('interrupted'))
      await new Promise(() => undefined)
    }),
    run,
  )
  expect(result).toMatchObject({ verdict: 'interrupted', why: 'interrupted; every fault was undone' })
  expect(run.access.power_['primary-node']).toBe('on')
})

test.for([
  ['on', 'interrupted', 'pass'],
  ['busy', 'unhealed', 'unfit'],
])("after Ctrl-C, a step's undo follows the heal: %s", async ([undo, verdict, next]) => {
  const run = session()
  const prove = { url: 'http://a/is-off', json: '$.off', count: 1 }
  run.access.readSource = async ({ url }) => {
    if (url !== prove.url) run.access.done.push(url)
    return {
      answer: run.access.done.includes('http://a/off') && !run.access.done.includes('http://a/on'),
      shown: '',
      value: '',
      output: { text: '' },
    }
  }
  run.access.target.bounds.convergenceMs = 1
  onTestFinished(() => delete run.access.target.bounds.convergenceMs)
  const body = async cluster => {
    await cluster.inject(powerOff('primary-node'))
    await cluster.story
      .sourceSteps({ cluster })
      .run({ url: 'http://a/off' }, { prove, undo: { url: `http://a/${undo}` }, within: '1ms' })
    run.interrupt.abort(new Error('interrupted'))
  }
  expect(await conduct(scenario(body), run)).toMatchObject({ verdict })
  expect(run.access.done.slice(1, 4)).toEqual(['http://a/off', 'primary-node: power on', `http://a/${undo}`])
  const later = scenario(async cluster => (await cluster.inject(powerOff('primary-node'))).heal())
  expect(await conduct(later, { ...run, interrupted: new AbortController().signal })).toMatchObject({ verdict: next })
})

test('a fault that cannot be undone: the run says what is left, and how to undo it', async () => {
  const access = new MemoryCluster({ target })
  const { power } = access
  access.power = node => ({ ...power.call(access, node), on: () => Promise.reject(new Error('the BMC says no')) })
  const result = await conduct(
    scenario(async cluster => void (await cluster.inject(powerOff('primary-node')))),
    session({ access }),
  )
  expect(result).toMatchObject({ verdict: 'unhealed', clusterInDoubt: true })
  expect(result.why).toContain('the BMC says no')
})

test('one that watches and cannot begin leaves it inconclusive, and everything else goes on', async () => {
  const { configuration } = systems.ssm
  onTestFinished(() => void (systems.ssm.configuration = configuration))
  systems.ssm.configuration = { ...configuration, read: () => Promise.reject(new Error('no constraints are shown')) }
  const { readings } = systems.ssm
  onTestFinished(() => void (systems.ssm.readings = readings))
  systems.ssm.readings = () => []
  const run = session()
  run.context.target = { ...target, twin: false }
  const result = await conduct(
    scenario(async cluster => {
      await using _off = await cluster.inject(powerOff('primary-node'))
    }),
    run,
  )
  expect(result).toMatchObject({ verdict: 'inconclusive' })
  expect(result.why).toContain('configuration: no constraints are shown')
  expect(run.access.done).toEqual(['primary-node: power off', 'primary-node: power on'])
})

test('once the check that it was run for has failed, it is healed and judged by that alone', async () => {
  simulateTime()
  const check = 'console-as-documented'
  const run = session({ until: [check] })
  const result = await conduct(
    scenario(
      async cluster => {
        await cluster.inject(powerOff('primary-node'))
        const observe = async () => ({ value: 0, satisfied: false, observed: 'it is down' })
        await cluster.story.expect('the console', { check, expected: 'it runs', look: observe }).catch(() => undefined)
        await new Promise(() => undefined)
      },
      { promises: [check, 'every-fault-proven-and-healed'] },
    ),
    run,
  )
  expect(result).toMatchObject({ verdict: 'fail', failures: [{ check }] })
  expect(run.access.power_['primary-node']).toBe('on')
})

test('what the target lacks skips it, and nothing is touched', async () => {
  const run = session()
  const result = await conduct(
    scenario(async () => expect.fail('it ran'), { needs: ['root-shell'] }),
    run,
  )
  expect(result).toMatchObject({
    verdict: 'skipped',
    why: 'the target memory has no root shell (add `root` to each node)',
  })
  expect(run.access.done).toEqual([])
})

test('of a real cluster that is not watched which cannot be read twice: what was late once can break', async () => {
  const { readings } = systems.ssm
  onTestFinished(() => void (systems.ssm.readings = readings))
  let polls = 0
  const page = (name, isThere) => ({
    name,
    called: name,
    source: 'the guide',
    read: async () => (isThere() ? { told: 'as expected' } : { told: '', differs: 'no such page' }),
  })
  systems.ssm.readings = () => [page('late', () => (polls += 1) > 1), page('missing', () => false)]
  const run = session()
  run.context.target = { ...target, twin: false }
  await conduct(
    scenario(async () => undefined),
    run,
  )
  const begin = readHistory(run.context.historyPath).find(({ type }) => type === 'scenario')
  expect(begin.unwatched).toEqual({ missing: 'no such page' })
})

/** Runs two power losses with a watch of 100 ms, and returns the heals, faults and watches in their order. */
async function twoLosses({ promises, between = 'settle' }) {
  simulateTime()
  const run = session()
  run.context.target = { ...target, bounds: { recoveryWatchMs: 100 } }
  const body = async cluster => {
    for (const stage of [between, 'settle']) {
      await (await cluster.inject(powerOff('primary-node'))).heal()
      cluster.story.stage(stage)
      await cluster.story.step('the node returns', async () => undefined)
    }
  }
  await conduct(scenario(body, { promises }), run)
  const [view] = scenariosOf(readHistory(run.context.historyPath))
  const acts = view.events.flatMap(({ t, type, phase, step }) => {
    if (type === 'fault' && ['requested', 'healed'].includes(phase)) return [{ t, act: phase }]
    return step?.includes('#recovered') && phase === 'end' ? [{ t, act: 'watched' }] : []
  })
  return { view, acts, order: acts.map(({ act }) => act) }
}

test('a cluster that must not fail back is watched after each recovery, as long as the history says', async () => {
  const { view, acts, order } = await twoLosses({ promises: ['no-automatic-failback'] })
  expect(order).toEqual(['requested', 'healed', 'watched', 'requested', 'healed', 'watched'])
  expect(Math.min(acts[2].t - acts[1].t, acts[5].t - acts[4].t)).toBeGreaterThanOrEqual(100)
  expect(view.bounds.recoveryWatchMs).toBe(100)
  expect(watchedTooBriefly(view)).toEqual([])
})

test.each([
  ['the cluster may fail back', { promises: ['every-fault-proven-and-healed'] }],
  [
    'the second fault is meant to come before the cluster has settled',
    { promises: ['no-automatic-failback'], between: 'heal' },
  ],
])('only the last recovery is watched if %s', async (_, told) => {
  expect((await twoLosses(told)).order).toEqual(['requested', 'healed', 'requested', 'healed', 'watched'])
})

test('the first fault waits for five HTTP answers of each endpoint', async () => {
  const run = session()
  run.system.doors = () => [{ name: 'web', http: { secure: false } }]
  const sample = (probe, value) => ({ type: 'sample', probe, from: 'harness', value })
  const probes = setInterval(
    () => run.history.append(sample('web-http', { status: 200 }), sample('web-tcp', { connected: true })),
    450,
  )
  onTestFinished(() => clearInterval(probes))
  await conduct(
    scenario(async cluster => (await cluster.inject(powerOff('primary-node'))).heal()),
    run,
  )
  const { events } = scenariosOf(readHistory(run.context.historyPath))[0]
  const before = events.slice(
    0,
    events.findIndex(({ type }) => type === 'fault'),
  )
  expect(before.filter(({ probe }) => probe === 'web-http').length).toBeGreaterThanOrEqual(5)
})

test('a case by hand may begin and end on an unhealthy cluster', async () => {
  simulateTime()
  const run = session({ healthy: () => false })
  const byHand = scenario(async () => undefined, { byHand: true, promises: [] })
  expect((await conduct(byHand, run)).endedEarly).toBeUndefined()
  expect(scenariosOf(readHistory(run.context.historyPath))).toMatchObject([{ begin: { byHand: true }, end: {} }])
})

test.for([
  ['until a write is acknowledged', { phase: 'ok' }, 300],
  ['only briefly if writes are refused', { phase: 'fail', error: 'read-only' }, 3500],
])('a fault after a recovery waits %s', async ([, answer, expectedMs]) => {
  simulateTime()
  const run = session()
  let next = { phase: 'ok' }
  let waitedMs
  run.context.target = { ...target, workload: { prefix: 'hw', perSecond: 2 } }
  run.system.writer = () => ({
    writes: { thing: 'record', clients: 'clients' },
    logIn: async () => undefined,
    create: async () => next,
    readers: () => [],
  })
  const body = async cluster => {
    await (await cluster.inject(powerOff('primary-node'))).heal()
    await pause(700)
    next = answer
    const asked = performance.now()
    await using _again = await cluster.inject(powerOff('primary-node'))
    waitedMs = performance.now() - asked
    next = { phase: 'ok' }
  }
  await conduct(scenario(body, { uses: ['workload'], limit: '1min' }), run)
  expect(waitedMs).toBeCloseTo(expectedMs, -2)
})

const unreadablePage = {
  check: 'gui-as-documented',
  expected: 'Degraded',
  look: () => Promise.reject(new Unreadable('it shows "Impaired"', { repair: { advice: 'Add these lines' } })),
}
const betweenLosses = (between: (story) => Promise<unknown>) =>
  scenario(async cluster => {
    const lease = await cluster.inject(powerOff('primary-node'))
    await between(cluster.story)
    await lease.heal()
    await using _off = await cluster.inject(powerOff('secondary-node'))
  })

test('after an unreadable assertion the scenario goes on, and is inconclusive', async () => {
  const run = session()
  const result = await conduct(
    betweenLosses(story => story.expect('the page', unreadablePage)),
    run,
  )
  expect(result).toMatchObject({ verdict: 'inconclusive', failures: [{ check: 'gui-as-documented' }] })
  expect(JSON.stringify(result.failures)).toContain('Add these lines')
  expect(run.access.done).toContain('secondary-node: power off')
})

test('a failure after an unreadable assertion is still found', async () => {
  const wrong = async () => ({ value: 0, satisfied: false, observed: 'two masters' })
  const result = await conduct(
    betweenLosses(async story => {
      await story.expect('the page', unreadablePage)
      await story.expect('the console', { check: 'console-as-documented', expected: 'one master', look: wrong })
    }),
    session(),
  )
  expect(result.verdict).toBe('fail')
})

test('after an unreadable assertion, a cluster that is not healthy gets no further fault', async () => {
  let isHealthy = true
  const run = session({ healthy: () => isHealthy })
  simulateTime()
  const body = betweenLosses(story => ((isHealthy = story.dryRun), story.expect('the page', unreadablePage)))
  const result = await conduct({ ...body, limit: '10min' }, run)
  expect(result).toMatchObject({ verdict: 'inconclusive', endedEarly: expect.stringContaining('"Impaired"') })
  expect(run.access.done).toEqual(['primary-node: power off', 'primary-node: power on'])
})

test.for([true, false])('after an unreadable assertion, an action needs a healthy cluster: %s', async isWell => {
  let [isHealthy, hasActed] = [true, false]
  const look = async () => ({ value: (hasActed = true), satisfied: true, observed: 'done' })
  simulateTime()
  const body = betweenLosses(async story => {
    isHealthy = isWell || story.dryRun
    await story.expect('the page', unreadablePage)
    await story.expect('restart', { ...unreadablePage, look, acts: true, action: { name: 'run', on: 'primary' } })
  })
  const result = await conduct({ ...body, limit: '10min' }, session({ healthy: () => isHealthy }))
  expect([result.verdict, hasActed]).toEqual(['inconclusive', isWell])
})

test('an assertion whose facts are all under notChecked is named, and does not wait', async () => {
  const run = session()
  const look = () => Promise.reject(new Unreadable('the state is not checked: gone', { isLeftOut: true }))
  const result = await conduct(
    betweenLosses(story => story.expect('the page', { ...unreadablePage, look, within: '5min' })),
    run,
  )
  expect(result.verdict).toBe('pass')
  expect(readHistory(run.context.historyPath).filter(event => 'unwatched' in event)).toMatchObject([
    { title: 'the page (not checked)', unwatched: 'the state is not checked: gone' },
  ])
})
