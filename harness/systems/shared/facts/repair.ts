// The entries of a target file that would make a fact or a reading readable.
import { outputOf } from '../../../repair-text.ts'
import type { Repair } from '../../../unreadable.ts'
import type { FactName } from '../../contract/fact.ts'
import { emptyList } from './own-values.ts'

/** For a whole reading, the start of its output shows what was read. */
const mostLines = 15

export function entryFor(fact: FactName, { isReplaced }: { isReplaced: boolean }): NonNullable<Repair['entry']> {
  const { name, labels, isRequired } = fact
  return { name, keys: keysFor(fact), labels, isRequired, isReplaced }
}

/** Without a node, it is read at the clients' endpoint. */
export function repairForReading(name: string, node: string | undefined, shown: string | undefined): Repair {
  const source =
    node === undefined ? 'page: URL  # or `url` or `clientCommand`' : 'command: COMMAND  # or `url` or `page`'
  const output = shown === undefined ? undefined : outputOf(onNode(name, node), shown, mostLines)
  const advice = 'If a menu, tile or tab only has another name, set that in `labels`. See docs/reference/labels.md.'
  return { ...(output && { output }), ...(node === undefined && { advice }), entry: { name, keys: [source] } }
}

export function onNode(what: string, node: string | undefined): string {
  return node === undefined ? what : `${what} on ${node}`
}

function keysFor({ values, isList, example }: FactName): string[] {
  const selector = example ?? (values && !isList ? undefined : 'field: LABEL')
  const texts = [
    ...(values ?? []).map(value => `${value}: ${selector ? 'WORD' : 'TEXT'}`),
    ...(isList ? [`${emptyList}: TEXT`] : []),
  ]
  const meaning = selector ? "the product's words" : 'a text that the output shows only in that state'
  return [
    ...(selector ? [`${selector}  # fits the documented text; adapt it, or use another selector`] : []),
    ...(texts.length > 0 ? [`means: { ${texts.join(', ')} }  # ${meaning}`] : []),
  ]
}
