// Keeps a user's shell script from hiding a failure, in an earlier line or in an earlier part of a pipeline.
import { quote } from '../access.ts'
import { mayQuoteNext, notingLines, unquoted } from './failed-line.ts'
import { heedingPipes, refusalOf, reportingPipes, watchingPipes } from './watched-pipes.ts'

export interface Strictness {
  /** standard error gets a note for `failedLineIn` */
  namesLine?: boolean
}

/** A single line keeps its meaning, so `stop; cleanup` still runs both commands. */
export function stoppingAtFailure(script: string, strictness: Strictness = {}): string {
  return shouldStop(script) ? `set -e; ${lineByLine(script, countingInSh, strictness)}` : script
}

/** If the node has `pipefail`, a pipeline also fails with any of its parts. Exit code 141 is SIGPIPE, as after `head`. */
export function failingWithPipelines(script: string, strictness: Strictness = {}): string {
  if (!script.includes('|')) return stoppingAtFailure(script, strictness)
  const inBash = shouldStop(script)
    ? `trap '${unlessPipeClosed}' ERR; ${lineByLine(script, countingNone, strictness)}`
    : script
  return inBashOrSh(inBash, stoppingAtFailure(script, strictness))
}

/** Runs the form of a script that suits the node. Only one that stops at a failed line has two forms. */
export function inBashOrSh(inBash: string, inSh: string): string {
  const pipefail = inSh === inBash ? '(set -o pipefail) 2>/dev/null && set -o pipefail; ' : ''
  return heedingPipes(`command -v bash >/dev/null || exec sh -c ${quote(reportingPipes(pipefail + inSh))}
bash --posix -E -o pipefail -c ${quote(reportingPipes(inBash))} || { ${unlessPipeClosed}; }`)
}

const unlessPipeClosed = 'code=$?; [ $code = 141 ] || exit $code'

/** For a command whose exit code is its answer. `status | tail` asks nothing, so its answer is that of `status`. */
export function ableToFail(command: string): string {
  const asksNothing = !hasLines(command) && endsInFilter(command)
  return asksNothing ? (refusalOf(command) ?? failingWithPipelines(command)) : watchingPipes(command)
}

/** Whether a line ends in a program that succeeds on any input. */
export function endsInFilter(script: string): boolean {
  return /(?<!\|)\|\s*(?:tail|head|cat|tee|sort|uniq|wc|cut|tr|sed)\b[^|;&)\n]*$/m.test(unquoted(script))
}

/** Whether its last command is one whose exit code answers a question, as that of `grep` does. */
export function endsInQuestion(script: string): boolean {
  return /(?:^|[|;&\n])[\s!]*(?:[efp]?grep|test|\[+|cmp|diff|jq -e)\s[^|;\n]*$/.test(unquoted(script))
}

/** Whether it exits 0 whatever happens, as `echo ok` and `status || true` do. */
export function cannotFail(script: string): boolean {
  const last = /(?:^|[;\n]|\|\|)\s*(?:\S*\/)?(?:true|:|echo|printf|exit 0)(?:[ \t][^;&|<>\n)}]*)?;?$/
  const [before, after] = unquoted(script).trim().split(last)
  // Only a single pipeline or list before it is sure not to end the script early.
  return after !== undefined && !/[;\n]|\b(?:exit|exec|eval|set)\b/.test(before ?? '')
}

/** For a line that counts matches: grep exits 1 if there is none, although 0 is a good count. */
export function countingNone(script: string): string {
  const line = unquoted(script)
  if (/[;\n]|&&|\|\|/.test(line) || !/\|\s*wc\b[^|]*$|grep\b[^|]*\s(?:-[a-zA-Z]*c|--count)[^|]*$/.test(line))
    return script
  // With two, the first may have found nothing because the very node that it looks for is missing.
  const [name, other] = line.match(/\b[efp]?grep\b/g) ?? []
  if (!name || other) return script
  // A shell variable cannot hold the separators of `grep -z`.
  const readsLines = /\|\s*[efp]?grep\b(?![^|]*\s-(?:[a-zA-Z]*z|-null-data))/.test(line)
  return `${name}() { ${readsLines ? requiringInput : ''}command ${name} "$@" || [ $? = 1 ]; }; ${script.trim()}`
}

/** A status that prints nothing has no failures either. The point keeps the line breaks at the end. */
const requiringInput =
  'input=$(cat; echo .); case $input in (*[![:space:]]*.) ;; ' +
  '(*) echo "grep got no input (if that is right, set exitCode: any)" >&2; return 1 ;; esac; printf %s "${input%.}" | '

function shouldStop(script: string): boolean {
  return hasLines(script) && !/^\s*set \+e\b/.test(script)
}

function hasLines(script: string): boolean {
  return /(?<!\\)\n/.test(script.trim())
}

function lineByLine(script: string, counting: (command: string) => string, { namesLine }: Strictness): string {
  const written = script.trim().split('\n')
  const end = written.findIndex(mayQuoteNext)
  // From there on, a line may be data, or a script for another machine.
  const lines = endingAtFailedLists(written).map((line, index) =>
    end < 0 || index < end ? assigningZero(line, counting) : line,
  )
  return (namesLine ? notingLines(lines, written) : lines).join('\n')
}

/** `errors=$(grep -c ERROR log)` has not failed if it counts 0. */
function assigningZero(line: string, counting: (command: string) => string): string {
  const assignment = /^(\s*\w+=)("?)\$\(((?:'[^']*'|"[^"]*"|[^()'"#])*)\)\2\s*(?:\s#.*)?$/.exec(line)
  const [, variable, , command = ''] = assignment ?? []
  return variable && countingNone(command) !== command ? `${variable}$( ${counting(command)})` : line
}

/** Without pipefail, a count of 0 needs proof that the command before `grep` has succeeded, and printed something. */
function countingInSh(command: string): string {
  const [, input, count = ''] =
    /^((?:'[^']*'|"[^"]*"|[^'"])*)\|(\s*[efp]?grep\s(?:'[^']*'|"[^"]*"|[^'"|])*)$/.exec(command) ?? []
  // The exit code of `wc` is 0 anyway, and a shell variable cannot hold the separators of `grep -z`.
  if (input === undefined || /\s-(?:[a-zA-Z]*z|-null-data)/.test(count))
    return unquoted(command).includes('|') ? command : countingNone(command)
  return (
    `input=$(if ${input}; then echo +; else echo -; fi); printf %s "\${input%?}" |${count} || ` +
    '{ [ $? = 1 ] && case $input in (*[![:space:]]*+) ;; (*) false ;; esac; }'
  )
}

/** `set -e` goes on after `cd missing && make`. After a test, as in `[ -f old ] && rm old`, that is meant. */
function endingAtFailedLists(lines: string[]): string[] {
  const isCompound = /<<|['"`(]|(?:^|\s)(?:if|for|while|until|case|\{)(?:\s|$)/
  if (lines.some(line => isCompound.test(unquoted(line)))) return lines
  const isList = (line: string): boolean => /^[^#;]*&&[^#;]*[^#;&|\\]$/.test(line)
  const isCondition = (line: string): boolean =>
    /(?:^|[|&])[\s!]*(?:[efp]?grep|test|\[+|cmp|pidof|which|command -v|systemctl (?:\S+ )?is-\w+)\s.*&&/.test(line)
  return lines.map(line => (isList(unquoted(line)) && !isCondition(unquoted(line)) ? `${line} || exit` : line))
}
