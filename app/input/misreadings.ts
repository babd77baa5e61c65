// Finds values that YAML or an editor has changed without any error, so that they are refused instead of misread.
import type { Scalar } from 'yaml'
import { quotingAdvice, type YamlSource } from './source.ts'
import type { TextKind } from '../../harness/target/key-facts.ts'

/** Why this value may not be what its author meant, and how to fix it. Undefined if there is no doubt. */
export function misreadingOf(scalar: Scalar, kind: TextKind, source: YamlSource): string | undefined {
  const [start = 0, end = 0] = scalar.range ?? []
  const value = scalar.source ?? ''
  const typed = source.text.slice(start, end)
  if (kind === 'name') return undefined
  const comment = scalar.type === 'PLAIN' ? commentAfter(end, source) : undefined
  if (comment !== undefined && (kind === 'command' ? scanShell(value).unfinished : !looksLikeComment(comment)))
    return `YAML drops everything from "${comment.trim().slice(0, 30)}" on as a comment; ${quotingAdvice}`
  const escape =
    scalar.type === 'QUOTE_DOUBLE' ? typed.match(/\\./g)?.find(one => /[0abefvNLP_ ]/.test(one)) : undefined
  if (escape !== undefined && kind !== 'prose')
    return `in double quotes YAML turns ${escape} into another character; use single quotes`
  if (kind === 'command') return foldingIn(scalar, typed) ?? lookAlikeIn(scanShell(value).unquoted)
  if (kind === 'prose') return undefined
  const line = source.typedLines[source.lineAt(start) - 1] ?? ''
  if ([`“${value}”`, `‘${value}’`].some(quoted => line.includes(quoted)))
    return "it is in typographic quotes, which may or may not be part of it; put it in plain quotes ('…')"
  return invisibleIn(value)
}

function commentAfter(end: number, { text }: YamlSource): string | undefined {
  const comment = /[ \t]*#.*/y
  comment.lastIndex = end
  return comment.exec(text)?.[0]
}

/** `# stands on every page` is a comment; `PO #45` and `error # 45` are probably not. */
function looksLikeComment(comment: string): boolean {
  return /^(?:\s?#+(?:\s+\p{L}|\s*$)|\s{2,}#+(?:\s|$))/u.test(comment)
}

/** Outside a `|` block YAML joins lines with spaces, which breaks the shell's line continuations and comments. */
function foldingIn({ type, source: value = '' }: Scalar, typed: string): string | undefined {
  if (type === 'BLOCK_LITERAL' || type === 'QUOTE_DOUBLE') return undefined
  const [lines, joined] = [typed.trimEnd().split('\n'), value.trimEnd().split('\n')]
  const fragile = (line: string): boolean => line.endsWith('\\') || scanShell(line).hasComment
  const lost = lines
    .slice(type === 'BLOCK_FOLDED' ? 1 : 0, -1)
    .some(line => fragile(line) && !joined.some(one => one.endsWith(line.trim())))
  return lost ? 'YAML joins its lines into one, which changes the command; start it with `|`' : undefined
}

function lookAlikeIn(unquoted: string): string | undefined {
  const option = /(?:^|\s)(-?[\u2010-\u2015\u2212][\w-]*)/.exec(unquoted)?.[1]
  if (option !== undefined) return `${option} has a typographic dash; retype it with - or --`
  const mark = /[\u2010\u2011\u2018-\u201f]/.exec(unquoted)?.[0]
  if (mark !== undefined)
    return `${mark} (${codePoint(mark)}) is a typographic character; retype it, or quote it for the shell`
  return invisibleIn(unquoted)
}

function invisibleIn(text: string): string | undefined {
  const found = /[\u00a0\u00ad\u2000-\u200b\u202f\u2060\ufeff]/.exec(text)?.[0]
  return found && `it contains ${codePoint(found)}, which is invisible or looks like a space; retype it`
}

function codePoint(character: string): string {
  return `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`
}

/** Reads a command as `sh` would, as far as quotes and comments go. */
function scanShell(command: string): { unquoted: string; unfinished: boolean; hasComment: boolean } {
  let hasComment = false
  const unquoted = command.replaceAll(/\\[^]|'[^']*'|"(?:[^"\\]|\\[^])*"|(?<=^|\s)#.*/g, token => {
    hasComment ||= token.startsWith('#')
    return '_'
  })
  const openExpansion = unquoted.lastIndexOf('${') > unquoted.lastIndexOf('}')
  return { unquoted, hasComment, unfinished: openExpansion || /['"\\]/.test(unquoted) }
}
