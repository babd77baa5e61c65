// The generic checks, given the facts of three nodes with one management VM: kept by a healthy cluster, and
// broken by each misbehaviour alone.
import { expect, test } from 'vitest'
import { scenariosOf, type Check } from '../../../harness/check.ts'
import { clusterConverges } from '../../../harness/checks/recovery/cluster-converges.ts'
import { consoleAnswersInTime } from '../../../harness/checks/availability/console-answers-in-time.ts'
import { everyFaultProvenAndHealed } from '../../../harness/checks/recovery/every-fault-proven-and-healed.ts'
import { demotionBeforeTakeover } from '../../../harness/checks/primary/demotion-before-takeover.ts'
import { judgeBy } from '../../../harness/checks/judge.ts'
import { loadHighEnough } from '../../../harness/checks/availability/load-high-enough.ts'
import { noLogErrors } from '../../../harness/checks/recovery/no-log-errors.ts'
import { lostNodesReported } from '../../../harness/checks/status/lost-nodes-reported.ts'
import { noPrimaryWithoutQuorum } from '../../../harness/checks/primary/no-primary-without-quorum.ts'
import { noAutomaticFailback } from '../../../harness/checks/primary/no-automatic-failback.ts'
import { noSporadicReadErrors } from '../../../harness/checks/availability/no-sporadic-read-errors.ts'
import { noSporadicWriteErrors } from '../../../harness/checks/availability/no-sporadic-write-errors.ts'
import { noDataLoss } from '../../../harness/checks/data/no-data-loss.ts'
import { noLeakedState, sameList } from '../../../harness/checks/recovery/no-leaked-state.ts'
import { noSplitBrain } from '../../../harness/checks/primary/no-split-brain.ts'
import { noNeedlessRestarts } from '../../../harness/checks/primary/no-needless-restarts.ts'
import { outageWithinLimit } from '../../../harness/checks/availability/outage-within-limit.ts'
import { analyzeEndpoints, outages } from '../../../harness/checks/analysis/availability.ts'
import { readAnswer } from '../../../harness/checks/analysis/answers.ts'
import { isRecord, nodesOf, readingsOf } from '../../../harness/checks/analysis/evidence.ts'
import { withoutMajority } from '../../../harness/checks/analysis/majority.ts'
import { roleSamplesOf, recordsOf } from '../../../harness/checks/analysis/roles.ts'
import { outOfReach, recordGapMs } from '../../../harness/checks/analysis/windows.ts'
import { noRecoveryOutage } from '../../../harness/checks/availability/no-recovery-outage.ts'
import { missingSamples, viewOf, consistentStatus } from '../../../harness/checks/status/consistent-status.ts'
import { serviceResponds } from '../../../harness/checks/availability/service-responds.ts'
import { writeStallWithinLimit } from '../../../harness/checks/availability/write-stall-within-limit.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { hang, isolation, node, powerLoss, tellVm, twoNodesLost, vm, type VmStory } from './virtual-machine.ts'

const copies = value => (isRecord(value) && typeof value.copies === 'number' ? value.copies : undefined)
const status = value => (isRecord(value) && Array.isArray(value.runsOn) ? value : undefined)
const running = view => {
  const { records, missing } = recordsOf(view, copies)
  return { held: roleSamplesOf(records, count => count > 0), missing }
}
const answers = view => readingsOf(view, { probe: 'api-http' }, readAnswer)
const consoles = view =>
  nodesOf(view).map(name => ({ name, ...readingsOf(view, { probe: 'console', node: name }, status) }))
const endpoints = analyzeEndpoints(
  () => [
    { name: 'gui', called: 'the GUI', http: 'http' },
    { name: 'api', called: 'the API', http: 'http' },
  ],
  { when: withoutMajority, until: 'a majority of the nodes was back' },
)
const writes = { create: 'create', read: 'read', thing: 'zone' }
const consoleGapMs = 15_000
const statement = ''

