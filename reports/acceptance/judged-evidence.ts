// The evidence below a numbered step on the pages to sign: the lines that were judged, screenshots and photos.
import type { Evidence } from '../../harness/history/history.ts'
import { judgedLinesOf, type Exhibits } from '../evidence.ts'
import { small, type Cell } from './blocks.ts'
import type { ReportWording } from './report.ts'

/** The annex has more of them, with the lines around them. */
const mostLines = 12

export function judgedEvidence(evidence: Evidence[], files: Exhibits, { t, translate }: ReportWording): Cell {
  return evidence.flatMap((one): Cell => {
    const exhibit = files.read(one)
    const title = translate(one.title)
    if (exhibit.kind === 'picture') return [{ text: title, picture: exhibit.dataUri }]
    if (exhibit.kind === 'file') return [small(`${title}: ${one.path}`)]
    const lines = judgedLinesOf(exhibit).slice(0, mostLines)
    const more = (one.judgedLines?.length ?? 0) - lines.length
    if (lines.length === 0) return []
    return [
      small(title),
      { text: lines.join('\n'), style: 'output' },
      more > 0 && small(t('and-more', { number: more })),
    ]
  })
}
