// Parses the output of `zsha migrate`: the migration's progress, or why it failed.
import { outputOf } from '../../transcripts/prompts.ts'
import { linesOf, NotUnderstood, quoted, type Line } from '../../transcripts/transcript.ts'

/** `refused` also covers an error partway through the migration. */
export type ZshaMigrate = { from: string; to: string; percent: number } | { refused: string }

const route = /^Migrate from (\S+) to (\S+)$/
// libvirt prints errors in the node's language, and the prefix may have been garbled when the output was saved.
const error = /^(?:(?:错误|error)\s*[:：]\s*|\S*[:：]\s*(?=Requested operation ))(\S.*)$/
// A terminal overwrites each percentage with the next, but a saved file has all of them.
const progress = /^(?:Migration: \[ *(\d{1,3})(?:\.\d+)? ?%\]\s*)+$/

/** Throws NotUnderstood if the output is unexpected or truncated. */
export function parseMigrate(transcript: string): ZshaMigrate {
  const { lines } = outputOf(
    linesOf(transcript),
    ({ text }, command) => route.test(text) || (error.test(text) && /migrate|^$/.test(command ?? '')),
    '`Migrate from … to …` or an error',
  )
  const said = lines.filter(({ text }) => text !== '')
  const refused = said.findIndex(({ text }) => error.test(text))
  return refused < 0 ? migration(said) : { refused: messageOf(said.slice(refused)) }
}

/** A long message continues on the following lines. */
function messageOf([first, ...more]: Line[]): string {
  return [error.exec(first?.text ?? '')?.[1], ...more.map(({ text }) => text)].join(' ')
}

function migration([begun, ...steps]: Line[]): ZshaMigrate {
  const [, from = '', to = ''] = route.exec(begun?.text ?? '') ?? []
  let percent: number | undefined
  for (const { number, text } of steps) {
    const said = progress.exec(text)?.[1]
    if (said === undefined) throw new NotUnderstood(number, `expected \`Migration: [… %]\`, not ${quoted(text)}`)
    percent = Number(said)
  }
  if (percent === undefined)
    throw new NotUnderstood(begun?.number ?? 1, 'the transcript ends before `Migration: [… %]`')
  return { from, to, percent }
}
