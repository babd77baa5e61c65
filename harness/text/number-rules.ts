// Compares a printed number with a rule such as `at least 3` or `within 10 % of 500`.

const relations: Record<string, (found: number, wanted: number) => boolean> = {
  'at least|>=|≥': (found, wanted) => found >= wanted,
  'at most|<=|≤': (found, wanted) => found <= wanted,
  'more than|>': (found, wanted) => found > wanted,
  'less than|<': (found, wanted) => found < wanted,
  'exactly|=|': (found, wanted) => found === wanted,
}

export const numberRules = 'at least 3, at most 3, more than 3, less than 3, exactly 3, or within 10 % of 500'

/** A placeholder stands for a number. */
export function isNumberRule(rule: string): boolean {
  return ruleIn(rule.replaceAll(/\$\{?HAYWIRE_\w+\}?/g, '1')) !== undefined
}

/** Whether the number meets the rule, or else why they cannot be compared. */
export function meetsRule(printed: string, rule: string): boolean | { unclear: string } {
  const [found, parsed] = [amountIn(printed), ruleIn(rule)]
  if (!parsed) return { unclear: `"${rule}" does not end in a number` }
  if (!found) return { unclear: 'that is not one number: select it with `extract`' }
  const { wanted, holds } = parsed
  if (found.unit !== wanted.unit) return { unclear: `"${rule}" has another unit` }
  if (found.decimal === wanted.decimal && Math.abs(found.decimal) > Number.MAX_SAFE_INTEGER)
    return { unclear: 'its last digits decide, and it has too many: use `equals`' }
  const answer = holds(found.grouped, wanted.grouped)
  return answer === holds(found.decimal, wanted.decimal)
    ? answer
    : { unclear: 'a comma may separate thousands or decimals, and the answer depends on that' }
}

interface Amount {
  /** if a comma separates thousands */
  grouped: number
  /** if it separates decimals */
  decimal: number
  unit: string
}

function ruleIn(rule: string): { wanted: Amount; holds(found: number, wanted: number): boolean } | undefined {
  const [, margin, percent, reference] = /^within\s+(\d+(?:\.\d+)?)\s*(%)?\s+of\s+(.+)$/i.exec(rule.trim()) ?? []
  const centre = amountIn(reference ?? '')
  if (centre)
    return {
      wanted: centre,
      holds: (found, wanted) =>
        rounded(Math.abs(found - wanted)) <= rounded(Number(margin) * (percent ? Math.abs(wanted) / 100 : 1)),
    }
  for (const [words, holds] of Object.entries(relations)) {
    const wanted = amountIn(new RegExp(`^(?:${words})(.+)$`, 'i').exec(rule.trim())?.[1] ?? '')
    if (wanted) return { wanted, holds }
  }
  return undefined
}

function amountIn(text: string): Amount | undefined {
  const [, digits, unit = ''] = /^([-+]?\d[\d,.]*(?:[eE][-+]?\d+)?)[^\S\n]*([\p{L}%/]*)$/u.exec(text.trim()) ?? []
  if (digits === undefined) return undefined
  const grouped = /^[-+]?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/.test(digits) ? Number(digits.replaceAll(',', '')) : NaN
  const [first, second = first] = [grouped, Number(digits.replace(',', '.'))].filter(Number.isFinite)
  return first === undefined || second === undefined ? undefined : { grouped: first, decimal: second, unit }
}

/** In binary, 1.1 − 1 is more than 0.1. */
function rounded(value: number): number {
  return Number(value.toPrecision(12))
}
