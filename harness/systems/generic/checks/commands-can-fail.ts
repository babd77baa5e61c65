// Faults are negative controls: a command that succeeds where it must fail has checked nothing.
import { unknown, type Check, type ScenarioView } from '../../../check.ts'
import { dataNodesIn, memoized } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, healBegan, type FaultTimeline, isReboot } from '../../../checks/analysis/faults.ts'
import { conclude, finding, type Finding } from '../../../checks/analysis/findings.ts'
import { attemptsOf, ledgerOf, type Operation } from '../../../checks/analysis/ledger.ts'
import { isDown } from '../../../checks/analysis/losses.ts'
import { takenIn } from '../../../checks/analysis/samples.ts'
import { fromTo } from '../../../checks/analysis/format.ts'
import type { TimeWindow } from '../../../checks/analysis/windows.ts'
import type { ReactiveCheck } from '../../../checks/judge.ts'
import { costCaveats, remoteCaveats } from '../sampler/caveats.ts'
import { calibrationsIn } from '../sampler/pace.ts'
import { records } from '../writes.ts'
import { blindEndpoints } from './blind-endpoints.ts'
import { standbyUntil, wordsOf } from './readings.ts'

/** It never fails, because the problem is the command's. It is listed only if it has found one. */
export const commandsCanFail: ReactiveCheck = {
  name: 'commands-can-fail',
  title: 'Commands can fail',
  topic: 'negative controls',
  statement: 'The health check fails if a node is stopped, and a request or write fails if no node can accept it.',
  bounds: [],
  applies: () => false,
  alsoIf: view => problemsIn(view).length > 0,
  judge: view =>
    conclude({ broken: [], missing: problemsIn(view), seen: () => finding('no command succeeded where it must fail') }),
  measure: view => ({
    caveats: [costCaveats, remoteCaveats].flatMap(caveatsOf => caveatsOf(calibrationsIn(view))),
  }),
}

/** Keeps a check from blaming the cluster for writes that only the command acknowledged. */
export function doubtingWrites(check: Check): Check {
  return {
    ...check,
    judge(view) {
      const verdict = check.judge(view)
      const [proof] = verdict.verdict === 'fail' ? writesWithoutNodes(view) : []
      const isDoubted = verdict.verdict === 'fail' && (proof ?? writesWithoutPrimary(view)[0])
      if (!isDoubted || check.judge(withoutOperations(view)).verdict === 'fail') return verdict
      if (proof) return unknown(proof.why, ...proof.at)
      const doubt = '; `write` never failed, even without a primary, so first check that it can'
      return { ...verdict, why: verdict.why + doubt, ...(verdict.short && { short: verdict.short + doubt }) }
    },
  }
}

const problemsIn = memoized((view): Finding[] => [
  ...healthOnStoppedNodes(view).slice(0, 1),
  ...blindEndpoints(view).slice(0, 1),
  ...[...writesWithoutNodes(view), ...writesWithoutPrimary(view)].slice(0, 1),
])

/** A cluster-wide command may pass on the stopped node. It shows the return only if a peer's fails until the heal. */
function healthOnStoppedNodes(view: ScenarioView): Finding[] {
  return faultsOf(view)
    .filter(({ mechanism }) => mechanism === 'node-stop')
    .flatMap(stop => {
      const { from, to } = inForce([stop])
      const readings = wordsOf(view).find(({ node }) => node === stop.node)?.readings ?? []
      const answers = takenIn({ from, to }, readings).map(({ value }) => value?.whole)
      // A command that hangs on a stopped node does tell it from a running one.
      if (answers.includes(false) || answers.filter(Boolean).length <= Math.max(1, answers.length / 2)) return []
      if (wordsOf(view).some(peer => takenIn({ from, to }, peer.readings).at(-1)?.value?.whole === false)) return []
      const why = `\`healthCheck\` has checked nothing: it kept exiting 0 while ${stop.node} was stopped`
      return finding(`${why}, ${fromTo(from, to)}. Make it test the service on its own node`, from, to)
    })
}

const writesWithoutNodes = memoized((view): Finding[] =>
  downsOf(view).flatMap(({ began }) => {
    const together = downsOf(view).filter(other => other.began <= began && began < ended(other))
    if (!dataNodesIn(view).every(name => together.some(({ node }) => node === name))) return []
    return uncheckedWrites(acknowledgedIn(view, inForce(together)), 'all nodes were down')
  }),
)

/** Some clusters accept writes without a primary. Finding the records proves that this is one. */
const writesWithoutPrimary = memoized((view): Finding[] => {
  if (attemptsOf(view, records).some(({ outcome, completed }) => outcome !== 'ok' && completed < Infinity)) return []
  const { made, reads } = ledgerOf(view, records)
  const found = new Set(reads.flatMap(({ names }) => names.flatMap(name => made.get(name)?.acknowledged ?? [])))
  return downsOf(view).flatMap(fault => {
    const window = inForce([fault])
    const others = wordsOf(view).filter(({ node }) => node !== fault.node && dataNodesIn(view).includes(node))
    const to = Math.min(...others.map(({ readings }) => standbyUntil(takenIn(window, readings))))
    const writes = others.length > 0 ? acknowledgedIn(view, { ...window, to }) : []
    if (writes.some(write => found.has(write))) return []
    return uncheckedWrites(
      writes,
      `no node was primary, and ${reads.length > 0 ? 'the records are missing' : 'no `read` shows the records'}`,
    )
  })
})

function uncheckedWrites(writes: Operation[], situation: string): Finding[] {
  const [first, last] = [writes[0], writes.at(-1)]
  if (!first || !last || first === last) return []
  const when = fromTo(first.invoked, last.completed)
  const why = `\`write\` has checked nothing: it succeeded ${writes.length} times ${when}`
  return [finding(`${why}, while ${situation}. Make it fail unless the cluster confirms the write`, first.invoked)]
}

function acknowledgedIn(view: ScenarioView, { from, to }: TimeWindow): Operation[] {
  return attemptsOf(view, records).filter(one => one.outcome === 'ok' && one.invoked > from && one.completed < to)
}

function downsOf(view: ScenarioView): FaultTimeline[] {
  return faultsOf(view).filter(fault => isDown(fault.effect) && !isReboot(fault) && ended(fault) < Infinity)
}

function inForce(faults: FaultTimeline[]): TimeWindow {
  return {
    from: Math.max(...faults.map(({ phases }) => phases.proven ?? Infinity)),
    to: Math.min(...faults.map(healBegan)),
  }
}

const withoutOperations = memoized((view): ScenarioView => ({
  ...view,
  events: view.events.filter(({ type }) => type !== 'op'),
}))
