// The changes that the runs have left on the cluster, for the pages to sign and the spreadsheet.
import { remainingTitle, sayMadeIn, sayUndo, whyItRemains, changesToShow } from '../verdict/remaining-changes.ts'
import { small, subheading, type Block, type Table } from './blocks.ts'
import type { AcceptanceReport } from './report.ts'

export function remainingChanges(report: AcceptanceReport): Block[] {
  const table = changeTable(report)
  return table.rows.length > 0 ? [subheading(report.words.translate(remainingTitle)), table] : []
}

export function changeTable({ runs, words: { t, translate } }: AcceptanceReport): Table {
  return {
    kind: 'table',
    columns: [
      [t('run'), 8],
      [t('step'), 18],
      [t('node'), 12],
      [t('remaining-changes'), 31],
      [t('reason'), 31],
    ],
    rows: runs.flatMap(({ label, judged: { verdict, remainingChanges: changes } }) =>
      changesToShow(changes, verdict === 'pass').map(change => [
        [label],
        [translate(sayMadeIn(change))],
        [change.node],
        [{ text: change.what, style: 'mono' as const }],
        [translate(whyItRemains[change.why]), small(change.undo && translate(sayUndo(change.undo)))],
      ]),
    ),
  }
}
