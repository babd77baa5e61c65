// Finds the tables and labelled fields in what a command or a console prints, by geometry and punctuation only.
import { displayed } from '../../text/displayed-text.ts'
import type { Field, Layout, Table } from '../layout.ts'
import { fieldsIn } from './fields.ts'
import { lineOf, type Line } from './lines.ts'
import { tablesIn } from './tables.ts'

/** `headings` are those that the user named. They help to find the line of headings, and to split it. */
export function textLayout(text: string, headings: string[] = []): Layout {
  const lines = linesOf(text)
  let tables: Table[] | undefined
  let fields: Field[] | undefined
  // A selector needs only one of the two.
  return {
    get tables() {
      return (tables ??= tablesIn(lines, headings, true))
    },
    get fields() {
      return (fields ??= fieldsIn(lines))
    },
  }
}

/**
 * The tables for a selector that names no heading. Their first line is a row, unless a rule is drawn below it:
 * `web  down` looks as much like headings as `NAME  STATE` does.
 */
export function tablesByNumber(text: string): Table[] {
  return tablesIn(linesOf(text), [], false)
}

const linesOf = (text: string): Line[] => displayed(text).split('\n').map(lineOf)
