// Renders the pages to sign as a Word file, for a supplier who must add to them or move them into its own template.
import {
  AlignmentType,
  BorderStyle,
  Document,
  Footer,
  HeadingLevel,
  HeightRule,
  ImageRun,
  Packer,
  PageNumber,
  Paragraph,
  Tab,
  Table,
  TableCell,
  TableLayoutType,
  TableRow,
  TabStopType,
  TextRun,
  WidthType,
  type IParagraphOptions,
  type ITableBordersOptions,
} from 'docx'
import { shapes } from '../html/words.ts'
import { oneLine, plain } from '../redact.ts'
import { linesIn, type Block, type Cell, type Line } from './blocks.ts'
import { grouped } from './digest.ts'
import type { Picture } from './picture.ts'
import { printedPicture, type Shot } from './printed-picture.ts'
import type { AcceptanceReport, Paper } from './report.ts'
import { signedPages } from './signed-pages.ts'
import { withPlainIds } from '../plain-ids.ts'

// Word measures lengths in twentieths of a point, fonts in half points, and borders in eighths.
const papers: Record<Paper, { width: number; height: number }> = {
  a4: { width: 11_906, height: 16_838 },
  letter: { width: 12_240, height: 15_840 },
}
const margin = 850
const none = { style: BorderStyle.NONE, size: 0 }
const thin = { style: BorderStyle.SINGLE, size: 4, color: 'A0A0A0' }
const thick = { style: BorderStyle.SINGLE, size: 16, color: '000000' }
const outline = { type: 'solidFill', solidFillType: 'rgb', value: thin.color, width: 6350 } as const
const signs: Record<string, string> = { pass: '✓', fail: '✗', unknown: '?', none: '–' }

type Part = Paragraph | Table

export function wordFile(report: AcceptanceReport, digest: string): Promise<Buffer> {
  const { t } = report.words
  const size = papers[report.paper]
  const width = size.width - 2 * margin
  const counters = new Map([
    ['{page}', PageNumber.CURRENT],
    ['{pages}', PageNumber.TOTAL_PAGES],
  ])
  const pageNumber = report.words.pageNumber.map(part => new TextRun({ children: [counters.get(part) ?? part] }))
  const footer = new Paragraph({
    style: 'Small',
    tabStops: [{ type: TabStopType.RIGHT, position: width }],
    children: [
      new TextRun({ children: [clean(`${report.document} · ${t('editable-copy')}`), new Tab()] }),
      ...pageNumber,
    ],
  })
  const headingOf = (points: number, before: number): object => ({
    run: { size: points * 2, bold: true, color: '000000' },
    paragraph: { keepNext: true, spacing: { before, after: 80 } },
  })
  // Latin words and numbers that are marked as Chinese would be broken anywhere.
  const language = report.language === 'zh' ? { value: 'en', eastAsia: 'zh-CN' } : { value: report.language }
  return Packer.toBuffer(
    new Document({
      title: clean(report.document),
      creator: 'Haywire',
      lastModifiedBy: 'Haywire',
      styles: {
        default: {
          document: { run: { font: 'Arial', size: 17, language } },
          title: headingOf(21, 0),
          heading1: headingOf(14, 260),
          heading2: headingOf(11, 180),
        },
        paragraphStyles: [
          { id: 'Normal', name: 'Normal', paragraph: { spacing: { after: 30 } } },
          { id: 'Small', name: 'Small', basedOn: 'Normal', run: { size: 15, color: '333333' } },
        ],
      },
      sections: [
        {
          properties: {
            page: { size, margin: { top: margin, bottom: 1000, left: margin, right: margin, footer: 500 } },
          },
          footers: { default: new Footer({ children: [footer] }) },
          children: signedPages(report).flatMap(block => partsOf(block, width, digest)),
        },
      ],
    }),
  )
}

function partsOf(block: Block, width: number, digest: string): Part[] {
  // Word joins tables that touch.
  const table = (options: Omit<Grid, 'width'>): Part[] => [
    grid({ ...options, width }),
    new Paragraph({ style: 'Small' }),
  ]
  const boxed = (border: Grid['border'], content: Paragraph[]): Part[] =>
    table({ widths: [100], rows: [[content]], border })
  switch (block.kind) {
    case 'title':
      return [
        ...(block.logo ? [logoOf(block.logo)] : []),
        ...paragraphs([block.above]),
        new Paragraph({ heading: HeadingLevel.TITLE, text: clean(block.title), spacing: { after: 240 } }),
      ]
    case 'heading':
      return [
        new Paragraph({
          heading: block.level === 2 ? HeadingLevel.HEADING_1 : HeadingLevel.HEADING_2,
          text: clean(block.text),
          pageBreakBefore: block.startsPage,
        }),
      ]
    case 'text':
      return block.framed ? boxed(thin, paragraphs(block.lines)) : paragraphs(block.lines)
    case 'verdict':
      return boxed(thick, [large(`${signs[shapes[block.tone]]} ${block.decision}`, 18), ...paragraphs([block.lead])])
    case 'facts': {
      const pairs = block.facts.map(([name, value]) => [paragraphs([name]), paragraphs(value)])
      const rows = Map.groupBy(pairs, (_, index) => Math.floor(index / block.columns)).values()
      return table({
        widths: block.columns === 2 ? [17, 33, 17, 33] : [20, 80],
        rows: [...rows].map(row => row.flat()),
        border: none,
      })
    }
    case 'figures': {
      const { figures } = block
      const row = figures.map(({ name, value, more = '' }) => [
        ...paragraphs([{ text: name, style: 'small' }]),
        large(value, 13),
        ...paragraphs([{ text: more, style: 'small' }]),
      ])
      return table({ widths: figures.map(() => 100 / figures.length), rows: [row], border: thin })
    }
    case 'list': {
      const items = block.items.flatMap(item =>
        linesIn(item).map((line, index) =>
          paragraphOf(line, index === 0 ? { bullet: { level: 0 } } : { indent: { left: 720 } }),
        ),
      )
      return [...items, new Paragraph({ style: 'Small' })]
    }
    case 'table': {
      const { columns, rows, look } = block
      const head = columns.map(([text]) => paragraphs([{ text, style: 'strong' }]))
      return table({
        widths: columns.map(([, percent]) => percent),
        ...(columns.some(([text]) => text !== '') && { head }),
        rows: rows.map((row, index) => {
          const keepNext = (rows[index + 1] ?? row).length < row.length
          return row.map(cell => paragraphs(cell, { keepNext }))
        }),
        border: thin,
        ...(look === 'signing' && { rowHeight: 850 }),
      })
    }
    case 'chart':
      return []
    case 'choices': {
      const text = block.choices.map(choice => `☐ ${choice}`).join('\u2003\u2003')
      return [new Paragraph({ children: [new TextRun({ text, bold: true })], spacing: { before: 80, after: 160 } })]
    }
    case 'digest':
      return paragraphs([{ text: grouped(digest), style: 'mono' }])
  }
}

