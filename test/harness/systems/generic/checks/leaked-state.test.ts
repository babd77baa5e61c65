// An address of a generic cluster may move, but not disappear or be on two nodes.
import { expect, test } from 'vitest'
import { noLeakedState } from '../../../../../harness/checks/recovery/no-leaked-state.ts'
import { leakedState } from '../../../../../harness/systems/generic/checks/leaked-state.ts'
import { fault, heal, sample, viewOf } from '../../../checks/literal.ts'
import { primary } from '../../../checks/story.ts'

const rest = { ours: [], nft: null, enabledUnits: [], files: [], clockOffsetMs: 0, power: 'on', stoppedProcesses: [] }
const snapshots = (seconds, at, withVip) =>
  [primary, 'n2'].map(node =>
    sample(seconds, 'residue', { at, ...rest, addresses: withVip.includes(node) ? ['10.0.0.9'] : [] }, { node }),
  )

test.each([
  [['n2'], undefined, 'pass'],
  [['n2'], 'interrupted', 'pass'],
  [[], undefined, 'fail'],
  [[], 'interrupted', 'unknown'],
  [[primary, 'n2'], 'interrupted', 'fail'],
])("the primary's VIP is on %j after a scenario with the error %s: %s", (withVip, error, verdict) => {
  const events = [
    snapshots(1, 'before', [primary]),
    fault(10, 'ha-stop'),
    heal(20, 'ha-stop'),
    snapshots(30, 'after', withVip),
  ]
  const end = { t: 31_000, type: 'scenario', phase: 'end', scenario: 'any/literal', error }
  expect(noLeakedState(leakedState).judge({ ...viewOf({}, ...events), run: undefined, end })).toMatchObject({
    verdict,
  })
})

const route = 'default via 10.0.0.254 dev eth0 src 10.0.0.9'
const rule = 'ip nat chain out: snat to 10.0.0.9'
const ownRoute = (host: number): string => route.replace(/9$/, String(host))

test.each([
  ['a route moves', 'routes', [[route], []], [[], [route.replace('eth0', 'ens3')]], 'pass'],
  ['the source of a route moves', 'routes', [[route], [ownRoute(2)]], [[ownRoute(1)], [route]], 'pass'],
  [
    'its route gets the gateway of another site',
    'routes',
    [[route], []],
    [[], [`${route.replace('0.254', '1.254')} metric 5`]],
    'pass',
  ],
  ['a route changes its gateway', 'routes', [[route], []], [[route.replace('254', '253')], []], 'fail'],
  ['a route also stays behind', 'routes', [[route], []], [[route], [route]], 'fail'],
  ['a route is lost', 'routes', [[route], []], [[], []], 'fail'],
  ['a route changes its device', 'routes', [[route], []], [[route.replace('eth0', 'eth1')], []], 'fail'],
  ['a rule moves', 'firewall', [[rule], []], [[], [rule]], 'pass'],
  ['a rule also stays behind', 'firewall', [[rule], []], [[rule], [rule]], 'fail'],
  ['a rule is added twice', 'firewall', [[rule], []], [[], [rule, rule]], 'fail'],
  ['rules change their order', 'firewall', [[rule, 'drop'], []], [['drop', rule], []], 'fail'],
])('the VIP moves, and %s', (_what, field, before, after, verdict) => {
  const state = (seconds: number, at: string, lines: string[][], holder: string) =>
    [primary, 'n2'].map((node, index) => {
      const addresses = [`10.0.0.${index + 1}/24`, ...(node === holder ? ['10.0.0.9/24'] : [])]
      const nft = field === 'firewall' ? String(lines[index]) : null
      return sample(seconds, 'residue', { at, ...rest, addresses, nft, [field]: lines[index] }, { node })
    })
  const events = [
    state(1, 'before', before, primary),
    fault(10, 'ha-stop'),
    heal(20, 'ha-stop'),
    state(30, 'after', after, 'n2'),
  ]
  expect(noLeakedState(leakedState).judge({ ...viewOf({}, ...events), run: undefined })).toMatchObject({ verdict })
})