const checks: Check[] = [
  noSplitBrain({
    name: 'one-management-vm-at-a-time',
    statement,
    holder: 'running management VM',
    witnesses: () => ['api-http'],
    door: 'its address',
    applies: () => true,
    claimed: view => [{ what: 'both ran a copy, by their own records', ...running(view), limitMs: recordGapMs }],
    seen: view => [
      {
        what: 'two copies answered at its address in turn',
        deeds: answers(view).readings.flatMap(({ t, end, value }) =>
          value?.server ? [{ t, end, who: value.server }] : [],
        ),
      },
    ],
  }),
  noDataLoss({ name: 'no-acknowledged-zone-lost', statement, writes, readers: () => ['api'] }),
  outageWithinLimit({ statement, doors: endpoints }),
  noRecoveryOutage({ door: 'the management VM', doors: endpoints }),
  noSporadicReadErrors({ door: 'the management VM', doors: endpoints }),
  writeStallWithinLimit({
    statement,
    writes,
    nobodyMayServe: view => ({ surely: withoutMajority(view).flatMap(({ faults }) => faults), inDoubt: [] }),
  }),
  noSporadicWriteErrors({ statement, allWrites: [writes], doors: endpoints }),
  consistentStatus({
    statement,
    agreed: 'consoles and records agree on who runs the VM',
    applies: () => true,
    questions: view => [
      {
        what: 'which node runs the VM',
        views: [
          ...consoles(view).map(({ name, readings }) =>
            viewOf(`the console of ${name}`, readings, consoleGapMs, ({ runsOn }) => runsOn[0] ?? 'nobody'),
          ),
          ...[...running(view).held].map(([name, readings]) =>
            viewOf(`the record of ${name}`, readings, recordGapMs, runs => (runs ? name : null)),
          ),
        ],
      },
    ],
    missing: view =>
      consoles(view).flatMap(({ name, readings }) =>
        missingSamples(view, `the console of ${name}`, readings, consoleGapMs, outOfReach(view, name, readings)),
      ),
  }),
  demotionBeforeTakeover({ statement, holders: running, writes, hurtIsDeaf: true }),
  noAutomaticFailback({
    statement,
    holder: 'node of the management VM',
    stays: 'its node',
    what: 'the VM',
    node: 'node',
    holders: running,
  }),
  clusterConverges({
    statement,
    probe: 'console',
    limitMs: consoleGapMs,
    wrong: latest => {
      const odd = latest.find(([, said]) => said?.alive.length !== latest.length || said.runsOn.length !== 1)
      return odd && `${odd[0]} did not see three nodes and one VM`
    },
    looks: view => {
      const { readings, odd } = answers(view)
      return {
        nodes: new Map(consoles(view).map(({ name, readings }) => [name, readings])),
        odd,
        others: [
          {
            absent: 'there is no sample of the API',
            places: [readings],
            limitMs: 2000,
            objections: readings.map(({ t, value }) => ({ t, why: value?.ok ? undefined : 'the API did not answer' })),
          },
        ],
      }
    },
  }),
  noPrimaryWithoutQuorum({ statement, what: 'the VM', holders: running }),
  noNeedlessRestarts({
    statement,
    what: 'the VM',
    answers: view =>
      answers(view).readings.flatMap(({ t, value }) => (value?.server ? [{ t, who: value.server }] : [])),
  }),
  serviceResponds({
    statement,
    what: 'the VM',
    door: 'the API',
    told: view =>
      consoles(view).map(({ name, readings }) => ({
        surface: `the console of ${name}`,
        readings: readings.map(({ value, ...sample }) => ({
          ...sample,
          ...(value ? { value: value.runsOn.length > 0 } : {}),
        })),
        excused: outOfReach(view, name, readings),
      })),
    answered: view => answers(view).readings.map(({ t, end, value }) => ({ t, end, ok: value?.ok === true })),
  }),
  consoleAnswersInTime({
    statement,
    consoles: view =>
      consoles(view).map(({ name, readings }) => ({
        surface: `the console of ${name}`,
        readings,
        excused: outOfReach(view, name, readings),
      })),
  }),
  lostNodesReported({
    statement,
    tellers: view =>
      consoles(view).map(({ name, readings }) => ({
        surface: `the console of ${name}`,
        node: name,
        readings: readings.map(({ value, ...sample }) => ({ ...sample, ...(value ? { value: value.alive } : {}) })),
      })),
  }),
  everyFaultProvenAndHealed,
  noLeakedState({ statement, sections: { keys: sameList('keys in consul') } }),
  noLogErrors,
  loadHighEnough({ statement, writes, doors: endpoints }),
]

