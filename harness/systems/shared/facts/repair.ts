// Tells the owner of a product how to make a fact readable: the output, and the lines to add to the target file.
import type { FactName } from '../../contract/fact.ts'
import { emptyList } from './own-values.ts'

const mostLines = 60
const mostCharacters = 200

/** `shown` is the output without secrets. */
export function repairFor(fact: FactName, shown: string, { isReplaced }: { isReplaced: boolean }): string {
  return [
    ...excerptOf(shown),
    isReplaced ? 'Correct this entry of the target file:' : 'To read it, add this to the target file:',
    '  readings:',
    `    ${fact.name}:`,
    ...keysFor(fact).map(line => `      ${line}`),
    `If the product does not show it, list ${fact.name} under \`notChecked\`. See docs/guides/other-versions.md.`,
  ].join('\n')
}

export function excerptOf(shown: string): string[] {
  const lines = shown.split('\n').filter(line => line.trim() !== '')
  if (lines.length === 0) return ['The output was empty.']
  const left = lines.length - mostLines
  return [
    'The output was:',
    ...lines.slice(0, mostLines).map(line => `  | ${line.slice(0, mostCharacters).trimEnd()}`),
    ...(left > 0 ? [`  | (${left} more lines)`] : []),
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
