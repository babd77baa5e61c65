// A status may lag behind a change of the primary. Once it has caught up, it must keep answering and stay right.
import type { ScenarioView } from '../../../check.ts'
import { evidenceOf, type ProbeReading } from '../../../checks/analysis/evidence.ts'
import { faultsOf } from '../../../checks/analysis/faults.ts'
import { finding, type Finding } from '../../../checks/analysis/findings.ts'
import { phaseAt, timelineOf } from '../../../checks/analysis/phases.ts'
import { sampleOf, takenIn, type Sample } from '../../../checks/analysis/samples.ts'
import { fromTo } from '../../../checks/analysis/format.ts'
import { countWhile } from '../../../checks/analysis/sorted.ts'
import type { TimeWindow } from '../../../checks/analysis/windows.ts'
import { wordsOf } from '../checks/readings.ts'
import { checkByMoment } from './checks.ts'

export interface Status {
  surface: string
  readings: ProbeReading<{ primary?: string | null; failure?: string }>[]
  /** when its node could know the primary */
  informed: TimeWindow[]
}

/** The phases in which it was too seldom right to count as evidence. */
export function doubtsAbout(view: ScenarioView, status: Status): Finding[] {
  const terms = termsOf(view, status)
  const { phases } = timelineOf(view)
  const doubts = terms.flatMap(({ samples }) => {
    const caughtUp = samples.find(isGood)?.t ?? Infinity
    return phases.flatMap(phase => {
      const due = takenIn(phase, samples).filter(({ t }) => t >= caughtUp)
      const lost = due.filter(sample => !isGood(sample)).length
      return lost > 2 && lost >= due.length / 3 ? [doubt(status, due)] : []
    })
  })
  const last = phases.at(-1)
  if (doubts.length > 0 || last?.name !== 'recovered') return doubts
  const final = takenIn(last, terms.at(-1)?.samples ?? [])
  const tail = final.slice(final.findLastIndex(isGood) + 1)
  return tail.length > 1 && !wasAwaited(view, tail) ? [doubt(status, tail)] : []
}

function isGood({ state }: Sample): boolean {
  return state === 'good'
}

function doubt({ surface }: Status, samples: Sample[]): Finding {
  const [from, to] = [samples[0]?.t ?? 0, samples.at(-1)?.t ?? 0]
  const counted = `${samples.filter(isGood).length} of ${samples.length} readings ${fromTo(from, to)}`
  const why = samples.findLast(sample => !isGood(sample))?.why
  return finding(`${surface} proves nothing, because it named the primary in ${counted}: it ${why}`, from, to)
}

/** The assertions after recovery wait for a status that lags, and may see it catch up before the next sample does. */
function wasAwaited(view: ScenarioView, tail: Sample[]): boolean {
  const steps = evidenceOf(view).steps.filter(({ check }) => check === checkByMoment.after.name)
  const latest = tail.at(-1)?.t ?? 0
  const begun = new Set(steps.flatMap(({ phase, step, t }) => (phase === 'begin' && t < latest ? step : [])))
  return steps.some(({ step, outcome, t }) => begun.has(step) && outcome === 'pass' && t > latest)
}

/** Its samples while the cluster was settled, split wherever a fault or a new primary lets it lag again. */
function termsOf(view: ScenarioView, { readings, informed }: Status): { primary: string; samples: Sample[] }[] {
  const terms: { primary: string; faults: number; samples: Sample[] }[] = []
  for (const reading of informed.flatMap(window => takenIn(window, readings))) {
    const { name, to } = phaseAt(view, reading.t)
    const primary = primaryDuring(view, reading)
    if (name === 'faulted' || name === 'rejoining' || reading.end > to || primary === undefined) continue
    const { primary: named, failure = 'named no primary' } = reading.value ?? {}
    const sample = named
      ? sampleOf(reading, named === primary ? undefined : `named ${named}`)
      : { ...sampleOf(reading, null), why: failure }
    const faults = countWhile(faultsOf(view), ({ began }) => began <= reading.t)
    const term = terms.at(-1)
    if (term?.primary === primary && term.faults === faults) term.samples.push(sample)
    else terms.push({ primary, faults, samples: [sample] })
  }
  return terms
}

/** The only node on which `isPrimary` held both before and after a reading. */
function primaryDuring(view: ScenarioView, { t, end }: Pick<Sample, 't' | 'end'>): string | undefined {
  const [primary, other] = wordsOf(view).filter(({ readings }) => {
    const before = readings[countWhile(readings, one => one.t <= t) - 1]
    const after = readings[countWhile(readings, one => one.t < end)] ?? before
    return before?.value?.holds && after?.value?.holds
  })
  return other ? undefined : primary?.node
}