const pod = { uid: 'first', address: '10.0.0.1', worker: 'a' }
const newNetwork = { addresses: ['10.0.0.2/24'], routes: [ownRoute(2)] }

test.each([
  ['is replaced', { uid: 'second' }, newNetwork, 'pass'],
  ['restarts with its worker', { address: '10.0.0.2' }, newNetwork, 'pass'],
  ['moves to a worker with another time', { uid: 'second', worker: 'b' }, { clockOffsetMs: 5000 }, 'pass'],
  ['is replaced on a worker whose clock moves', { uid: 'second' }, { clockOffsetMs: 5000 }, 'fail'],
  ['stays, and loses a route', {}, { routes: [] }, 'fail'],
  ["is replaced, and has Haywire's table", { uid: 'second' }, { ours: ['netdev haywire_1'] }, 'fail'],
  ['is replaced, and has a new rule', { uid: 'second' }, { nft: 'ip nat 1', firewall: [rule] }, 'fail'],
])('a pod %s', (_what, change, after, verdict) => {
  const before = { ...rest, at: 'before', pod, addresses: ['10.0.0.1/24'], routes: [ownRoute(1)] }
  const events = [
    sample(1, 'residue', before, { node: primary }),
    sample(30, 'residue', { ...before, at: 'after', pod: { ...pod, ...change }, ...after }, { node: primary }),
  ]
  expect(noLeakedState(leakedState).judge({ ...viewOf({}, ...events), run: undefined })).toMatchObject({ verdict })
})

function verdictOn(before: object[], after: object[], error?: string): string {
  const events = Object.entries({ before, after }).map(([at, states], turn) =>
    states.map((state, index) =>
      sample(1 + turn, 'residue', { at, ...rest, addresses: [], ...state }, { node: [primary, 'n2'][index] }),
    ),
  )
  const end = { t: 3000, type: 'scenario', phase: 'end', scenario: 'any/literal', error } as const
  return noLeakedState(leakedState).judge({ ...viewOf({}, ...events), run: undefined, end }).verdict
}

const [runs, idle] = [{ services: ['web.service'] }, { services: [] }]

test.for<[string, object[], object[], string, string?]>([
  ['stays down on one node', [runs, runs], [idle, runs], 'fail'],
  ['moves', [runs, idle], [idle, runs], 'pass'],
  ['is lost on its way', [runs, idle], [idle, idle], 'fail'],
  ['may still be on its way', [runs, idle], [idle, idle], 'unknown', 'interrupted'],
  ['is still starting', [runs, runs], [{ ...idle, startingServices: runs.services }, runs], 'pass'],
  ['was not read afterwards', [runs, runs], [{}, runs], 'unknown'],
])('a service %s', ([, before, after, verdict, error]) => {
  expect(verdictOn(before, after, error)).toBe(verdict)
})

test.for<[string, string, string]>([
  ['10.0.0.2/24', 'via 10.0.0.254 dev ens3', 'pass'],
  ['10.0.0.2/24', 'via 10.0.0.253 dev ens3', 'fail'],
  ['10.0.0.2/24', 'via 10.0.0.254 dev eth0', 'fail'],
  ['10.0.1.2/24', 'via 10.0.1.254 dev ens3', 'pass'],
])('a route moves to the node with %s on ens3, and goes %s: %s', ([own, path, verdict]) => {
  const vip = '10.0.0.9/24'
  const node = (device: string, addresses: string[], ...routes: string[]): object => ({
    addresses,
    devices: { [device]: addresses },
    routes,
  })
  const before = [node('eth0', ['10.0.0.1/24', vip], route), node('ens3', [own])]
  const after = [node('eth0', ['10.0.0.1/24']), node('ens3', [own, vip], `default ${path} src 10.0.0.9`)]
  expect(verdictOn(before, after)).toBe(verdict)
})
