// The tables and labelled fields of an output. A command, a console and a page all give this shape.

export interface Layout {
  tables: Table[]
  fields: Field[]
  /** on a page: what suggests that it has more rows */
  more?: MoreRows[]
}

export interface MoreRows {
  /** the text of a note, a pager or a control, such as `Load more` */
  sign: string
  /** the index of the table that it is beside */
  table?: number
}

export interface Table {
  /** its caption, and the headings above it */
  titles: string[]
  /** One for each cell of a row, and empty for a column without a heading. A table may have no headings at all. */
  columns: Column[]
  rows: Row[]
  /** why a row may be missing or misread; it completes the sentence `the table …` */
  doubt?: string
  /** why it may have more rows, although those that it has are right; it completes the sentence `the table …` */
  gap?: string
  /** in text: the line that says so */
  note?: string
}

/** The names of a column: its whole heading, and then any shorter name, such as the last line of a heading. */
export type Column = string[]

export interface Row {
  cells: Cell[]
  /** the lines of the output's text that show it */
  lines: string[]
}

export interface Field {
  label: string
  /** with the word that leads its line of pairs: `r0 role` in `r0 role:Primary` */
  longLabel?: string
  value: Cell
  /** the headings of the sections that contain it, outermost first */
  under: string[]
  /** the lines of the output's text that show it */
  lines: string[]
}

export interface Cell {
  /** all of it, trimmed, with single spaces */
  text: string
  /** why the text may be cut, or belong to another cell; it completes the sentence `the value …` */
  doubt?: string
  /** on a page: it shows only an icon or a colour, so its empty text says nothing */
  isPicture?: boolean
  /** on a page: it has a secret, so no message may show its text or titles */
  isSecret?: boolean
  /** on a page: the tooltips and accessible names of the cell and of what it contains */
  titles?: string[]
  /** on a page: the CSS classes of the cell and of what it contains */
  classes?: string[]
  /** on a page: the names of its colours, such as `red`; only a browser knows them */
  colours?: string[]
}
