// Labels a failure that already has a ticket. The label changes no verdict and no exit code.
import { html, type Markup } from './markup.ts'
import { displayId } from '../../harness/history/stored-ids.ts'

export interface KnownFailure {
  check: string
  /** absent: in every scenario */
  scenario?: string
  /** an id or a URL */
  ticket: string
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
  const { ticket } = known
  const shown = /^https?:\/\/\S+$/i.test(ticket) ? html`<a href="${ticket}" rel="noreferrer">${ticket}</a>` : ticket
  return html` <span class="known">Known: ${shown}</span>`
}
