// Keeps a shell script from saying yes after a command before a pipe has failed, in any POSIX shell.
//
// `pipefail` cannot do that: dash lacks it, `!` turns its failure into a yes, and `test $(a | b)` ignores it.
import { quote } from '../access.ts'
import { textOfWord, withInnerScript } from './inner-script.ts'
import { pipelinesIn, type Range } from './pipelines.ts'

/** What such a script prints on standard error when it exits 125 instead of 0. */
export const failedBeforePipe = 'a command before a pipe failed (if it may, write `{ COMMAND || true; } | ...`)'

/** The script exits 125, which is unknown, instead of 0 if a command before a pipe has failed. Its "no" stands. */
export function watchingPipes(script: string): string {
  const reporting = reportingPipes(script)
  return refusalOf(script) ?? (reporting === script ? script : heedingPipes(reporting))
}

/**
 * What runs instead of a script that hands a pipeline to another program, as in `ssh HOST 'a | b -c'`. That program may
 * have no POSIX shell behind it, so the pipeline cannot be rewritten. The answer is always unknown, so that the trial
 * on the healthy cluster finds it.
 */
export function refusalOf(script: string): string | undefined {
  if (!hasHiddenPipe(script, true)) return undefined
  const why =
    "a pipe in quotes hides a failure: write `PROGRAM 'A' | B`, or `PROGRAM '{ A || true; } | B'` if A may fail"
  return `echo ${quote(why)} >&2; exit 125`
}

/** Runs a script that contains the result of `reportingPipes`, perhaps for another shell. */
export function heedingPipes(script: string): string {
  const unknown = `echo ${quote(failedBeforePipe)} >&2; exit 125`
  return (
    `trap haywire_failed=1 URG; (eval ${quote(script)}); haywire_code=$?; ` +
    `[ "$haywire_code:\${haywire_failed-}" = 0:1 ] || exit $haywire_code; ${unknown}`
  )
}

/** Each command before a pipe reports its failure. Every line keeps its number. */
export function reportingPipes(script: string): string {
  const edits = pipelinesIn(script).flatMap(stages =>
    stages.flatMap(({ start, end, script: word }, index) => {
      const command = script.slice(start, end)
      const piped = index < stages.length - 1 ? beforePipe(command) : index > 0 ? afterPipe(command) : undefined
      const inner = word && withInnerScript(script.slice(word.start, word.end), exitingWithReport)
      const [opening, closing] = piped ?? ['', '']
      const [before, after] = inner ? [opening + passingOnReport, `)${closing}`] : [opening, closing]
      if (before === '') return []
      return [
        { start, end: start, text: before },
        { start: end, end, text: after },
        ...(inner ? [{ ...word, text: inner }] : []),
      ]
    }),
  )
  if (edits.length === 0) return script
  const reporting = edits
    .toSorted((a, b) => b.start - a.start)
    .reduce((done, { start, end, text }) => done.slice(0, start) + text + done.slice(end), script)
  return `${report}; ${reporting}`
}

function hasHiddenPipe(script: string, isWatched: boolean): boolean {
  const textOf = ({ start, end }: Range): string => script.slice(start, end)
  return pipelinesIn(script).some(stages =>
    stages.some((stage, index) => {
      const next = stages[index + 1]
      const mayFail = beforePipe(textOf(stage)) && !/\|\|\s*(?:true|:)[\s;]*[})]$/.test(textOf(stage))
      if (!isWatched && next && mayFail && takesInput.test(textOf(next))) return true
      return stage.words.some(word => {
        const [written, text] = [textOf(word), textOfWord(textOf(word))]
        const isRewritten = word.start === stage.script?.start && withInnerScript(written, () => '') !== undefined
        // The pipes of a substitution belong to this script.
        const isScript =
          text !== written && written.replaceAll(/'[^']*'|\\.|(\$\(.*\)|`.*`)/gs, keptUnlessSubstituted).includes('|')
        return isScript && hasHiddenPipe(text, isWatched && isRewritten)
      })
    }),
  )
}

function keptUnlessSubstituted(part: string, substitution?: string): string {
  return substitution === undefined ? part : ''
}

/** A program with an option or a quoted argument, or `grep WORD`. Patterns, SQL and jq's filters look different. */
const takesInput = /^(?:[a-z/][\w./-]*\s+(?:--?\w|['"])|[efp]?grep\s)/

/** No signal leaves `sudo -u` or a container, so an inner script reports by exiting 121 for yes, or 122 for no. */
function exitingWithReport(script: string): string {
  const reporting = reportingPipes(script)
  const exit = 'set -- $?; [ -z "${haywire_failed-}" ] || [ ${1} -ge 124 ] || exit $((121 + (${1} > 0)))'
  return reporting === script ? script : `trap haywire_failed=1 URG; trap ${quote(exit)} EXIT; ${reporting}`
}

const passingOnReport = " (trap 'case $? in 121) kill -URG 0; exit 0 ;; 122) kill -URG 0; exit 1 ;; esac' EXIT; "

/**
 * After `grep -q` or `head` has left, a program fails with SIGPIPE or an exit code of its own, which is no failure. A
 * line break tests for that. The report is a signal, which no redirection hides; other processes ignore SIGURG.
 * Variables have braces, because `sudo -i` expands all others too early.
 */
const report =
  'haywire_ended() { set -- $? "${1}"; [ ${1} -gt ${2} ] || exit ${1}; trap "" PIPE; ' +
  'echo 2>/dev/null || exit 0; kill -URG 0; exit ${1}; }'

function beforePipe(command: string): [string, string] | undefined {
  if (/^(?:echo|printf)\s/.test(command)) return undefined
  // grep exits 1 if it finds nothing, which is an answer.
  const lastGoodCode = /^[efp]?grep\s/.test(command) ? 1 : 0
  // `cat` keeps the pipe open unless output is lost, so it does not matter which side ends first.
  return [` (trap 'haywire_ended ${lastGoodCode}' EXIT; `, ') | { cat 2>/dev/null || :; }']
}

/** Before 1.7, `jq -e` exits 0 on empty input. A stopped service must be a "no" there, as it is with grep. */
function afterPipe(command: string): [string, string] | undefined {
  if (!/^jq\s(?:.*\s)?(?:-[a-z]*e[a-z]*|--exit-status)(?:\s|$)/s.test(command)) return undefined
  return [' { haywire_input=$(cat); [ -n "${haywire_input}" ] && printf "%s\\n" "${haywire_input}" | ', '; }']
}
