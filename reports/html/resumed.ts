// Says that a suite was resumed, and links to every attempt at the scenarios that ran more than once.
import type { RunFile } from '../run-file.ts'
import { html, type Markup } from './markup.ts'
import { endingWords } from './words.ts'

export function resumedNotice({ scenarios }: Pick<RunFile, 'scenarios'>): Markup | false {
  if (!scenarios.some(({ attempts }) => attempts)) return false
  const repeated = scenarios.map(({ id, title = id, attempts = [] }) => {
    const links = attempts.map(
      ({ folder, verdict }, index) =>
        html`${index > 0 && ', then '}<a href="${folder}/report.html#${id}">${endingWords[verdict].toLowerCase()}</a>`,
    )
    return links.length > 1 && html`<br>Attempts at “${title}”: ${links}.`
  })
  return html`<p class="lead">The run was resumed. This verdict and the list of scenarios cover all of its parts.
${repeated}</p>`
}
