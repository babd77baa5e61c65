// Prints progress lines with the elapsed time while something slow is running.

/** The first line comes quickly, and later ones rarely enough to keep logs short. */
const firstMs = 2_000
const everyMs = 10_000

export async function saying<T>(
  what: string | (() => string),
  say: (line: string) => void,
  work: () => Promise<T>,
): Promise<T> {
  const started = performance.now()
  const tick = (): void =>
    say(`  ${typeof what === 'string' ? what : what()} … ${Math.round((performance.now() - started) / 1000)} s`)
  let repeated: NodeJS.Timeout | undefined
  const first = setTimeout(() => {
    tick()
    repeated = setInterval(tick, everyMs)
  }, firstMs)
  try {
    return await work()
  } finally {
    clearTimeout(first)
    clearInterval(repeated)
  }
}
