// Checks go by what a fault does to its node, whatever the fault is called.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../harness/check.ts'
import { effectByName, faultsOf, leasesOf } from '../../../harness/checks/analysis/faults.ts'
import { mechanismByName } from '../../../harness/checks/analysis/old-faults.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { faultKinds } from '../../../harness/systems/index.ts'
import { closed } from '../../../harness/systems/zstack/checks/endpoints.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { fault, viewOf } from './literal.ts'
import { stories, tell } from './story.ts'

test.each(stories)('$scenario: a fault that says what it does needs no name that checks know', story => {
  const named = tell(story)
  const [view] = scenariosOf(named)
  const effects = new Map(faultsOf(view!).map(({ id, effect }) => [id, effect]))
  const renamed = named.map((event): HistoryEvent => {
    if (event.type !== 'fault') return event
    const effect = effects.get(event.id)
    return { ...event, fault: 'mishap', ...(event.phase === 'requested' && effect ? { effect } : {}) }
  })
  const [other] = scenariosOf(renamed)
  expect(judgeScenario(other!).filter(({ verdict }) => verdict !== 'pass')).toEqual([])
})

test.each([...effectByName])('in histories that know its name alone %s is %s, as it is today', (name, effect) => {
  expect(faultsOf(viewOf({}, fault(1, 'it', name))).map(story => story.effect)).toEqual([effect])
  expect(faultKinds[name]?.effect({})).toBe(effect)
})

test.each([...mechanismByName])('%s has the mechanism %s, by its id or under any other', (name, mechanism) => {
  const renamed = fault(1, 'it', 'mishap').map(event => ({ ...event, mechanism: faultKinds[name]?.mechanism }))
  for (const events of [fault(1, 'it', name), renamed as HistoryEvent[]])
    expect(leasesOf(viewOf({}, events)).map(one => one.mechanism)).toEqual([mechanism])
})

test('an effect that this version does not know leaves the name', () => {
  const odd = fault(1, 'it', 'power-off').map(event => ({ ...event, effect: 'singing' }) as unknown as HistoryEvent)
  expect(faultsOf(viewOf({}, odd)).map(({ effect }) => effect)).toEqual(['off'])
})

test('the management VM may be away while HA is stopped, and not while one node is upgraded', () => {
  const tolerated = (kind: string) => {
    const effect = faultKinds[kind]?.effect({})
    return closed(
      viewOf(
        {},
        fault(1, 'it', kind).map(event => ({ ...event, effect }) as HistoryEvent),
      ),
    ).length
  }
  expect([tolerated('zsha-stop'), tolerated('upgrade')]).toEqual([1, 0])
})
