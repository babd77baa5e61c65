// Separates a command's output from the rest of a recorded session: prompts, login and terminal messages.
import { NotUnderstood, quoted, trimmed, type Line } from './transcript.ts'

export interface Output {
  /** The command that was typed, or undefined if no prompt was recorded. */
  command: string | undefined
  /** The lines, trimmed. */
  lines: Line[]
  /** A prompt or a logout follows, so the output is complete. */
  ended: boolean
}

/** Finds the wanted output in a shell session. Throws NotUnderstood unless there is exactly one. */
export function outputOf(session: Line[], isWanted: (line: Line, command?: string) => boolean, what: string): Output {
  const [wanted, second] = outputsIn(session).flatMap(({ command, lines, ended }) => {
    const start = lines.findIndex(line => isWanted(line, command))
    return start < 0 ? [] : [{ command, lines: lines.slice(start), ended }]
  })
  if (!wanted) throw new NotUnderstood(1, `expected ${what}, but found none`)
  const [line] = second?.lines ?? []
  if (line) throw new NotUnderstood(line.number, `a second output begins with ${quoted(line.text)}: give one at a time`)
  return { ...wanted, lines: wanted.lines.map(trimmed) }
}

function outputsIn(session: Line[]): Output[] {
  const outputs: Output[] = [{ command: undefined, lines: [], ended: false }]
  for (const { number, text: shown } of session) {
    const text = shown.trim()
    const last = outputs.at(-1)
    if (last && !endsOutput(text)) last.lines.push({ number, text })
    else {
      if (last) last.ended = true
      outputs.push({ command: prompt.exec(text)?.[1], lines: [], ended: false })
    }
  }
  return outputs
}

/** True for a prompt, and for lines that no command prints: login, logout and mail notices, or a log header. */
export function endsOutput(text: string): boolean {
  return prompt.test(text) || noise.some(pattern => pattern.test(text))
}

// Matches `[root@nfs-1 ~]#`, `root@nfs-1:~$`, `nfs-1:~ #`, `~ #` or a bare `#` or `$`, and captures the command.
const prompt = /^(?:\[[^\]@]+@[^\]]+\]|[\w.-]+@[\w.-]+:[^#$]*|(?:[\w.-]+:)?~[^#$]*)? ?[#$](?= |$) ?(.*)$/

const noise = [
  /^Last (?:failed )?login: /,
  /^There (?:was|were) \d+ failed login attempts? since the last successful login\.$/,
  /^上(?:一)?次(?:失败的)?登录[:：]/,
  /^You have (?:new )?mail in \S+$/,
  /^您在 \S+ 中有(?:新)?邮件$/,
  /^=~[=~]* PuTTY log .* [=~]*~=$/,
  /^Script (?:started|done)\b/,
  /^(?:Shared c|C)onnection to \S+ closed\.$/,
  /^(?:exit|logout)$/,
]