const judge = (history: HistoryEvent[]) => scenariosOf(history).flatMap(view => judgeBy(checks, view))
const red = (history: HistoryEvent[]) =>
  Object.fromEntries(judge(history).flatMap(({ check, verdict }) => (verdict === 'pass' ? [] : [[check, verdict]])))

test.each([powerLoss, isolation, hang, twoNodesLost])('$scenario: a healthy cluster passes every check', story => {
  expect(judge(tellVm(story)).filter(({ verdict }) => verdict !== 'pass')).toEqual([])
})

test('a console that was lost with its node is not held to what it said before', () => {
  const returns = { t: 70.5, set: node('node-2', { on: true }) }
  const quickly = { ...twoNodesLost, changes: [...without(twoNodesLost, 64).changes, returns] }
  expect(judge(tellVm(quickly)).find(({ check }) => check === 'what-runs-answers')).toMatchObject({ verdict: 'pass' })
})

test('who was asked before a node was back, and answers after it, may know that it is', () => {
  const lateAnswer = {
    type: 'sample',
    probe: 'console',
    node: 'node-3',
    from: 'harness',
    t: 39_000,
    value: { runsOn: [], alive: ['node-1', 'node-2', 'node-3'] },
  } as const
  const judged = tookMs =>
    red(
      [...tellVm(powerLoss), { ...lateAnswer, tookMs }, { ...lateAnswer, t: 39_001, tookMs }].sort((a, b) => a.t - b.t),
    )
  expect(judged(5000)).not.toHaveProperty('lost-nodes-are-told')
  expect(judged(500)).toHaveProperty('lost-nodes-are-told', 'fail')
})

test('an outage is counted from when there is a majority again, and says so', () => {
  const [view] = scenariosOf(tellVm(twoNodesLost))
  expect(outages(view, endpoints)).toEqual([
    expect.not.objectContaining({ countedFrom: expect.anything() }),
    expect.objectContaining({ node: 'node-2', countedFrom: 'a majority of the nodes was back' }),
  ])
})

const changed =
  (story: VmStory, ...changes: VmStory['changes']) =>
  () =>
    tellVm({ ...story, changes: [...story.changes, ...changes] })
const without = (story: VmStory, ...times: number[]) => ({
  ...story,
  changes: story.changes.filter(({ t }) => !times.includes(t)),
})
const edited = (change: (event: HistoryEvent) => HistoryEvent) => () => tellVm(powerLoss).map(change)

