// Replaces the entries of a system's table for which the target file has a source, and finds the mistakes in those.
import { readSource } from '../../../source.ts'
import type { Mistake } from '../../../target/keys/fields.ts'
import { hasOwnOutput, type OwnReading } from '../../../target/keys/readings.ts'
import type { Target } from '../../../target/target.ts'
import { Unreadable } from '../../../unreadable.ts'
import { hasComparison } from '../../../values/exact-read.ts'
import { shortened } from '../../../values/selection.ts'
import type { FactName } from '../../contract/fact.ts'
import type { Reading } from '../../contract/reading.ts'
import { emptyList, saysHowToRead, selects } from './own-values.ts'
import { onNode } from './repair.ts'
import { outputOf } from '../../../repair-text.ts'

/** The source that stands in for a whole reading. One with facts takes its source when it reads them. */
export function replacementOf(name: string, target: Target, facts: readonly FactName[] = []): OwnReading | undefined {
  return hasFacts(name, facts) || facts.some(fact => fact.name === name) ? undefined : target.readings?.[name]
}

/** The source's value is compared before and after the faults, and its conditions must hold. */
export function replaced(reading: Reading, source: OwnReading): Reading {
  const { name, called, node, sameDuringLoss } = reading
  return {
    name,
    called,
    source: `the target file: \`readings.${name}\``,
    ...(node !== undefined && { node }),
    ...(reading.factless && { factless: true }),
    ...(sameDuringLoss === true && { sameDuringLoss }),
    async read({ access, signal }) {
      const options = { access, signal, node, called: `readings.${name}`, isValue: true }
      const { answer, problem, value, shown } = await readSource(source, options)
      if (answer === null)
        throw new Unreadable(`its source ${problem}`, { repair: { output: outputOf(onNode(name, node), shown) } })
      if (!answer) throw new Error(`its source ${problem}`)
      if (value === '') throw new Unreadable('its source showed nothing')
      return { told: shortened(value), facts: { value } }
    },
  }
}

export function mistakesInReadings(target: Target, readings: Reading[], facts: readonly FactName[]): Mistake[] {
  const names = [...new Set([...readings, ...facts].map(({ name }) => name))].sort()
  return Object.entries(target.readings ?? {}).flatMap(([name, own]): Mistake[] => {
    const fact = facts.find(one => one.name === name)
    const mistake = !names.includes(name)
      ? `is not read on this target; valid names: ${names.join(', ') || 'none'}`
      : fact
        ? mistakeInFact(own, fact)
        : mistakeInWhole(own, name, readings, facts)
    return mistake === undefined ? [] : [[['readings', name], mistake]]
  })
}

function mistakeInFact(own: OwnReading, { values, isList }: FactName): string | undefined {
  if (hasComparison(own) || (own.expect ?? own.absent))
    return 'gives a value that Haywire judges itself: use a selector and `means`, without conditions'
  if (!saysHowToRead(own) && !hasOwnOutput(own)) return 'needs a selector such as `field`, or `means`, or a source'
  // A text somewhere in the output, such as a heading, would hide an item in any other state.
  if (isList && !selects(own) && Object.keys(own.means ?? {}).some(value => value !== emptyList))
    return 'is a list, so `means` needs a selector that finds each item, such as `cell` or `extract`'
  const allowed = values && [...values, ...(isList ? [emptyList] : [])]
  const unknown = Object.keys(own.means ?? {}).find(value => allowed && !allowed.includes(value))
  return unknown && `has no value "${unknown}"; the keys of \`means\` are: ${allowed?.join(', ')}`
}

function mistakeInWhole(
  own: OwnReading,
  name: string,
  readings: Reading[],
  facts: readonly FactName[],
): string | undefined {
  if (!hasOwnOutput(own)) return 'needs one of `command`, `clientCommand`, `url` and `page`'
  if (own.command !== undefined && readings.some(one => one.name === name && one.node === undefined))
    return "is read at the clients' endpoint, so use `clientCommand`, `url` or `page`"
  if (!hasFacts(name, facts)) return own.means && 'has no fixed values, so `means` does not apply'
  const parts = facts.flatMap(fact => (fact.name.startsWith(`${name}.`) ? fact.name : []))
  return saysHowToRead(own) || hasComparison(own) || (own.expect ?? own.absent)
    ? `only names the source; put selectors and \`means\` under ${parts.join(', ')}`
    : undefined
}

function hasFacts(name: string, facts: readonly FactName[]): boolean {
  return facts.some(fact => fact.name.startsWith(`${name}.`))
}
