// Notes how the product itself wrote a remembered value. That can decide between two meanings of the value.
import type { TargetNode } from '../../target/target.ts'
import type { Slot } from '../../text/variables.ts'
import type { Source } from '../keys.ts'
import type { Place } from '../placeholders.ts'
import { nodeIn } from '../text.ts'
import { UserPattern } from '../../text/user-pattern.ts'

export interface Origin {
  /** what stood before it in a link, such as `/api/` or `?name=` */
  link?: string
  /** it was cut out of a JSON string, and so still has its escapes */
  isJsonText?: true
  /** each of its words names a node */
  isNodeList?: true
}

/** The origin is kept as a variable beside the value, so that an undo in the journal has it too. */
export function originVariableOf(valueVariable: string): string {
  return valueVariable.replace('HAYWIRE_VALUE_', 'HAYWIRE_ORIGIN_')
}

/** `output` is the text from which the source has read the value. */
export function originOf(value: string, output: string, { extract }: Source, nodes: readonly TargetNode[]): Origin {
  const words = value.trim().split(/\s+/)
  const list: Origin = words.length > 1 && words.every(word => nodeIn(word, nodes)) ? { isNodeList: true } : {}
  if (extract === undefined) return list
  const found = output.matchAll(new UserPattern(extract, 'dgm')).find(([, group]) => group === value)
  const start = found?.indices?.[1]?.[0]
  if (start === undefined) return list
  const before = output.slice(0, start)
  const [link] = /\/[\w.~-]+\/$|[?&][\w.~-]+=$/.exec(before.slice(-longestLink)) ?? []
  return { ...list, ...(link && { link }), ...(isJson(output) && endsInString(before) && { isJsonText: true }) }
}

export function originAt({ variables = {} }: Place, { name, isRemembered }: Slot): Origin {
  if (!isRemembered) return {}
  return JSON.parse(variables[originVariableOf(name)] ?? '{}') as Origin
}

export function endsInString(json: string): boolean {
  return json.replaceAll(/\\./gs, '').split('"').length % 2 === 0
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

const longestLink = 100
