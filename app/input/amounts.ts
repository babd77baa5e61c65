// Reads a value that needs a unit, or says how to write it. A missing unit is never guessed.
import { parseAmount, unitsFor, type Unit } from '../../harness/units.ts'

const examples: Record<Unit, [kind: string, example: string]> = {
  ms: ['duration', '40s'],
  MiB: ['size', '200MiB'],
  GiB: ['size', '16GiB'],
  '/s': ['rate', '3/s'],
}

export function readAmount(text: string, unit: Unit): { amount: number } | { mistake: string } {
  const [kind, example] = examples[unit]
  const advice = `as in ${example} (units: ${unitsFor(unit).join(', ')})`
  if (/^\d+(?:\.\d+)?$/.test(text)) return { mistake: `${text} has no unit; add one, ${advice}` }
  const amount = parseAmount(text, unit)
  if (amount === undefined) return { mistake: `must be a ${kind} with a unit, ${advice}` }
  const ambiguous = /(?<![\d.])[1-9]\d{0,2}\.\d{3}(?!\d)/.exec(text)?.[0]
  return ambiguous === undefined ? { amount } : { mistake: separatorAdvice(ambiguous) }
}

/** In many countries, 40.000 is forty thousand. */
export function separatorAdvice(number: string): string {
  return `${number} may mean ${number.replace('.', '')} or ${Number(number)}; write it without a thousands separator`
}
