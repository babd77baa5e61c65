// Recognizes a console or page that shows the expected text of a `do`, but has refused some of the work.
import { linesOf } from '../../../access/console/errors.ts'
import { onlyShows } from '../../../access/console/script.ts'
import type { SourceResult } from '../../../source-result.ts'
import { selected } from '../../../sources/conditions.ts'
import type { Source } from '../../../sources/keys.ts'
import { filledIn, type Place } from '../../../sources/placeholders.ts'
import { nearestLine, quoted } from '../../../sources/text.ts'
import { failedWork, obstacle } from '../../../text/word-lists.ts'
import { hasWords } from '../../../text/words.ts'

/** Makes such a result unknown. A fault does not need this, because its proof shows what it has done. */
export function unlessRefused(result: SourceResult, source: Source, place: Place): SourceResult {
  const { answer, output, shown } = result
  if (answer && output.refusal !== undefined) {
    const problem = `reported ${quoted(nearestLine(shown, output.refusal))}; if that is harmless, \`ignore\` it`
    return { ...result, answer: null, problem, isProductError: true }
  }
  const { command = '', expect = [], exitCode } = source
  // What `show` prints is no message, and a script has already stopped at one of an earlier line.
  if (!answer || !output.lacksExitCode || exitCode === 'any' || linesOf(command).some(onlyShows)) return result
  const expected = expect.map(words => filledIn(words, place))
  const testsRefusal = output.complaint !== undefined || expected.some(words => failedWork.test(words))
  if (testsRefusal) return result
  const lines = linesOf(selected(output.text, source, { place }))
  const refusal =
    lines.find(line => reportsFailure(line, command)) ?? expected.flatMap(one => refusalsOf(one, lines))[0]
  if (refusal === undefined) return result
  const advice = 'if it is harmless, expect all of it or `ignore` it'
  return {
    ...result,
    answer: null,
    problem: `showed ${quoted(nearestLine(shown, refusal))}, which may be a refusal: ${advice}`,
  }
}

function reportsFailure(line: string, command: string): boolean {
  const [words] = failedWork.exec(line) ?? []
  return words !== undefined && !hasWords(command.toLowerCase(), words.toLowerCase())
}

/** The clauses with these words, if each names an obstacle, as `must be saved first` does for `saved`. */
function refusalsOf(words: string, lines: string[]): string[] {
  const clauses = lines.flatMap(line => line.split(/[,;.] | \(/)).filter(clause => hasWords(clause, words))
  return !obstacle.test(words) && clauses.every(clause => obstacle.test(clause)) ? clauses : []
}
