// What the steps of a case compile to: its faults, its automatic waits, its disruptions and its needs.
import { expect, test } from 'vitest'
import { dryRun, refusedBy } from '../../../../app/catalogue/dry-run.ts'
import { builtInFaults } from '../../../../app/catalogue/test-plan/faults.ts'
import { loadTestPlan } from '../../../../app/catalogue/test-plan/load.ts'
import { openTarget } from '../../../../app/targets/open-target.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { displayId } from '../../../../harness/history/stored-ids.ts'
import type { DisruptionFacts } from '../../../../harness/scenario/disruption.ts'
import type { Scenario } from '../../../../harness/scenario/scenario.ts'
import type { DryRunEvent } from '../../../../harness/scenario/steps/dry-run.ts'
import { faultKinds, systems } from '../../../../harness/systems/index.ts'
import { caseWith, lab, labText } from './plans.ts'

async function compiled(steps: string, target = lab): Promise<Scenario & { events: DryRunEvent[] }> {
  const [scenario] = await loadTestPlan(caseWith(steps), target)
  const events: DryRunEvent[] = []
  await dryRun(target, scenario!, event => events.push(event))
  return { ...scenario!, events }
}

/** Without the waits for service that come first, and after each wait for health. */
function outline(events: DryRunEvent[]): string {
  const parts = events.flatMap(event => {
    if (event.does === 'fault' || event.does === 'heal') return `${event.does} ${event.fault.node}`
    if (event.does === 'hold') return event.until ? 'react' : `hold ${event.length}`
    if (event.does !== 'expect') return []
    const words: Record<string, string> = {
      'primary-takes-over': `served ${event.expected.replaceAll(' or ', '')}`,
      'no-needless-failover': `stays ${event.expected}`,
      'cluster-converges': 'healthy',
      'scenario-steps': 'source',
    }
    return words[displayId('check', event.check)] ?? []
  })
  return parts
    .join(', ')
    .replace(/^served abc, /, '')
    .replaceAll('healthy, served abc', 'healthy')
}

const failover = 'fault a, served bc, react, heal a'

test.for([
  ['check: status', 'source'],
  ['fault: power-off, on: primary', `${failover}, healthy`],
  ['fault: switchover', `${failover}, healthy`],
  ['fault: stop, on: standby', 'fault b, stays a, served a, heal b, healthy'],
  ['fault: stop, on: a; heal: a; do: ./register, on: a; check: status', `${failover}, source, healthy, source`],
  ['fault: stop, on: a; heal: a; do: ./clean-up', `${failover}, served abc, source, healthy`],
  ['fault: stop, on: a; heal: stop; wait: healthy; do: ./create', `${failover}, healthy, source`],
  ['fault: stop, on: a; heal: all; check: status; wait: healthy', `${failover}, source, healthy`],
  ['fault: power-off, on: primary, for: 2min', 'fault a, served bc, hold 2min, heal a, healthy'],
  ['fault: isolate, on: primary, for: 2s', 'fault a, hold 2s, heal a, served abc, healthy'],
  ['fault: isolate, on: a, with: { networks: sync }', 'fault a, react, served abc, heal a, healthy'],
  ['fault: power-off, on: switch', 'fault switch, react, served abc, heal switch, healthy'],
  [
    'fault: kill-process, on: a, with: { process: db }, selfHealing: true',
    'fault a, react, served bca, healthy, heal a, healthy',
  ],
  [
    'fault: power-off, on: standby-site; heal: c; wait: served',
    'fault b, fault c, react, heal c, served ac, react, heal b, healthy',
  ],
  ['fault: stop, on: primary; fault: stop, on: primary', 'fault a, served bc, fault b, react, heal b, heal a, healthy'],
] as const)('the waits of %s', async ([steps, expected]) => {
  expect(outline((await compiled(steps)).events)).toBe(expected)
})

test.for([
  ['fault: power-off, on: primary', ['node-loss primary may-move']],
  ['fault: power-off, on: b', ['node-loss standby stays', 'node-loss primary may-move']],
  ['fault: power-off, on: [standby, standby]', ['node-loss several may-move']],
  ['fault: stop, on: all', ['graceful-stop all may-move']],
  ['fault: partition, on: primary', ['partition primary may-move']],
  ['fault: isolate, on: primary, with: { networks: sync }, service: stays', ['degraded primary stays']],
  ['fault: isolate, on: standbys, with: { networks: sync }, service: may-stop', ['partition several may-move']],
  ['fault: stop, on: standby; fault: isolate, on: primary', ['overlapping several may-move']],
  [
    'fault: stop, on: primary; heal: all; fault: isolate, on: standby',
    ['graceful-stop primary may-move', 'partition standby stays'],
  ],
] as const)('the disruptions of %s', async ([steps, expected]) => {
  const { variants, disruption } = await compiled(steps)
  const all = variants?.map(({ facts }) => facts) ?? [disruption as DisruptionFacts]
  expect(all.map(({ failure, affects, primary }) => `${failure} ${affects} ${primary}`)).toEqual(expected)
})