test.each([
  {
    what: 'a node that is cut off keeps its copy until it is healed',
    history: changed(without(isolation, 17), { t: 40.5, set: node('node-1', { runs: false }) }),
    becomes: { 'one-management-vm-at-a-time': 'fail', 'views-agree': 'fail', 'gives-up-before-takeover': 'fail' },
  },
  {
    what: 'a node whose daemon hangs keeps its copy too long, though not until another starts one',
    history: changed(without(hang, 17), {
      t: 20.5,
      set: world => vm({ answers: undefined })(node('node-1', { runs: false })(world)),
    }),
    becomes: { 'gives-up-before-takeover': 'fail' },
  },
  {
    what: "a second copy answers at the VM's address in turn",
    history: changed(powerLoss, { t: 47, set: vm({ also: 'boot-1' }) }),
    becomes: { 'one-management-vm-at-a-time': 'fail' },
  },
  {
    what: 'the last node starts the VM without a majority',
    history: changed(twoNodesLost, { t: 30, set: node('node-3', { runs: true }) }),
    becomes: { 'minority-holds-nothing': 'fail', 'what-runs-answers': 'fail' },
  },
  {
    what: 'the VM is started nowhere',
    history: () => tellVm(without(powerLoss, 21.5, 24)),
    becomes: {
      'outage-shorter-than-bound': 'fail',
      'no-read-refused-in-service': 'unknown',
      'writes-stall-shorter-than-bound': 'fail',
      'cluster-converges': 'unknown',
    },
  },
  {
    what: 'the VM is started late',
    history: changed(without(powerLoss, 21.5, 24), {
      t: 38,
      set: world => vm({ answers: 'boot-2' })(node('node-2', { runs: true })(world)),
    }),
    becomes: { 'outage-shorter-than-bound': 'fail', 'writes-stall-shorter-than-bound': 'fail' },
  },
  {
    what: 'the VM goes back with the node that returns',
    history: changed(
      powerLoss,
      { t: 50, set: world => vm({ answers: undefined })(node('node-2', { runs: false })(world)) },
      { t: 50.2, set: node('node-1', { runs: true }) },
      { t: 53, set: vm({ answers: 'boot-3' }) },
    ),
    becomes: {
      'no-write-refused-in-service': 'fail',
      'recovery-interrupts-nobody': 'fail',
      'no-read-refused-in-service': 'fail',
      'no-automatic-failback': 'fail',
      'one-start-for-each-fault': 'fail',
    },
  },
  {
    what: 'the others never see the node that returns',
    history: () =>
      tellVm({ ...powerLoss, until: 70 }).map(event =>
        event.type === 'sample' && event.probe === 'console' && event.node !== 'node-1' && event.value
          ? { ...event, value: { ...(event.value as object), alive: ['node-2', 'node-3'] } }
          : event,
      ),
    becomes: { 'cluster-converges': 'fail' },
  },
  {
    what: 'the API turns one request in nine away',
    history: edited(event =>
      event.type === 'sample' && event.probe === 'api-http' && event.value && event.t > 30_000 && event.t % 1800 < 200
        ? { ...event, value: { status: 503, server: null } }
        : event,
    ),
    becomes: { 'outage-shorter-than-bound': 'fail', 'no-read-refused-in-service': 'fail' },
  },
  {
    what: 'the VM starts twice in one takeover',
    history: changed(
      powerLoss,
      { t: 25, set: vm({ answers: undefined }) },
      { t: 27.5, set: vm({ answers: 'boot-3' }) },
    ),
    becomes: { 'one-start-for-each-fault': 'fail' },
  },
  {
    what: 'the consoles go on saying that the VM runs where it ran',
    history: () =>
      tellVm(twoNodesLost).map(event =>
        event.type === 'sample' && event.probe === 'console' && event.value && event.t > 10_000 && event.t < 70_000
          ? { ...event, value: { ...(event.value as object), runsOn: ['node-1'] } }
          : event,
      ),
    becomes: { 'what-runs-answers': 'fail' },
  },
  {
    what: 'a console hangs while another node is away',
    history: edited(event =>
      event.type === 'sample' && event.probe === 'console' && event.value && event.t > 12_000 && event.t < 30_000
        ? { ...event, tookMs: 9000 }
        : event,
    ),
    becomes: { 'console-answers-in-time': 'fail' },
  },
  {
    what: 'a lost node is called alive',
    history: edited(event =>
      event.type === 'sample' && event.probe === 'console' && event.node === 'node-3' && event.value
        ? { ...event, value: { ...(event.value as object), alive: ['node-1', 'node-2', 'node-3'] } }
        : event,
    ),
    becomes: { 'lost-nodes-are-told': 'fail' },
  },
  {
    what: 'an acknowledged zone is lost',
    history: edited(event =>
      event.type === 'op' && event.f === 'read' && event.phase === 'ok'
        ? { ...event, value: (event.value as string[]).slice(1) }
        : event,
    ),
    becomes: { 'no-acknowledged-zone-lost': 'fail' },
  },
  {
    what: 'a key is left in consul',
    history: edited(event =>
      event.type === 'sample' && event.probe === 'residue' && event.t > 1000
        ? { ...event, value: { ...(event.value as object), keys: ['zsha/lock', 'zsha/move'] } }
        : event,
    ),
    becomes: { 'nothing-left-behind': 'fail' },
  },
  {
    what: 'no samples of the API',
    history: () => tellVm(powerLoss).filter(event => !(event.type === 'sample' && event.probe.startsWith('api'))),
    becomes: {
      'one-management-vm-at-a-time': 'unknown',
      'outage-shorter-than-bound': 'unknown',
      'recovery-interrupts-nobody': 'unknown',
      'no-read-refused-in-service': 'unknown',
      'one-start-for-each-fault': 'unknown',
      'what-runs-answers': 'unknown',
      'cluster-converges': 'unknown',
    },
  },
])('$what', ({ history, becomes }) => {
  expect(red(history())).toEqual(becomes)
})
