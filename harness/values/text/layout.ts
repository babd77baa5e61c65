// Finds the tables and labelled fields in what a command or a console prints.
import { displayed } from '../../text/displayed-text.ts'
import type { Field, Layout } from '../layout.ts'

export function textLayout(text: string): Layout {
  return { tables: [], fields: displayed(text).split('\n').flatMap(fieldsIn) }
}

function fieldsIn(line: string): Field[] {
  const [, label, value = ''] = /^\s*([^:]+):\s(.*)$/.exec(line) ?? []
  return label === undefined ? [] : [{ label: label.trim(), value: { text: value.trim() }, under: [], lines: [line] }]
}
