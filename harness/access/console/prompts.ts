// Tells a console's prompt from its output, also after the prompt has changed with the mode or the role.
import { questionIn } from '../questions.ts'

/** Whether the line ends as prompts do, or with `end`, and is no question, progress bar or markup. */
export function looksLikePrompt(line: string, end?: string): boolean {
  const endsRight = end === undefined ? /(?:[#$»›❯]|(?<! [-=]+)>|(?<!\d ?)%)$/.test(line) : line.endsWith(end)
  return endsRight && questionIn(line) === undefined && !/[#=>]{4}$|\s##+$|<\//.test(line)
}

/** A prompt keeps its first or its last word: `fw>` and `fw(config)#`, `<fw>` and `[fw]`, `up@fw>` and `down@fw>`. */
export function isChangedPrompt(line: string, earlier: string, end: string): boolean {
  const [words, known] = [wordsOf(line), wordsOf(earlier)]
  const added = line.split(/\s+/).length - earlier.split(/\s+/).length
  if (added > 2) return false
  if (known.length === 0) return looksLikePrompt(line, end)
  const isBracketed = [line, earlier].every(one => /^\w*(?:<\S+>|\[\S+\])$/.test(one))
  const keepsName = words[0] === known[0] || (added <= 0 && words.at(-1) === known.at(-1))
  return keepsName && (looksLikePrompt(line) || looksLikePrompt(line, isBracketed ? ']' : earlier.slice(-2)))
}

/** A prompt of only signs, such as `#`, may also be a part of the output. */
export function hasName(prompt: string): boolean {
  return wordsOf(prompt).length > 0
}

/**
 * Whether the last of the lines is the upper line of the prompt. `model` stood above the first prompt, so it is such a
 * line or the end of the banner. An empty command would tell, but some consoles then repeat the previous one.
 */
export function endsInUpperLine(lines: readonly string[], model: string, prompt: string): 'yes' | 'probably' | 'no' {
  const line = lines.at(-1)?.trim() ?? ''
  const standsApart = lines.at(-2)?.trim() === ''
  if (line === '') return 'no'
  if (standsApart && junos.test(line)) return 'yes'
  if (shapeOf(line) !== shapeOf(model)) return 'no'
  if (/^[*!-]*[[{(<┌╭]|\w@\w/.test(line)) return standsApart ? 'yes' : 'probably'
  return wordsOf(line)[0] === wordsOf(model)[0] && (standsApart || !hasName(prompt)) ? 'probably' : 'no'
}

/** `{master:0}`, `[edit interfaces]`, or both */
const junos = /^(?:\{[\w:.-]+\})?(?:\[edit\b.*\])?$/

function shapeOf(line: string): string {
  return line.trim().replaceAll(/[\p{L}\p{N}_./~-]+/gu, 'w')
}

function wordsOf(line: string): string[] {
  return line.match(/[\p{L}\p{N}]+/gu) ?? []
}
