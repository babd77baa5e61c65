// Reads and writes amounts with units, such as `40s`, `200MiB` and `3/s`.

/** The unit in which an amount is stored. */
export type Unit = 'ms' | 'MiB' | 'GiB' | '/s'

/** For each stored unit: the units that Haywire writes, largest first, and how much of the stored unit each is. */
const writtenUnits: Record<Unit, Record<string, number>> = {
  ms: { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1000, ms: 1 },
  MiB: { TiB: 1024 ** 2, GiB: 1024, MiB: 1 },
  GiB: { TiB: 1024, GiB: 1, MiB: 1 / 1024 },
  '/s': { '/s': 1, '/min': 1 / 60, '/h': 1 / 3600 },
}

const spellings: [RegExp, string][] = [
  [/(?:milliseconds?|msecs?)$/, 'ms'],
  [/(?:seconds?|secs?)$/, 's'],
  [/(?:minutes?|mins|m)$/, 'min'],
  [/(?:hours?|hrs?)$/, 'h'],
  [/days?$/, 'd'],
]

/** The units that may be written for an amount that is stored in `unit`, smallest first. */
export function unitsFor(unit: Unit): string[] {
  return Object.keys(writtenUnits[unit]).toReversed()
}

/** `'1min 30s'` is 90000 ms. Undefined if the text is not an amount with a unit of that kind. */
export function parseAmount(text: string, unit: Unit): number | undefined {
  const compact = text.toLowerCase().replaceAll(/(?<![\d\s])\s+|\s+(?![\d\s])/g, '')
  if (!/^(?:\d+(?:\.\d+)?[a-z/]+)+$/.test(compact)) return undefined
  let total = 0
  for (const [, number, typed = ''] of compact.matchAll(/([\d.]+)([a-z/]+)/g)) {
    const spelt = spellings.reduce((word, [pattern, short]) => word.replace(pattern, short), typed)
    const [, factor] = Object.entries(writtenUnits[unit]).find(([name]) => name.toLowerCase() === spelt) ?? []
    if (factor === undefined) return undefined
    total += Number(number) * factor
  }
  return withoutFloatNoise(total)
}

/** The amount as a target file takes it: 40000 ms is `40s`, 120000 ms is `2min`, 1500 ms is `1.5s`. */
export function formatAmount(amount: number, unit: Unit): string {
  if (unit === 'ms' && (amount === 0 || (amount > 1000 && amount % 100 === 0 && amount % 60_000 !== 0)))
    return `${amount / 1000}s`
  const [name, factor] = Object.entries(writtenUnits[unit]).find(
    ([, size]) => size >= 1 && amount >= size && amount % size === 0,
  ) ?? [unit, 1]
  return `${amount / factor}${name}`
}

/** Rounds an amount for display to three digits, or to a whole number if that has more. */
export function readable(amount: number): number {
  return amount >= 100 ? Math.round(amount) : Number(amount.toPrecision(3))
}

/** 1.1 × 1000 is 1100.0000000000002 in floating point. */
function withoutFloatNoise(value: number): number {
  return Number(value.toPrecision(15))
}
