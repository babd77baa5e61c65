// Remembers what was entered into a form, and verifies it, because a page may cut, complete or reset a value.
import { forAll, storing } from '../../text/word-lists.ts'
import { listed, matching, nameOf, type Wanted } from './display/choose.ts'
import type { Control } from './display/controls.ts'
import type { Display } from './display/display.ts'
import { elementOf } from './display/parts.ts'
import { tableOf } from './display/pieces.ts'
import { selectsRow } from './display/text.ts'
import { showsOption } from './drop-down.ts'

interface Entry {
  wanted: Wanted
  ref: string | undefined
  value: string | boolean
  /** it was chosen from a drop-down list that a script draws */
  isOption: boolean
}

export class Entries {
  #all: Entry[] = []

  get isEmpty(): boolean {
    return this.#all.length === 0
  }

  add(wanted: Wanted, control: Control | undefined, value: Entry['value'], { isOption = false } = {}): void {
    const ref = control?.part.ref
    const isOther = (one: Entry): boolean =>
      one.ref !== ref &&
      (['action', 'name', 'beside'] as const).some(key => String(one.wanted[key]) !== String(wanted[key]))
    this.#all = [...this.#all.filter(isOther), { wanted, ref, value, isOption }]
  }

  clear(): void {
    this.#all = []
  }

  /** Whether the control looks like a suggestion for the text that was typed last. */
  suggests(control: Control | undefined): boolean {
    const { value: typed, isOption } = this.#all.at(-1) ?? {}
    const name = control?.names[0]?.toLowerCase() ?? ''
    return !isOption && typeof typed === 'string' && typed !== '' && name.includes(typed.toLowerCase())
  }

  /** Throws if a field that is still displayed has changed. No message has a value, which may be part of a secret. */
  async verify(display: Display, toClick?: Control): Promise<void> {
    const entries = this.#all.filter(({ wanted }) => !forAll.test(String(wanted.name)))
    const ticked: Control[] = []
    for (const { wanted, ref, value, isOption } of entries) {
      // The page may have been drawn again.
      const found = matching(wanted, display)
      const control = found.length === 1 ? found[0] : display.controls.find(({ part }) => part.ref === ref)
      if (!control) continue
      const name = JSON.stringify(nameOf(control, display))
      if (isOption && !showsOption(control.part, String(value), display)) throw new Error(`the page reset ${name}`)
      const change = isOption ? undefined : await changeOf(control, value, name)
      if (change) throw new Error(`the page ${change}`)
      if (value === true) ticked.push(control)
    }
    if (toClick && entries.length === this.#all.length && !toClick.names.some(name => storing.test(name)))
      requireNoOtherRows(ticked, display)
  }
}

/** Whether a field only formats what was typed: its case, its spacing, or the way that a number is written. */
export function isSameValue(typed: string, held: string): boolean {
  const [a = '', b = ''] = [typed, held].map(text => text.replaceAll(/\s+/g, ' ').trim().toLowerCase())
  const bare = (text: string): string => text.replaceAll(/(?<=.)[ :)-]|\(/g, '')
  const isCode = /^[\da-f]{12,}$/.test(bare(a)) || (a === bare(a) && a.length >= 8 && /\d/.test(a))
  if (a === b || (isCode && bare(a) === bare(b))) return true
  return /^-?\d+(?:\.\d+)?$/.test(a) && /\d/.test(b) && a.length < 16 && Number(a) === numberIn(b)
}

function numberIn(text: string): number {
  return Number(text.replaceAll(/[, '](?=\d{3}\b)|(?: ?%| \p{L}+)$/gu, ''))
}

async function changeOf({ part }: Control, value: Entry['value'], name: string): Promise<string | undefined> {
  if (typeof value === 'boolean')
    return part.checked === String(value) ? undefined : `${value ? 'cleared' : 'ticked'} ${name} again`
  const held = (part.role === 'password' ? await (await elementOf(part))?.inputValue() : part.text) ?? ''
  if (isSameValue(value, held)) return undefined
  if (held === '') return `emptied ${name}`
  return value.startsWith(held) ? `cut ${name} to ${held.length} characters` : `put another value into ${name}`
}

function requireNoOtherRows(ticked: Control[], display: Display): void {
  const listOf = (control: Control): unknown => {
    const { row, piece, cell, part } = control
    const isSelected = part.checked === 'true' && cell?.role !== 'columnheader' && !part.isDisabled
    return isSelected && row && piece && selectsRow(control, piece, display.pieces) && tableOf(row)
  }
  const lists = new Set(ticked.map(listOf).filter(Boolean))
  const others = display.controls.filter(one => !ticked.includes(one) && lists.has(listOf(one)))
  const names = others.map(one => nameOf(one, display))
  if (others.length > 0)
    throw new Error(`other rows are selected too${listed(':', names, '')}; add \`tick\` or \`untick\` for each`)
}
