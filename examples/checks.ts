// A check of your own: a function that judges the recorded history.
import { defineCheck, fail, observations, pass, unknown } from 'haywire/checks'

export const sameConfiguration = defineCheck({
  name: 'same-configuration',
  title: 'No configuration drift', // for summaries; default: the name as words
  description: 'All nodes have the same nginx configuration.',
  judge(history) {
    const [first, ...others] = observations(history, 'configuration')
    if (others.length === 0) return unknown('only one node was observed')
    const other = others.find(({ value }) => value !== first.value)
    if (other) return fail(`${first.node} has checksum ${first.value}, but ${other.node} has ${other.value}`, other.t)
    return pass(`all nodes have checksum ${first.value}`)
  },
})
