// Makes a shell script say at which line it has stopped. A POSIX shell has neither LINENO nor a trap for errors.

/** It has no word that a condition could look for. */
const mark = 'haywire_at_'

const reporting = `trap '[ $? = 0 ] || [ -z "\${${mark}-}" ] || echo "${mark}$${mark}" >&2' EXIT; `

/**
 * Notes its number before each line. `written` are the same lines as the user wrote them. It gives up at the first
 * line whose end it cannot be sure of, such as a here-document. The last line and an `exit` are meant to decide.
 */
export function notingLines(lines: string[], written: string[]): string[] {
  // An assignment would overwrite these.
  if (written.some(line => /\$\{?(?:\?|PIPESTATUS|_\b)/.test(line))) return lines
  const bare = written.map(line =>
    unquoted(line)
      .replace(/(?:^|\s)#.*/, '')
      .trim(),
  )
  const unsure = written.findIndex(
    (line, index) => mayQuoteNext(line) || /\(|(?:^|\s)(?:case|\{|\[\[)(?:\s|$)/.test(bare[index] ?? ''),
  )
  const starts = bare.flatMap((line, index) => {
    const continues = /(?:[\\|]|&&)$/.test(bare.slice(0, index).findLast(Boolean) ?? '')
    const isCommand = !/^(?:$|(?:then|do|in|else|elif|fi|done)\b)/.test(line)
    return isCommand && !continues && (unsure < 0 || index <= unsure) ? index : []
  })
  const noted = lines.map((line, index) => {
    if (!starts.includes(index)) return line
    const isNamed = index !== starts.at(-1) && !/\b(?:exit|false)$|\bexit\s/.test(bare[index] ?? '')
    return `${mark}=${isNamed ? index + 1 : ''}; ${line}`
  })
  return starts.length > 1 ? noted.with(0, `${reporting}${noted[0]}`) : lines
}

/** Takes the note out of what a script printed. `where` completes the sentence `it exited 1`, and may be empty. */
export function failedLineIn(printed: string): { rest: string; where: string } {
  const note = new RegExp(String.raw`${mark}(\d+)\n?`)
  const line = note.exec(printed)?.[1]
  return {
    rest: printed.replace(note, ''),
    where: line === undefined ? '' : ` at line ${line} of its script (if that line may fail, end it with \`|| true\`)`,
  }
}

/** A script without its quoted parts and command substitutions. */
export function unquoted(script: string): string {
  return script.trim().replaceAll(/'[^']*'|"[^"]*"|\$\([^()]*\)/g, '_')
}

/** Whether the lines after this one may be a here-document or the rest of a quoted text. */
export function mayQuoteNext(line: string): boolean {
  if (/^\s*#/.test(line)) return false
  const hasOpenSubstitution = line.includes('$(') && line.split('(').length !== line.split(')').length
  return /<<|['"`]/.test(unquoted(line)) || /\\['"]/.test(line) || hasOpenSubstitution
}
