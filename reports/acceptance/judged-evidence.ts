// The evidence below a numbered step on the pages to sign: the lines that were judged, screenshots and photos.
import { Exhibits, judgedLinesOf } from '../evidence.ts'
import type { StepResults } from '../test-plan/steps.ts'
import { small, type Cell } from './blocks.ts'
import { cut, type ReportWording } from './report.ts'

/** The annex has more of them, with the lines around them. */
const mostLines = 12
/** For one step: enough for a photo from a phone. */
const picturesBytes = 12_000_000

export function judgedEvidence(
  { evidence, result, observed }: StepResults,
  folder: string,
  { t, translate }: ReportWording,
): Cell {
  const files = new Exhibits(folder, picturesBytes)
  const hasPicture = evidence.some(({ contentType }) => contentType.startsWith('image/'))
  const quoted = observed.map(text => cut(text, 400)).join(' ')
  const isQuoted = (line: string): boolean => quoted.includes(line.trim().split(/\s+/).slice(1).join(' '))
  return evidence.flatMap((one): Cell => {
    const exhibit = files.read(one)
    const title = translate(one.title)
    if (exhibit.kind === 'picture') return [{ text: title, picture: exhibit.dataUri }]
    const lines = judgedLinesOf(exhibit).slice(0, mostLines)
    const more = (one.judgedLines?.length ?? 0) - lines.length
    // A failure may have no line to show, because the expected text was missing.
    if (lines.length === 0) return exhibit.kind === 'file' || result !== 'pass' ? [small(`${title}: ${one.path}`)] : []
    // The step's own row already has these lines of the page, without their numbers.
    if (hasPicture && more <= 0 && lines.every(isQuoted)) return []
    return [
      small(title),
      { text: lines.join('\n'), style: 'output' },
      more > 0 && small(t('and-more', { number: more })),
    ]
  })
}
