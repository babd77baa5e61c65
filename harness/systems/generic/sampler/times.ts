// Reads what the shell's `times` prints.

/** The CPU time of the shell's children, which is on the second line. */
export function cpuMsIn(times: string): number | undefined {
  const [, , ...ofChildren] = times.matchAll(/(\d+)m([\d.,]+)s/g)
  if (ofChildren.length !== 2) return undefined
  return ofChildren.reduce(
    (sum, [, minutes, seconds = '']) => sum + 1000 * (60 * Number(minutes) + Number(seconds.replace(',', '.'))),
    0,
  )
}
