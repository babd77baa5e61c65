// The evidence below a numbered step on the pages to sign: the lines that were judged, screenshots and photos.
import { Exhibits, judgedLinesOf } from '../evidence.ts'
import type { StepResults } from '../test-plan/steps.ts'
import { small, type Cell } from './blocks.ts'
import type { ReportWording } from './report.ts'

/** The annex has more of them, with their headings. */
const mostLines = 12
/** For one step: enough for a photo from a phone. */
const picturesBytes = 12_000_000

/** A cell for each output or picture. If a step passed on several nodes, the first page stands for the others. */
export function judgedEvidence(
  { evidence, result, attested }: StepResults,
  folder: string,
  { t, translate }: ReportWording,
): Cell[] {
  const files = new Exhibits(folder, picturesBytes)
  const all = evidence.map(one => ({
    ...files.read(one),
    title: translate(one.title),
    judgedLines: one.judgedLines,
    isText: one.contentType === 'text/plain',
  }))
  const pictures = all.filter(one => one.kind === 'picture')
  const shown = result === 'pass' && !attested ? pictures.slice(0, 1) : pictures
  const others = all.filter(
    one => one.kind !== 'picture' && !(result === 'pass' && pictures.some(({ title }) => title === one.title)),
  )
  const alike = Map.groupBy(others, one => judgedLinesOf(one).join('\n'))
  const outputs = Array.from(alike, ([text, those]): Cell => {
    // A failure may have no line to show, because the expected text was missing.
    if (text === '')
      return those.map(({ isText, title, path }) => (!isText || result !== 'pass') && small(`${title}: ${path}`))
    const more = (those[0]?.judgedLines?.length ?? 0) - mostLines
    return [
      small(those.map(({ title }) => title).join('; ')),
      { text: text.split('\n').slice(0, mostLines).join('\n'), style: 'output' },
      more > 0 && small(t('more-lines', { number: more })),
    ]
  })
  const leftOut = pictures.length - shown.length
  return [
    ...outputs.filter(cell => cell.some(Boolean)),
    ...shown.map((picture): Cell => [
      { text: picture.isCropped ? t('cropped', { title: picture.title }) : picture.title, picture },
      leftOut > 0 && small(t('more-screenshots', { number: leftOut })),
    ]),
  ]
}
