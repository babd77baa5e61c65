// Reads and rewrites a script that is one quoted word of another script, as that of `sh -c` is.
import { quote } from '../access.ts'

const piece = /'([^']*)'|"((?:\\.|[^"\\`])*)"|\\(')/gsy
const inDoubleQuotes = /\\([$`"\\])|\\\n|(\$(?:[a-zA-Z_]\w*|\d|\{\w+\}))/g
/** Private characters enclose a variable of the outer script. */
const variable = /\uE000(.*?)\uE001/g

/** Undefined if `rewrite` changes nothing, or if the word has more than quoted text and plain variables. */
export function withInnerScript(word: string, rewrite: (script: string) => string): string | undefined {
  const pieces = [...word.matchAll(piece)]
  const isComputed = pieces.some(({ 2: text = '' }) => text.replaceAll(inDoubleQuotes, '').includes('$'))
  if (isComputed || pieces.map(([written]) => written).join('') !== word) return undefined
  const script = pieces.map(([, single, double, escaped]) => single ?? escaped ?? unescaped(double ?? '')).join('')
  const rewritten = rewrite(script)
  return rewritten === script ? undefined : quote(rewritten).replaceAll(variable, (_, name: string) => `'"${name}"'`)
}

/** The word without its quotes. Variables and substitutions stay as they are written. */
export function textOfWord(word: string): string {
  return word.replaceAll(
    /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs,
    (_, single?: string, double?: string, escaped?: string) =>
      single ?? escaped ?? double?.replaceAll(/\\([$`"\\])/g, '$1') ?? '',
  )
}

function unescaped(text: string): string {
  return text.replaceAll(inDoubleQuotes, (_, escaped?: string, name?: string) =>
    name === undefined ? (escaped ?? '') : `\uE000${name}\uE001`,
  )
}
