// Tells the owner of a product how to make a fact or a reading readable: the output, and the lines to add.
import type { FactName } from '../../contract/fact.ts'
import { emptyList } from './own-values.ts'

/** A fact may be anywhere in its output. For a whole reading, the start shows what was read. */
const mostLines = { fact: 60, reading: 15 }
const mostCharacters = 200
const toAdd = 'To read it, add this to the target file:'

/** `shown` is the output without secrets. */
export function repairFor(fact: FactName, shown: string, { isReplaced }: { isReplaced: boolean }): string {
  const heading = isReplaced ? 'Correct this entry of the target file:' : toAdd
  return [...excerptOf(shown), heading, ...entryFor(fact, keysFor(fact))].join('\n')
}

/** For a whole reading. Without a node, it is read at the clients' endpoint. */
export function repairForReading(name: string, node: string | undefined, shown: string | undefined): string {
  const source =
    node === undefined ? 'page: URL  # or `url` or `clientCommand`' : 'command: COMMAND  # or `url` or `page`'
  const excerpt = shown === undefined ? [] : excerptOf(shown, mostLines.reading)
  return [...excerpt, toAdd, ...entryFor({ name }, [source])].join('\n')
}

export function excerptOf(shown: string, most: number = mostLines.fact): string[] {
  const lines = shown.split('\n').filter(line => line.trim() !== '')
  if (lines.length === 0) return ['The output was empty.']
  const left = lines.length - most
  return [
    'The output was:',
    ...lines.slice(0, most).map(line => `  | ${line.slice(0, mostCharacters).trimEnd()}`),
    ...(left > 0 ? [`  | (${left} more lines)`] : []),
  ]
}

function entryFor({ name, isRequired }: Pick<FactName, 'name' | 'isRequired'>, keys: string[]): string[] {
  const otherwise = isRequired
    ? 'Every scenario needs it.'
    : `If the product does not show it, list ${name} under \`notChecked\`.`
  return [
    '  readings:',
    `    ${name}:`,
    ...keys.map(line => `      ${line}`),
    `${otherwise} See docs/guides/other-versions.md.`,
  ]
}

function keysFor({ values, isList, example }: FactName): string[] {
  const selector = example ?? (values && !isList ? undefined : 'field: LABEL')
  const texts = [
    ...(values ?? []).map(value => `${value}: ${selector ? 'WORD' : 'TEXT'}`),
    ...(isList ? [`${emptyList}: TEXT`] : []),
  ]
  const meaning = selector ? "the product's words" : 'a text that the output shows only in that state'
  return [
    ...(selector ? [`${selector}  # adapt it, or use another selector`] : []),
    ...(texts.length > 0 ? [`means: { ${texts.join(', ')} }  # ${meaning}`] : []),
  ]
}
