// Every caller gives the same answer to the same output. Each difference that stays has a reason.
import { describe, expect, test } from 'vitest'
import { AccessError } from '../../../harness/access.ts'
import { KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { observe } from '../../../harness/faults/custom/run.ts'
import { placesOf } from '../../../harness/sources/where.ts'
import { withSources } from '../../../harness/sources/with-sources.ts'
import { endpointTrials } from '../../../harness/systems/generic/endpoint-trials.ts'
import { lookAtItem } from '../../../harness/systems/generic/inspections/in-sync.ts'
import { lookAtCheck } from '../../../harness/systems/generic/inspections/named-check.ts'
import { Sources } from '../../../harness/systems/generic/inspections/sources.ts'
import { askNode } from '../../../harness/systems/generic/on-nodes.ts'
import { targetFault } from '../../../harness/systems/generic/operations/faults.ts'
import { StepReader } from '../../../harness/systems/shared/source-steps/step-reader.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { untilEnd } from '../../until-end.ts'
import { trioWith } from '../systems/generic/trio.ts'

const trio = trioWith('endpoints: { web: "http://127.0.0.1/" }')
const reach = { intact: trio.nodes.filter(({ name }) => name === 'n1'), impaired: [] }

function accessWith(keys = {}) {
  const memory = new MemoryCluster({ root: localShell, target: { ...trio, ...keys } })
  return Object.assign(memory, { readSource: withSources(memory).readSource })
}

const sources = () => new Sources(accessWith(), new KeptBrowser())
const shortForm = source => (Object.keys(source).length === 1 ? source.command : source)
const polled = poll =>
  poll.then(
    ({ satisfied }) => satisfied,
    error => (error instanceof AccessError ? null : Promise.reject(error)),
  )

async function asked(key, source) {
  return (await askNode(accessWith({ onNodes: { [key]: shortForm(source) } }), 'n1', untilEnd()))[key]
}

async function proven(field, source) {
  const access = accessWith({ faults: { it: { do: ':', prove: shortForm(source), undo: ':' } } })
  const fault = targetFault('it', 'n1', access).parameters
  return (await observe(field, { fault, node: 'n1', context: { access, signal: untilEnd() } })).value
}

const callers = {
  async endpoint({ command, expect }) {
    const [trial] = endpointTrials({ ...trio, doors: { web: { command, expect: expect?.[0] } } })
    return (await trial.whyClosed()) === undefined
  },
  checks: source => polled(lookAtCheck('it', source, { reach, sources: sources() }, untilEnd())),
  step(source) {
    const driver = { cluster: { target: trio, access: accessWith() } }
    const reader = new StepReader('check', source, {
      driver,
      reach: () => reach,
      variables: {},
      secrets: [],
      hidden: () => [],
    })
    return polled(reader.look(untilEnd()))
  },
  inSync: source =>
    polled(lookAtItem('it', source, { places: placesOf(source, trio.nodes), sources: sources() }, untilEnd())),
  healthCheck: source => asked('whole', source),
  isPrimary: source => asked('holds', source),
  prove: source => proven('prove', source),
}

const [yes, no, unknown] = [true, false, null]
const table = [
  [{ command: 'echo healthy', expect: ['healthy'] }, yes],
  [{ command: 'echo healthy' }, yes],
  [{ command: 'echo healthy; exit 1', expect: ['healthy'] }, no],
  [{ command: 'echo unhealthy', expect: ['healthy'] }, no],
  [{ command: 'echo not healthy', expect: ['healthy'] }, no],
  [{ command: 'echo 10', expect: ['1'] }, no],
  [{ command: 'echo "in  sync"', expect: ['in sync'] }, yes],
  [{ command: 'echo node-2 OFFLINE', absent: ['OFFLINE'] }, no],
  [{ command: 'echo node-2 Offline', absent: ['OFFLINE'] }, unknown],
  // With `absent`, only its texts mean "not primary".
  [{ command: '(echo no socket; exit 1) | tail', absent: ['OFFLINE'] }, no, { isPrimary: unknown }],
  [{ command: '(echo no socket; exit 1) | tail' }, no],
  [{ command: '(exit 28) | awk "/down/ { exit 1 }" && test 1' }, unknown, { inSync: no }],
  [{ command: '! (exit 28) | grep -q down' }, unknown],
  [{ command: '(exit 7) | grep -q healthy' }, no],
  [{ command: '(echo healthy; exit 3) | cat', expect: ['healthy'] }, unknown, { inSync: no }],
  [{ command: '(exit 7) | cat', expect: ['healthy'] }, no],
  // A client's result and the lines to compare are on standard output.
  [{ command: 'echo healthy >&2', expect: ['healthy'] }, yes, { endpoint: no, inSync: no }],
  [{ command: 'exit 127' }, unknown],
  [{ command: 'exit 137', expect: ['healthy'] }, unknown],
  [{ command: 'no-such-program | grep -q healthy' }, unknown],
  [{ command: 'echo System is busy, try again later' }, unknown],
  [{ command: 'echo System is busy', expect: ['healthy'] }, unknown],
  [{ command: 'echo FATAL: password authentication failed >&2; exit 2' }, unknown],
  [{ command: 'printf "\\271\\312\\325\\317"', expect: ['正常'] }, unknown],
  [{ command: 'echo 2', number: ['at least 3'] }, no],
  [{ command: 'echo up | grep down | wc -l', number: ['exactly 0'] }, yes],
  [{ command: 'echo db-1 up | grep db-2 | grep -c down', number: ['exactly 0'] }, no],
  [{ command: 'echo | grep -c down', number: ['exactly 0'] }, no],
  [{ command: 'seq 12 | grep -c 1', number: ['exactly 4'] }, yes],
  [{ command: 'false | grep -c down', number: ['exactly 0'] }, no],
]

describe.each(Object.keys(callers))('%s', caller => {
  const hasOnlyExpect = caller === 'endpoint' || caller === 'inSync'
  test.for(table.filter(([{ absent, number }]) => !(hasOnlyExpect && (absent ?? number))))(
    '%j gives %s',
    async ([source, answer, exceptions]) => {
      // A client that got no answer was not served.
      const expected = { [caller]: answer, endpoint: answer ?? no, ...exceptions }[caller]
      expect(await callers[caller](source)).toBe(expected)
    },
  )
})

test.for(table.filter(([, answer]) => answer === unknown))(
  '%j does not show that a fault is gone',
  async ([source]) => {
    expect(await proven('proveUndone', source)).toBe(unknown)
  },
)

test.for([{ command: 'false' }, { command: 'echo up', expect: ['down'] }])('%j shows that it is', async source => {
  expect(await proven('proveUndone', source)).toBe(yes)
})
