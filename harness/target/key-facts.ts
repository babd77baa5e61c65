// What the schema of a target key says about it with `.meta()`, for the file reader, editors and the manual.
import type { Unit } from '../units.ts'
import type { Need } from './needs.ts'

/**
 * What a string is for. Only a `name` (also an address, a path or a keyword) has its typographic characters replaced;
 * the others are kept exactly as typed.
 */
export type TextKind = 'name' | 'command' | 'pattern' | 'prose'

export interface KeyFacts {
  description?: string | undefined
  /** applies to every string below the key too; default: `name` if the schema restricts the string, else `pattern` */
  textKind?: TextKind
  /** its name in a file, if it is stored under an older one. Files may still use the stored name */
  writtenAs?: string
  /** with `writtenAs`: a file has an amount such as `40s`, which is stored as a number in this unit */
  unit?: Unit
  /**
   * a target with this key satisfies the need `key:PATH`, such as `key:onNodes.drain`, or else the need `id`. `called`
   * completes the sentence `the target lab has no …`
   */
  need?: { called: string; id?: Need }
  /** each stored keyword with its spelling in a file */
  keywords?: Record<string, string>
  /** the documented keys of a map that also takes others */
  knownKeys?: Record<string, KeyFacts>
  /** what `z.preprocess` also accepts: a text in place of the keys, or one item in place of the list */
  shortForm?: 'text' | 'item'
  /** required keys that `z.preprocess` fills in */
  optionalKeys?: string[]
  /** the default depends on where Haywire runs, so editors do not show it */
  variableDefault?: true
  /** larger numbers are so rare that 2.125 is not suspected of meaning 2125 */
  usualMaximum?: number
}
