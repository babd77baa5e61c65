// What the table compares of licence usage. Products report at any time, so a count is never compared with a baseline.
import { isDeepStrictEqual } from 'node:util'
import type { ReadingResult } from '../../../contract/reading.ts'
import type { Licence } from '../../access/pages/licensing.ts'

type Usage = Pick<Licence, 'license' | 'inUse'>

/** Which licences were purchased, and which are in use. */
export function licenceRows(licences: (Usage & Pick<Licence, 'purchased'>)[]): string[] {
  return licences.flatMap(({ license, purchased, inUse }) => [
    ...(purchased > 0 ? [`${license} ${purchased}`] : []),
    ...(inUse > 0 ? [`${license} is in use`] : []),
  ])
}

/**
 * The page must show a count that the API gives both before and after it. The page is of one virtual account, and the
 * API has a row for each.
 */
export function usageResult(before: Usage[], page: Usage[], after: Usage[]): ReadingResult {
  const [contradiction] = page.flatMap(({ license, inUse }) => {
    const countsIn = (rows: Usage[]): number[] => rows.flatMap(row => (row.license === license ? row.inUse : []))
    const counts = countsIn(before)
    const agrees = counts.length === 0 ? inUse === 0 : counts.includes(inUse)
    if (agrees || !isDeepStrictEqual(counts, countsIn(after))) return []
    return `${license}: ${inUse} in use on the page, ${counts.join(' and ') || 'none'} in the API`
  })
  return { told: `${page.length} licences`, contradiction }
}
