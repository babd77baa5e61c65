// An address of a generic cluster may move, but not disappear or be on two nodes.
import { expect, test } from 'vitest'
import { nothingLeftBehind } from '../../../harness/checks/nothing-left-behind.ts'
import { leakedState } from '../../../harness/systems/described/checks/leaked-state.ts'
import { fault, heal, sample, viewOf } from '../../checks/literal.ts'
import { primary } from '../../checks/story.ts'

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
  expect(nothingLeftBehind(leakedState).judge({ ...viewOf({}, ...events), run: undefined, end })).toMatchObject({
    verdict,
  })
})
