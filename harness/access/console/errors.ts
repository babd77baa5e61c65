// Recognizes the error messages of a command line that has no exit codes, or none that tell an error from a "no".

/** Earlier releases ignored that key on a generic node, so a file may have it by mistake. */
export const ifUnixShell = 'If the node has only a Unix shell, remove its `console`'

const rejection = new RegExp(
  [
    String.raw`\b(?:unknown|unrecogni[sz]ed|invalid|ambiguous|incomplete|illegal|bad|unsupported|` +
      String.raw`no such|not a valid) (?:sub)?(?:command|input|syntax|action|keyword|option|argument|parameter)\b`,
    String.raw`\bcommand\b.{0,60}\b(?:not (?:found|recogni[sz]ed|allowed|permitted|supported|available)|unknown)\b`,
    String.raw`\b(?:syntax|parse) error\b|\bis not recognized as\b|\btakes no arguments\b|sh: .*not found$`,
    String.raw`^usage: +[a-z]\S* (?:-|.*[[<{])`,
  ].join('|'),
  'i',
)

export const denial = new RegExp(
  String.raw`(?:permission|access)(?: is)? denied|auth(?:entic|oriz)ation fail(?:ed|ure)\b|not authori[sz]ed|` +
    String.raw`insufficient priv|` +
    String.raw`(?:bad|wrong|incorrect|invalid) (?:password|secret)|(?:password|login) incorrect|sorry, try again`,
  'i',
)

const complaint = new RegExp(
  [
    String.raw`^\W*(?:[\w./-]+: |(?:server|internal) )?(?:error|err|fatal|failed|failure)(?: \d+)? ?` +
      String.raw`(?:$|(?:[:!\]]|- )(?!\s*(?:0|no|none|null|false)\s*(?:$|,)))`,
    String.raw`^\W*(?:failed to|unable to|cannot|can't|could not|aborted|cancell?ed)\b`,
    String.raw`^\W*(?:command|operation) fail(?:ed)?\b`,
    String.raw`^%+ (?!warn|note|info)[a-z]|^Traceback \(`,
  ].join('|'),
  'i',
)

/** Further down, such words are more likely the content of a log or a table. */
const firstLines = 4

/** The line that says that the command did not run. `own` is the pattern of the target file. */
export function rejectionIn(output: string, own?: string): string | undefined {
  const declared = own === undefined ? undefined : new RegExp(own)
  return linesOf(output).find(
    (line, index) => declared?.test(line) || (index < firstLines && (rejection.test(line) || denial.test(line))),
  )
}

/** The lines that say that the command ran and failed. */
export function complaintIn(output: string): string | undefined {
  const lines = linesOf(output).filter(line => complaint.test(line))
  return lines.length > 0 ? lines.join('\n') : undefined
}

const failureWords = new RegExp(
  String.raw`(?<!\b(?:0|no|without) )\b(?:error|fail(?:ed|ure)|refused|rejected|denied|invalid|cannot|` +
    String.raw`unable|aborted|busy|no such|out of range|not (?:exist|found|allowed|permitted|supported))\b` +
    String.raw`(?!\W+(?:0|no|none)\b(?! \w))|错误|失败`,
  'i',
)

/** Whether a short message has words of a failure anywhere. That is too little to fail, but enough to type no more. */
export function hintsAtFailure(output: string): boolean {
  return linesOf(output).length <= firstLines && failureWords.test(output)
}

export function linesOf(output: string): string[] {
  return output.split('\n').flatMap(line => line.trim() || [])
}
