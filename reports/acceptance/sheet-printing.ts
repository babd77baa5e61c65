// The print settings of a spreadsheet: one page wide, with the head row, the document and a number on every page.
import type { Feature, FileContent } from 'write-excel-file/node'
import {
  escapeXString,
  getOrderOfSiblings,
  insertElementMarkupAccordingToOrderOfSiblings,
  sanitizeTextContent,
} from 'write-excel-file/utility'
import { oneLine } from '../redact.ts'
import type { AcceptanceReport } from './report.ts'

export type Printing = Pick<AcceptanceReport, 'paper' | 'document'>

const paperSizes = { letter: 1, a4: 9 }
const sheetFile = 'xl/worksheets/sheet{id}.xml'
/** Excel refuses a footer of more than 255 characters, in which an ampersand is doubled. */
const longestDocument = 100

export function printSettings({ paper, document }: Printing): Feature<FileContent | string> {
  const name = oneLine(document.slice(0, longestDocument)).replaceAll('&', '&&')
  const elements = [
    '<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr>',
    '<pageMargins left="0.4" right="0.4" top="0.5" bottom="0.6" header="0.3" footer="0.3"/>',
    `<pageSetup paperSize="${paperSizes[paper]}" orientation="landscape" fitToWidth="1" fitToHeight="0"/>`,
    `<headerFooter><oddFooter>${sanitizeTextContent(`&L${escapeXString(name)}&C&A&R&P / &N`)}</oddFooter></headerFooter>`,
  ]
  const order = getOrderOfSiblings(sheetFile, 'worksheet') ?? []
  const insert = (xml: string, element: string): string =>
    insertElementMarkupAccordingToOrderOfSiblings(xml, element, order, 'worksheet')
  return {
    files: {
      transform: {
        [sheetFile]: { transform: xml => elements.reduce(insert, xml) },
        'xl/workbook.xml': {
          transform: (xml, sheets) =>
            xml.replace('<definedNames/>', () => `<definedNames>${sheets.map(repeatedHead).join('')}</definedNames>`),
        },
      },
    },
  }
}

function repeatedHead({ sheet = '' }: { sheet?: string }, index: number): string {
  const range = sanitizeTextContent(`'${sheet.replaceAll("'", "''")}'!$1:$1`)
  return `<definedName name="_xlnm.Print_Titles" localSheetId="${index}">${range}</definedName>`
}
