// The section of report.html that says what the verdict does not cover, and which tolerances were applied.
import { sayCheck } from '../verdict/check-titles.ts'
import { lacking, type NotChecked, type RunScope } from '../verdict/scope.ts'
import { notTestedLines, type Places } from '../verdict/untested.ts'
import { html, withCode, type Markup } from './markup.ts'
import { expectedLines } from '../verdict/qualified.ts'

export function scopeSection(scope: RunScope, places: Places = []): Markup | false {
  const { notChecked, skipped, caveats, tolerances } = scope
  const parts = [
    part('Expected failures', expectedLines(scope)),
    part(
      'Not checked',
      [...Map.groupBy(lacking(notChecked), ({ why }) => why)].map(([why, items]) => `${sayChecks(items)}: ${why}`),
    ),
    part('Left out on purpose', notTestedLines(scope, places, sayChecks)),
    part(
      'Scenarios skipped',
      [...Map.groupBy(skipped, ({ why }) => why)].map(([why, all]) =>
        named(
          all.map(({ id }) => id),
          why,
        ),
      ),
    ),
    part('Notes', caveats),
    part(
      'Tolerances applied',
      tolerances.map(({ name, check, allows, reason }) =>
        named([name], `applied in ${check}${allows && `. Allows: ${allows}. ${reason}`}`),
      ),
    ),
  ].filter(part => part !== false)
  return (
    parts.length > 0 &&
    html`<section class="card" id="scope"><h2>Scope of this verdict</h2><dl class="facts">${parts}</dl></section>`
  )
}

function sayChecks(items: NotChecked[]): string {
  return [...new Set(items.map(item => ('check' in item ? sayCheck(item) : item.assertion)))].join(', ')
}

function part(title: string, items: (Markup | string)[]): Markup | false {
  return (
    items.length > 0 &&
    html`<div class="wide"><dt>${title}</dt><dd><ul>${items.map(item => html`<li>${typeof item === 'string' ? withCode(item) : item}</li>`)}</ul></dd></div>`
  )
}

function named(names: string[], why: string): Markup {
  return html`<span class="mono">${[...new Set(names)].join(', ')}</span>: ${withCode(why)}`
}
