// How many runs one `haywire run` command makes, and in which folders: one, `--repeat` times, or for a `--soak` time.
import { join } from 'node:path'
import type { RunFile } from '../../../reports/run-file.ts'
import { count } from '../../../reports/say.ts'
import { runsDir } from '../../project.ts'
import { requireEmpty, stamp, unused } from '../../run/folder.ts'
import type { Options } from './options.ts'

export interface Series {
  /** there may be more than one run, so the series ends with a summary */
  several: boolean
  /** the folder for the summary */
  folder: string | undefined
  /** The folder of run number `n`; undefined for the default. */
  folderOf(n: number): string | undefined
  /** `run 2 of 5` */
  titleOf(n: number): string
  wantsMore(done: number): boolean
  /** Why the series must end after these runs, although it wants more. */
  whyStop(runs: Pick<RunFile, 'verdict'>[]): string | undefined
}

/** A soak goes on after an inconclusive run, because an overloaded test host causes some in a long night. */
const mostInconclusive = 3

/** Throws ExitError 2 if the folder of a soak is not empty. `now` is in ms. */
export function seriesOf(options: Pick<Options, 'out' | 'repeat' | 'soak'>, now = () => performance.now()): Series {
  return options.soak === undefined ? repeated(options) : soaking(options.soak, options.out, now)
}

function repeated({ out, repeat }: Pick<Options, 'out' | 'repeat'>): Series {
  return {
    several: repeat > 1,
    folder: out,
    folderOf: n => (out === undefined || repeat === 1 ? out : numbered(out, n, String(repeat).length)),
    titleOf: n => `run ${n} of ${repeat}`,
    wantsMore: done => done < repeat,
    whyStop: () => undefined,
  }
}

function soaking(minutes: number, out: string | undefined, now: () => number): Series {
  const folder = out ?? unused(join(runsDir(), `${stamp()}-soak`))
  requireEmpty(folder)
  const began = now()
  const minutesLeft = (): number => Math.max(0, Math.ceil(minutes - (now() - began) / 60_000))
  return {
    several: true,
    folder,
    folderOf: n => numbered(folder, n, 4),
    titleOf: n => `run ${n}, ${minutesLeft()} min left`,
    wantsMore: () => minutesLeft() > 0,
    whyStop(runs) {
      const verdict = runs.at(-1)?.verdict
      const inARow = runs.length - 1 - runs.findLastIndex(run => run.verdict !== 'inconclusive')
      if (verdict === 'pass' || (verdict === 'inconclusive' && inARow < mostInconclusive)) return undefined
      const why = inARow > 0 ? `${count(inARow, 'run')} in a row were inconclusive` : `run ${runs.length} did not pass`
      return `The soak stops with ${minutesLeft()} min left, because ${why}.`
    },
  }
}

function numbered(folder: string, n: number, digits: number): string {
  return join(folder, `run-${String(n).padStart(digits, '0')}`)
}
