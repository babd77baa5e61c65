// A check of your own: a function that judges the recorded history.
import { defineCheck, fail, observations, pass, unknown } from 'haywire/checks'

export const sameConfiguration = defineCheck({
  name: 'same-configuration',
  description: 'All nodes have the same nginx configuration when no fault is in effect.',
  judge(history) {
    const [first, ...others] = observations(history, 'configuration').filter(seen => !seen.duringFault)
    if (!first || others.length === 0) return unknown('there are no two checksums to compare')
    const other = others.find(seen => seen.value !== first.value)
    if (other) return fail(`${first.node} had ${first.value}, but ${other.node} had ${other.value}`, other.t)
    return pass(`all ${others.length + 1} checksums are ${first.value}`)
  },
})
