// Labels a failure that already has a ticket, from `report --known` or from the run's expected failures.
import { html, type Markup } from './markup.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import type { Reason } from '../verdict/reasons.ts'

export interface KnownFailure {
  check: string
  /** absent: in every scenario */
  scenario?: string
  /** an id or a URL */
  ticket: string
  isExpected?: true
}

export function expectedAsKnown(scenarios: { id: string; reasons: Reason[] }[]): KnownFailure[] {
  return scenarios.flatMap(({ id: scenario, reasons }) =>
    reasons.flatMap(({ check, expected }) =>
      check && expected ? { scenario, check, ticket: expected, isExpected: true as const } : [],
    ),
  )
}

/** An entry for this scenario wins over one for every scenario. */
export function knownAs(known: KnownFailure[], scenario: string, check: string | undefined): KnownFailure | undefined {
  const isSame = (kind: 'check' | 'scenario', typed: string | undefined, id = ''): boolean =>
    [id, displayId(kind, id)].some(form => form.toLowerCase() === typed?.toLowerCase())
  const entries = known.filter(entry => isSame('check', entry.check, check))
  return (
    entries.find(entry => isSame('scenario', entry.scenario, scenario)) ??
    entries.find(entry => entry.scenario === undefined)
  )
}

export function knownLabel(known: KnownFailure | undefined): Markup | false {
  if (!known) return false
  const { ticket, isExpected } = known
  const shown = /^https?:\/\/\S+$/i.test(ticket) ? html`<a href="${ticket}" rel="noreferrer">${ticket}</a>` : ticket
  return html` <span class="known">${isExpected ? 'Expected' : 'Known'}: ${shown}</span>`
}
