// Runs a check again on the answers of a saved one, without the cluster and without its secrets.
import { isDeepStrictEqual } from 'node:util'
import { missing, useTape } from '../../../harness/tape.ts'
import type { Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { oneLine, plain } from '../../../reports/redact.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { currentPath } from '../../input/renamed.ts'
import { readTargetFile, targetAliases } from '../target-file.ts'
import { notSavedCheck, readSavedCheck, type SavedCheck } from './format.ts'
import { secretsInTarget, without } from './masking.ts'
import { goOffline } from './offline.ts'
import { Player } from './player.ts'

/** With `file`, that target file replaces the saved target. `check` gets the name of the one that is used. */
export async function replayCheck(
  path: string,
  file: string | undefined,
  check: (target: Target, file: string) => Promise<void>,
): Promise<void> {
  const saved = readSavedCheck(path)
  if (file !== undefined && saved.target.kubernetes)
    throw new ExitError(exitCodes.usage, `a target file for Kubernetes needs its cluster, so use only --from ${path}`)
  const written = file === undefined ? saved.target : ownTarget(file, saved)
  const differs = (key: string): boolean => !isDeepStrictEqual(valueAt(key, written), valueAt(key, saved.target))
  const found = Object.entries(saved.found ?? {}).filter(([key]) => !differs(key))
  const player = new Player(saved, keys => {
    const changed = keys.find(differs)
    return changed && currentPath(changed.split('.'), targetAliases).join('.')
  })
  const { haywire, savedAt, ending } = saved
  const origin = oneLine(`Haywire ${haywire} saved it at ${savedAt}, with exit code ${ending.code}`)
  process.stderr.write(`replaying ${path}, without the cluster. ${origin}.\n`)
  try {
    if (!saved.found) throw new ExitError(ending.code || exitCodes.inconclusive, ending.message)
    using _offline = goOffline(what => missing(`result of a ${what} that this test needs`))
    using _tape = useTape(player)
    await check({ ...written, ...Object.fromEntries(found) } as unknown as Target, file ?? oneLine(saved.file))
  } catch (error) {
    // A saved target is not validated as a target file is, because that would open the files that it names.
    throw error instanceof ExitError
      ? new ExitError(error.code, plain(error.message))
      : notSavedCheck(path, messageOf(error))
  }
}

/** Masked as the saved one was, so that it asks the same questions. */
function ownTarget(file: string, saved: SavedCheck): object {
  const target = readTargetFile(file)
  if (target.system !== saved.target.system || target.kubernetes)
    throw new ExitError(exitCodes.usage, `${file} describes another kind of cluster than the saved check`)
  return without(secretsInTarget(target), target)
}

function valueAt(key: string, target: object): unknown {
  return key.split('.').reduce<unknown>((part, name) => Reflect.get(Object(part), name), target)
}