interface Grid {
  width: number
  /** in percent */
  widths: number[]
  head?: Paragraph[][]
  rows: Paragraph[][][]
  border: NonNullable<ITableBordersOptions['top']>
  rowHeight?: number
}

function grid({ width, widths, head, rows, border, rowHeight }: Grid): Table {
  const columnWidths = widths.map(percent => Math.round((percent * width) / 100))
  const cellsOf = (row: Paragraph[][]): TableCell[] =>
    row.map((content, index) => {
      const spanned = columnWidths.slice(index, index === row.length - 1 ? undefined : index + 1)
      return new TableCell({
        width: { size: spanned.reduce((sum, size) => sum + size, 0), type: WidthType.DXA },
        columnSpan: spanned.length,
        children: content.length > 0 ? content : [new Paragraph({})],
      })
    })
  const height = rowHeight === undefined ? undefined : { value: rowHeight, rule: HeightRule.ATLEAST }
  return new Table({
    layout: TableLayoutType.FIXED,
    width: { size: width, type: WidthType.DXA },
    columnWidths,
    margins: { top: 35, bottom: 10, left: 80, right: 80 },
    borders: {
      top: border,
      bottom: border,
      left: border,
      right: border,
      insideHorizontal: border,
      insideVertical: border,
    },
    rows: [
      ...(head ? [new TableRow({ tableHeader: true, children: cellsOf(head) })] : []),
      ...rows.map(row => new TableRow({ cantSplit: true, height, children: cellsOf(row) })),
    ],
  })
}

function paragraphs(cell: Cell, options?: IParagraphOptions): Paragraph[] {
  return linesIn(cell).flatMap(line => {
    const { text, style, picture } = line
    if (picture) return [paragraphOf({ text, style: 'small' }), ...pictureOf(picture)]
    if (style === 'output') return plain(text).split('\n').map(outputLine)
    return paragraphOf(style === 'box' ? { text: '☐' } : line, options)
  })
}

function outputLine(text: string): Paragraph {
  return new Paragraph({ style: 'Small', children: [new TextRun({ text: forXml(text), font: 'Courier New' })] })
}

function pictureOf(shot: Shot): Paragraph[] {
  const printed = printedPicture(shot)
  if (!printed) return []
  const { type, data, width, height } = printed.picture
  const scale = (printed.mmPerPixel * 96) / 25.4
  const image = new ImageRun({ type, data, transformation: { width: width * scale, height: height * scale }, outline })
  return [new Paragraph({ style: 'Normal', children: [image] })]
}

function paragraphOf({ label, text, style, tone }: Line, options: IParagraphOptions = {}): Paragraph {
  const shape = tone && shapes[tone]
  return new Paragraph({
    style: style === 'small' ? 'Small' : 'Normal',
    ...(style === 'blank' && { border: { bottom: thin } }),
    ...options,
    children: [
      ...(label ? [new TextRun({ text: `${clean(label)} `, bold: true })] : []),
      new TextRun({
        text: clean(shape ? `${signs[shape]} ${text}` : text),
        bold: style === 'strong' || shape === 'fail' || shape === 'unknown',
        ...(style === 'mono' && { font: 'Courier New' }),
      }),
    ],
  })
}

function large(text: string, points: number): Paragraph {
  return new Paragraph({ children: [new TextRun({ text: clean(text), bold: true, size: points * 2 })] })
}

/** It fits into 55 × 18 mm, as on the PDF. */
function logoOf(logo: Picture): Paragraph {
  return new Paragraph({ alignment: AlignmentType.RIGHT, children: [fitted(logo, { width: 208, height: 68 })] })
}

function fitted({ type, data, width, height }: Picture, room: { width: number; height: number }): ImageRun {
  const scale = Math.min(room.width / width, room.height / height)
  return new ImageRun({ type, data, transformation: { width: width * scale, height: height * scale } })
}

function clean(text: string): string {
  return forXml(withPlainIds(oneLine(text)))
}

/** Word refuses a file with a character that XML forbids. */
function forXml(text: string): string {
  return text.replaceAll(/[\uFFFE\uFFFF]/g, '')
}
