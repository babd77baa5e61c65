// Runs a check on a tape, and writes all that it read into one masked file, however the check ends.
import { accessSync, constants, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { useTape } from '../../../harness/tape.ts'
import type { Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { isDistinctive } from '../../../harness/text/secrets-in-text.ts'
import { count } from '../../../reports/say.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { haywireVersion } from '../../project.ts'
import { format, savedCheckText, sizeLimitBytes, type SavedCheck } from './format.ts'
import { maskedText, secretsInTarget, without } from './masking.ts'
import { Recorder } from './recorder.ts'
import { judgements } from '../../../harness/sources/judge.ts'

export interface Witness {
  print: (line: string) => void
  /** gets the target once Haywire has completed it on the cluster */
  opened?: (target: Target) => void
}

/** `file` is the target file. Throws ExitError 2 before the check if `path` cannot be written. */
export async function saveCheck(
  path: string,
  { file, target, print }: { file: string; target: Target } & Witness,
  check: (witness: Witness) => Promise<void>,
): Promise<void> {
  requireWritable(path)
  const recorder = new Recorder(target.nodes.flatMap(({ name, addresses }) => [name, ...Object.values(addresses)]))
  const printed: string[] = []
  let found: Target | undefined
  let ending: SavedCheck['ending'] = { code: exitCodes.pass, message: '' }
  judgements.on('read', recorder.judged)
  try {
    using _tape = useTape(recorder)
    await check({
      print(line) {
        printed.push(line)
        print(line)
      },
      opened: completed => (found = completed),
    })
  } catch (error) {
    ending = { code: error instanceof ExitError ? error.code : exitCodes.inconclusive, message: messageOf(error) }
    throw error
  } finally {
    judgements.off('read', recorder.judged)
    for (const secret of [target, found ?? target].flatMap(secretsInTarget)) recorder.secrets.add(secret)
    const secrets = [...recorder.secrets]
    const told = without(secrets, { file, printed, ending, target, found: found && changesTo(target, found) })
    const { text, leftOut } = savedCheckText({
      format,
      haywire: haywireVersion(),
      savedAt: new Date().toISOString(),
      ...told,
      printed: told.printed.map(maskedText),
      ending: { ...ending, message: maskedText(told.ending.message) },
      target: { ...told.target, nodes: told.target.nodes.map(node => ({ ...node })) },
      ...recorder.masked({ known: told, isBuiltIn: !('onNodes' in target) }),
    })
    writeFileSync(path, text, { mode: 0o600 })
    process.stderr.write(`${notesOn(path, secrets, leftOut).join('\n')}\n`)
  }
}

function requireWritable(path: string): void {
  try {
    const exists = existsSync(path)
    // The record of an acceptance report starts with its format too.
    const isOwn = (): boolean => /^\{\s*"format": \d+,\s*"haywire": /.test(readFileSync(path, 'latin1'))
    if (exists && statSync(path).size > 0 && !isOwn()) throw new Error('it exists, and is no saved check')
    accessSync(exists ? path : dirname(path), constants.W_OK)
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `the check cannot be saved in ${path}: ${messageOf(cause)}`, { cause })
  }
}

function changesTo(written: Target, found: Target): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(found).filter(([key, value]) => !isDeepStrictEqual(value, written[key as keyof Target])),
  )
}

function notesOn(path: string, secrets: string[], leftOut: number): string[] {
  const hasWord = secrets.some(secret => secret !== '' && !isDistinctive(secret))
  return [
    `saved in ${path}. It has addresses, host names, user names and all that was judged. Read it before you send it.`,
    ...(hasWord
      ? ['warning: a password is short or an ordinary word. A reader may guess it from the places where it is masked.']
      : []),
    ...(leftOut > 0
      ? [`warning: ${count(leftOut, 'answer')} did not fit into ${sizeLimitBytes / 2 ** 20} MiB, the longest first.`]
      : []),
  ]
}
