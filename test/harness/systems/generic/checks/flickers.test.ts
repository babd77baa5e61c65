// Answers that the sampler's repetition contradicts neither fail a cluster nor pass it.
import { expect, test } from 'vitest'
import { judgeScenario } from '../../../../../harness/systems/checks.ts'
import { sample, sampleSeries } from '../../../checks/literal.ts'
import { off, viewOf } from '../quorum/minority.ts'

/** From each of these times, the primary is sampled after each delay. Only the last of those answers is right. */
function recoveryWith(wrong, times, delays) {
  const answer = (node, seconds, changed = {}) =>
    ['flight', 'word'].map(probe =>
      sample(seconds, probe, { holds: node === 'n2', whole: true, ...changed }, { node, tookMs: 20 }),
    )
  const usual = sampleSeries(0, 70, 2000, seconds => [answer('n1', seconds), answer('n2', seconds)]).flat()
  const odd = times.flatMap(from =>
    delays.map((delay, index) => answer('n2', from + delay, index < delays.length - 1 && wrong)),
  )
  const [{ verdict, why }] = judgeScenario(
    viewOf([off('n1', 10, 20), ...usual, ...odd], { size: 2, bounds: { convergenceMs: 30_000 } }),
    ['cluster-converges'],
  )
  return `${verdict}: ${why}`
}

const unhealthy = { whole: false, failures: { whole: 'exited 1: empty reply' } }
const thrice = [40.2, 48.2, 56.2]

test('recurring failures that are gone at once are the problem of the command', () => {
  expect(recoveryWith(unhealthy, thrice, [0, 0.03])).toMatch(
    /^unknown: `healthCheck` flickers: 3 of .* On n2 it exited 1: empty reply/,
  )
})

test.each([
  ['that last for over a second', [0, 0.03, 1.1]],
  ['that nothing contradicted at once', [0, 0.5]],
])('failures %s fail the cluster', (_, delays) => {
  expect(recoveryWith(unhealthy, thrice, delays)).toMatch(/^fail: .*n2 fails its health check/)
})

test('a role that flickers is the problem of its command too', () => {
  expect(recoveryWith({ holds: false }, [39.99, 47.99, 55.99], [0, 0.03])).toMatch(/^unknown: `isPrimary` flickers/)
})
