// Writes the files of an acceptance report: first the annex, one volume at a time, because the digest covers it.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { annexVolumes } from '../../../reports/acceptance/annex.ts'
import { sha256, type Listed } from '../../../reports/acceptance/evidence-list.ts'
import { renderAcceptanceReport, type AcceptanceOptions } from '../../../reports/acceptance/index.ts'
import type { AcceptanceReport } from '../../../reports/acceptance/report.ts'
import { sheetsOf } from '../../../reports/acceptance/sheets.ts'
import type { Printer } from './print.ts'

export interface WrittenReport {
  decision: string
  reasons: string[]
  seal: string
  /** a PDF is null if it could not be printed */
  files: {
    html: string
    pdf: string | null
    docx: string
    xlsx: string
    annex: { html: string; pdf: string | null }[]
    record: string
  }
}

export async function writeReportFiles(
  out: string,
  report: AcceptanceReport,
  options: AcceptanceOptions,
  printer: Pick<Printer, 'print'>,
): Promise<WrittenReport> {
  const write = (name: string, content: string | Buffer): string => {
    writeFileSync(join(out, name), content)
    return join(out, name)
  }
  const listed: Listed[] = []
  const writeListed = (path: string, content: string | Buffer): string => {
    listed.push({ path, bytes: Buffer.byteLength(content), sha256: sha256(content) })
    return write(path, content)
  }
  const annex: WrittenReport['files']['annex'] = []
  for (const { name, page, anchors } of annexVolumes(report)) {
    const pdf = await printer.print(page, anchors)
    annex.push({ html: writeListed(`${name}.html`, page()), pdf: pdf ? writeListed(`${name}.pdf`, pdf) : null })
  }
  const { html, sealed, decision, reasons } = renderAcceptanceReport(report, options, listed)
  const pdf = await printer.print(() => html)
  const { seal, content } = sealed(pdf)
  // The libraries are large, and no other command needs them.
  const { wordFile } = await import('../../../reports/acceptance/word.ts')
  const { spreadsheet } = await import('../../../reports/acceptance/spreadsheet.ts')
  const files = {
    html: write('book.html', html),
    pdf: pdf ? write('book.pdf', pdf) : null,
    docx: write('book.docx', await wordFile(report, seal)),
    xlsx: write('results.xlsx', await spreadsheet(sheetsOf(report, seal), report)),
    annex,
    record: write('book.json', content),
  }
  return { decision, reasons, seal, files }
}
