// Runs slow probes, such as a console command or a page load, one sample at a time on a fixed schedule.
import { AccessError } from '../access.ts'
import { Unreadable } from '../unreadable.ts'
import { now, type RunClock } from '../time/clock.ts'
import { wireWord } from '../endpoints/wire-error.ts'
import { rounded, type Emit } from './samples.ts'
import { everyPeriod } from './schedule.ts'

export interface Sampling {
  clock: RunClock
  emit: Emit
  signal: AbortSignal
}

/**
 * Takes a sample every `periodMs`, or every `whileFailingMs` after an error. Samples that fall due while one is still
 * running are skipped; its `tookMs` shows the gap.
 */
export function sampleEvery(
  periodMs: number,
  who: { probe: string; node?: string; from?: string },
  sample: (signal: AbortSignal) => Promise<unknown>,
  { clock, emit, signal, restAfterMs }: Sampling & { restAfterMs?: (tookMs: number) => number },
  whileFailingMs = periodMs,
): void {
  let busy = false
  let due = -Infinity
  everyPeriod(
    whileFailingMs,
    ({ t, slipMs }) => {
      if (busy || t < due) return
      busy = true
      const record = (seen: { value: unknown } | { error: string }): void => {
        busy = false
        // Aim half a tick early, so that timer jitter cannot skip a tick.
        due = 'error' in seen ? t : t + periodMs - whileFailingMs / 2
        if (restAfterMs) due = Math.max(due, t + restAfterMs(now(clock) - t))
        // Discard a sample that Haywire itself aborted.
        if (!signal.aborted) emit({ t, ...who, tookMs: rounded(now(clock) - t), slipMs: rounded(slipMs), ...seen })
      }
      sample(signal).then(
        value => record({ value }),
        (error: unknown) => record({ error: shortly(error) }),
      )
    },
    { clock, signal },
  )
}

const kinds: Record<AccessError['kind'], string> = {
  unreachable: 'unreachable',
  'refused-login': 'refused login',
  'changed-host-key': 'changed host key',
  timeout: 'timeout',
  broken: 'reset',
  'host-changed': 'host changed',
  missing: 'missing',
  question: 'unexpected question',
}

/** An error in one line, as a sample records it. */
export function shortly(error: unknown): string {
  // The node has answered, so this must not read like a broken connection.
  if (error instanceof Unreadable) return error.message
  if (error instanceof AccessError) return kinds[error.kind]
  return wireWord(error).split('\n')[0] ?? ''
}

/** Whether a sample's error is about reaching the node, rather than something that the node said. */
export function isSilence(error: string | undefined): boolean {
  return Object.values(kinds).some(kind => kind === error)
}
