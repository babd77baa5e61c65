// Fills Haywire's variables into a text that no shell will read.

/** Where a placeholder stands in a text. */
export interface Slot {
  name: string
  /** as it is written, with or without braces */
  placeholder: string
  /** it stands for what a step has read from the product, which may be any text */
  isRemembered: boolean
  /** the text around it, with its other placeholders */
  before: string
  after: string
}

/** How a value is written in its slot. */
export type Written = (value: string, slot: Slot) => string

/** Replaces `$HAYWIRE_NODE` and the like. Unknown names stay. */
export function withVariables(
  text: string,
  variables: Record<string, string>,
  written: Written = value => value,
): string {
  return text.replaceAll(placeholder, (all, braced: string | undefined, bare: string, at: number) => {
    const name = braced ?? bare
    const value = variables[name]
    if (value === undefined) return all
    const around = { before: text.slice(0, at), after: text.slice(at + all.length) }
    return written(value, { name, placeholder: all, isRemembered: isRemembered(name), ...around })
  })
}

/** The names of the placeholders in this text that stand for remembered values. */
export function rememberedIn(text: string): string[] {
  return Array.from(text.matchAll(placeholder), ([, braced, bare = '']) => braced ?? bare).filter(isRemembered)
}

const placeholder = /\$(?:\{(HAYWIRE_\w+)\}|(HAYWIRE_\w+))/g

function isRemembered(name: string): boolean {
  return name.startsWith('HAYWIRE_VALUE_')
}
