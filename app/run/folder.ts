// Creates and finds run folders, and never overwrites one.
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { HistoryError } from '../../harness/history/history.ts'
import { hasResult, readConcluded } from '../../reports/index.ts'
import type { RunFile } from '../../reports/run-file.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { runsDir } from '../project.ts'
import { jsonText } from '../../reports/plain-ids.ts'
import { messageOf } from '../../harness/text/error-text.ts'

/** Creates `out`, or `runs/<UTC>-<name>/` by default, for its owner only. Throws ExitError 2 if `out` is not empty. */
export function makeRunFolder({ name, out, at = new Date() }: { name: string; out?: string; at?: Date }): string {
  const dir = out === undefined ? unused(join(runsDir(), `${stamp(at)}-${name}`)) : resolve(out)
  if (out !== undefined) requireEmpty(out)
  try {
    mkdirSync(dir, { recursive: true })
    chmodSync(dir, 0o700)
    mkdirSync(join(dir, 'evidence'))
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `cannot create the run folder ${dir}: ${(cause as Error).message}`, {
      cause,
    })
  }
  if (out === undefined) linkLatest(dir)
  return dir
}

/** The timestamp in run names: `20261120T142508Z`. */
export function stamp(at = new Date()): string {
  return at.toISOString().replaceAll(/[-:]|\.\d+/g, '')
}

/** Finds an existing run by its path, or by its name under runs/. */
export function findRun(run: string): string | undefined {
  return [resolve(run), join(runsDir(), run)].find(path => existsSync(path))
}

/** Returns the folder if it is a run, otherwise the finished runs in it. Throws ExitError 2 if there are none. */
export function runFolders(folder: string): string[] {
  if (!existsSync(folder)) throw new ExitError(exitCodes.usage, `folder ${folder} does not exist`)
  const folders = hasResult(folder)
    ? [folder]
    : readdirSync(folder, { withFileTypes: true })
        .filter(entry => entry.isDirectory())
        .map(({ name }) => join(folder, name))
        .sort()
        .filter(hasResult)
  if (folders.length > 0) return folders
  throw new ExitError(
    exitCodes.usage,
    `${folder} contains no finished run: there is no run.json in it or in its subfolders`,
  )
}

/** Reads a run's result. Throws ExitError 2 if its run.json is damaged. */
export function endingIn(folder: string): RunFile {
  try {
    return readConcluded(folder)
  } catch (error) {
    throw asUsage(folder, error)
  }
}

/** Reports a damaged run folder as a usage error. */
export function asUsage(folder: string, error: unknown): unknown {
  return error instanceof HistoryError || error instanceof SyntaxError
    ? new ExitError(exitCodes.usage, `${folder}: ${error.message}`, { cause: error })
    : error
}

/** Throws ExitError 2 if the folder is not empty. Call it before touching or starting a cluster. */
export function requireEmpty(out: string): void {
  if (existsSync(out) && readdirSync(out).length > 0)
    throw new ExitError(
      exitCodes.usage,
      `--out ${out} is not empty, and Haywire never overwrites a run. Choose a new folder, or empty this one.`,
    )
}

/** Appends a number if the path exists, so that two runs in the same second do not share a folder. */
export function unused(dir: string, n = 1): string {
  const candidate = n === 1 ? dir : `${dir}-${n}`
  return existsSync(candidate) ? unused(dir, n + 1) : candidate
}

/** Writes the whole file or nothing, even if Haywire is killed. */
export function writeResult(runDir: string, name: 'run.json' | 'conclusion.json', result: object): void {
  const path = join(runDir, name)
  writeFileSync(`${path}.new`, `${jsonText(result)}\n`)
  renameSync(`${path}.new`, path)
}

/** Makes a resumed run `runs/latest`, if it is in that folder. */
export function markLatest(dir: string): void {
  if (dirname(dir) === runsDir()) linkLatest(dir)
}

/** Replaces only a link, because a folder or file of that name is the user's. The run does not need the link. */
function linkLatest(dir: string): void {
  const link = join(dirname(dir), 'latest')
  try {
    if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()) rmSync(link, { force: true })
    symlinkSync(basename(dir), link)
  } catch (error) {
    const isTaken = (error as NodeJS.ErrnoException).code === 'EEXIST'
    const why = isTaken ? 'a folder or file has that name. Move it away to get the link back.' : messageOf(error)
    process.stderr.write(`${link} does not link to this run: ${why}\n`)
  }
}
