// A check names the limits that it judges by: reports show them beside its verdict.
import { checks } from './literal.ts'
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../harness/check.ts'
import { plannedHandover, stories, tell } from './story.ts'

/** Whether the host could measure is asked for every check that a late host can fail. */
const ofTheHost = 'hostLateMs'

/** Some limits are read only if requests fail after the recovery. */
const refusing = event =>
  event.probe === 'vip-tcp' && event.t > 34_000 && event.t < 35_000
    ? { ...event, value: undefined, error: 'refused' }
    : event

const [refused] = scenariosOf(tell(plannedHandover).map(refusing))
const views = [
  ...stories.flatMap(story => scenariosOf(tell(story))),
  refused,
  { ...refused, begin: { ...refused.begin, promises: ['reads-see-no-gap'] } },
]

test.each(Object.values(checks))('$name: $bounds', check => {
  const used = new Set<string>()
  for (const view of views) {
    const limits = new Proxy(view.bounds, {
      get(all, name) {
        used.add(String(name))
        return Reflect.get(all, name)
      },
    })
    check.judge({ ...view, bounds: limits })
  }
  expect([...used].filter(name => name !== ofTheHost || check.bounds.includes(name)).sort()).toEqual(
    check.bounds.toSorted(),
  )
})
