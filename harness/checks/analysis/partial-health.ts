// A shared endpoint that keeps failing a share of its requests is not healthy, however brief each failure is.
import { sayShare, type Share } from '../../presentation.ts'
import { settlesMs } from '../tolerances/outages.ts'
import { runsOf, type Sample, type SampleRun } from './samples.ts'
import { againstBaseline, deadBackendShare, normalAfter } from './shares.ts'
import { during } from './sorted.ts'

/** Lost packets do not come this often in close succession. */
const fewestRuns = 10

/** Marks every sample of such a period as bad, unless the endpoint failed about as often before `faultAt`. */
export function withPartialFailure(samples: Sample[], faultAt: number): Sample[] {
  const marked = new Map<Sample, Sample>()
  for (const runs of chainsIn(samples).filter(({ length }) => length >= fewestRuns)) {
    const failed = runs.flatMap(run => run.samples)
    const all = during({ from: failed[0]?.t ?? NaN, to: failed.at(-1)?.t ?? NaN }, samples)
    const share = shareIn(all)
    const usual = shareIn(samples.filter(({ end }) => end < faultAt))
    if (share.failed < deadBackendShare * share.attempts || againstBaseline(share, usual) !== 'worse') continue
    const why = `${failed[0]?.why} in ${sayShare(share)} attempts`
    const timedOut = failed.every(one => one.timedOut)
    for (const sample of all) marked.set(sample, { ...sample, state: 'bad', why, timedOut })
  }
  return marked.size === 0 ? samples : samples.map(sample => marked.get(sample) ?? sample)
}

function shareIn(samples: Sample[]): Share {
  return { failed: samples.filter(({ state }) => state === 'bad').length, attempts: samples.length }
}

/** Groups the runs of failures that have no normal service between them. */
function chainsIn(samples: Sample[]): SampleRun[][] {
  const chains: SampleRun[][] = []
  let from = -Infinity
  for (const run of runsOf(samples, 'bad')) {
    const isApart = run.from - from > settlesMs && during({ from, to: run.from }, samples).length > normalAfter
    if (isApart || chains.length === 0) chains.push([])
    chains.at(-1)?.push(run)
    from = run.to
  }
  return chains
}
