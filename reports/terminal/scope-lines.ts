// Says what a verdict does not cover: in full, or as the notes that fit into the summary of a pass.
import { isServiceId } from '../../harness/target/untested.ts'
import { oneLine } from '../redact.ts'
import { count, sayFirst } from '../say.ts'
import { lacking, notCheckedName, notCheckedTitle, type Scope } from '../verdict/scope.ts'
import { notTestedLines, type Places } from '../verdict/untested.ts'
import { sayExemption } from '../../harness/scenario/exemption.ts'

const shownGroups = 6

/** What the verdict does not cover. */
export function scopeLines({ notChecked, exemptions = [], caveats, tolerances }: Scope): string[] {
  const groups = [...Map.groupBy(notChecked, ({ why }) => why)]
  return [
    ...groups
      .slice(0, shownGroups)
      .map(([why, items]) => `not checked: ${sayFirst([...new Set(items.map(notCheckedTitle))], 6)} (${why})`),
    ...rest(groups.length - shownGroups, 'reason').map(more => `not checked: ${more}`),
    ...Array.from(
      Map.groupBy(exemptions, sayExemption),
      ([when, items]) => `exempt: ${sayFirst([...new Set(items.map(notCheckedTitle))], 6)} (${when})`,
    ),
    ...caveats.map(caveat => `note: ${caveat}`),
    ...new Set(tolerances.map(({ name, allows }) => `tolerated: ${allows || name}`)),
  ].map(oneLine)
}

/** The services that were left out, in one line, because a headline has room only for the most important checks. */
export function untestedLine({ notChecked }: Scope): string[] {
  const ids = [...new Set(lacking(notChecked).map(notCheckedName).filter(isServiceId))]
  return ids.length > 0 ? [oneLine(`not checked: ${sayFirst(ids, 6)}`)] : []
}

/** What a pass did not test, and how it is weaker than it looks. Each of the two gets a line even without room. */
export function passLines(scope: Scope, places: Places, room: number): string[] {
  const untested = fitted(notTestedLines(scope, places), room - Math.min(1, scope.caveats.length))
  return [...untested, ...noteLines(scope, room - untested.length)]
}

/** The remedy that ends a note in parentheses is left to the report. */
function noteLines({ caveats }: Scope, room: number): string[] {
  const notes = caveats.map(caveat => `note: ${caveat.replace(/ \([^()]*`[^()]*\)$/, '')}`)
  return fitted(notes, room, 'note')
}

function fitted(lines: string[], room: number, thing?: string): string[] {
  const shown = lines.slice(0, Math.max(1, room)).map(oneLine)
  const more = rest(lines.length - shown.length, thing)
  return shown.map((line, index) => [line, ...(index === shown.length - 1 ? more : [])].join('; '))
}

function rest(number: number, thing?: string): string[] {
  return number > 0 ? [`and ${thing ? count(number, `more ${thing}`) : `${number} more`}, in the report`] : []
}
