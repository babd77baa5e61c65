// How far a node's wall clock may have moved during a scenario without counting as leaked state.
import type { ScenarioView } from '../../check.ts'
import { bootProbe } from '../../leases/boot.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { isRecord, readingsOf } from '../analysis/evidence.ts'
import type { Audit } from '../analysis/node-state.ts'

const correctionMs = 500
const hardwareClockStepMs = 1000
/** Readings that are less exact than this together could hide a clock that was left wrong. */
const mostErrorMs = 1000

export const clockCorrection: Tolerance = {
  name: 'clock-correction',
  allows:
    `a node's clock that has moved by at most ${sayMs(correctionMs)} at the end of the scenario, ` +
    `plus the error of the two readings, up to ${sayMs(mostErrorMs)}`,
  reason: 'NTP corrects a clock by small steps.',
}

export const clockSetAtBoot: Tolerance = {
  name: 'clock-set-at-boot',
  allows: `another ${sayMs(hardwareClockStepMs)} for the clock of a real node that has rebooted`,
  reason: 'Linux sets its clock at boot from the hardware clock, which counts whole seconds.',
}

/** The tolerance that explains how the node's clock has moved. Undefined if it has not moved, or too far. */
export function clockToleranceFor(view: ScenarioView, audit: Audit): Tolerance | undefined {
  return toleranceWithin(Math.min(errorOf(audit), mostErrorMs), view, audit)
}

/** Whether the clock seems to have moved too far, but slow readings could explain that. */
export function isClockUnclear(view: ScenarioView, audit: Audit): boolean {
  return !clockToleranceFor(view, audit) && toleranceWithin(errorOf(audit), view, audit) !== undefined
}

function errorOf({ before, after }: Audit): number {
  return Number(before?.fields.clockErrorMs ?? 0) + Number(after?.fields.clockErrorMs ?? 0)
}

function toleranceWithin(errorMs: number, view: ScenarioView, { node, before, after }: Audit): Tolerance | undefined {
  const movedMs = Math.abs(Number(after?.fields.clockOffsetMs) - Number(before?.fields.clockOffsetMs))
  const allowedMs = correctionMs + errorMs
  if (movedMs === 0) return undefined
  if (movedMs <= allowedMs) return clockCorrection
  const wasSet = view.run?.target?.twin === false && hasRebooted(view, node)
  return wasSet && movedMs <= allowedMs + hardwareClockStepMs ? clockSetAtBoot : undefined
}

function hasRebooted(view: ScenarioView, node: string): boolean {
  const { readings } = readingsOf(view, { probe: bootProbe, node }, value => (isRecord(value) ? value.boot : undefined))
  return new Set(readings.flatMap(({ value }) => value ?? [])).size > 1
}