test('a case needs what its faults need, and `isPrimary` only if it uses a role', async () => {
  const text = labText.replace(/^onNodes:[^]*(?=^power)/m, 'onNodes: { healthCheck: ./healthy }\n')
  const target = readTargetText(Buffer.from(text), 'lab.yaml')
  const refusal = async (steps: string) => refusedBy(target, await compiled(steps, target))
  expect(await refusal('fault: power-off, on: b')).toBeUndefined()
  expect(await refusal('fault: power-off, on: primary')).toContain('isPrimary')
  expect(await refusal('fault: isolate, on: b')).toContain('no way to partition the network')
})

test.for([
  ['ssm-twin', 'stop', 'ha-stop'],
  ['zstack-twin', 'zsha-stop', 'zsha-stop'],
  ['expressway-twin', 'restarted', 'restarted'],
] as const)('on %s, %s is %s', async ([twin, fault, kind]) => {
  const target = openTarget(twin, undefined).described
  const scenario = await compiled(`fault: ${fault}, on: primary; heal: all; fault: power-off, on: standby`, target)
  expect(scenario.events.flatMap(event => (event.does === 'fault' ? event.fault.kind : []))).toEqual([
    kind,
    'power-off',
  ])
  expect(await refusedBy(target, scenario)).toBeUndefined()
})

test.for([
  [
    'impair-links',
    'delay: 0.2s, Loss: 5%, peers: standbys',
    { impairment: { delayMs: 200, lossPercent: 5 }, peers: ['b', 'c'] },
  ],
  ['close-ports', 'ports: [TCP 5432, udp/53]', { ports: ['tcp 5432', 'udp 53'] }],
  ['isolate', 'networks: Sync, direction: in', { from: ['sync'], direction: 'in', manner: 'drop' }],
] as const)('the parameters of %s', async ([fault, written, parameters]) => {
  const { events } = await compiled(`fault: ${fault}, on: a, with: { ${written} }`)
  expect(events.find(event => event.does === 'fault')?.fault.parameters).toEqual(parameters)
})

test('plans have every fault, except the parts of longer procedures', () => {
  const offered = Object.keys(systems).flatMap(system => [...builtInFaults({ system }).keys()])
  const others = Object.keys(faultKinds)
    .map(name => displayId('fault', name))
    .filter(name => !offered.includes(name))
  expect(others.toSorted()).toEqual([
    'custom',
    'in-sync-change',
    'new-software',
    'restore-version',
    'save-platform-state',
    'step-change',
    'upgrade',
  ])
  // A kind that is copied from another must not inject that one.
  const steps = Object.values(faultKinds).flatMap(({ step }) => step ?? [])
  expect(new Set(steps).size).toBe(steps.length)
})

test.for([
  ['fault: power-off, on: switch, service: may-stop', [true]],
  ['fault: stop, on: standbys, service: may-stop', [true, true]],
  ['fault: stop, on: all', [false, false, false]],
  ['fault: stop, on: a, service: may-stop, for: 9s; fault: stop, on: a', [true, false]],
  ['fault: kill-process, on: a, with: { process: db }, service: may-stop, selfHealing: true', [false]],
] as const)('which faults are planned outages: %s', async ([steps, planned]) => {
  const { events } = await compiled(steps)
  expect(events.flatMap(event => (event.does === 'fault' ? event.fault.plannedOutage === true : []))).toEqual(planned)
})

test('a further fault in a planned outage does not wait for the service', async () => {
  const { events } = await compiled('fault: power-off, on: switch, service: may-stop; fault: stop, on: a')
  expect(outline(events)).toBe('fault switch, fault a, react, heal a, heal switch, healthy')
})

test.for([
  ['fault: stop, on: primary; fault: stop, on: primary', 'fault a, served bc, fault b, served c, react'],
  ['fault: shut-down, on: primary; fault: shut-down, on: primary', 'fault a, served bc, fault b, served c, react'],
  ['fault: stop, on: primary; fault: power-off, on: primary', 'fault a, served bc, fault b, react'],
  ['fault: stop, on: [a, b]', 'fault a, fault b, react'],
] as const)('if the quorum shrinks, the waits of %s', async ([steps, expected]) => {
  const text = `${labText}guarantees: [no-primary-without-quorum, quorum-shrinks]`
  const { events } = await compiled(steps, readTargetText(Buffer.from(text), 'lab.yaml'))
  expect(outline(events).split(', heal')[0]).toBe(expected)
})
