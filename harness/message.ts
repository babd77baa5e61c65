// Gives a sentence an id and values where it is made, so that reports can translate it however the English is worded.
import { IntlMessageFormat } from 'intl-messageformat'

/** A sentence as the history records it. */
export interface Message {
  /** The key of its translations. It never changes. */
  id: string
  /** The English, with the values filled in. */
  text: string
  values?: MessageValues
}

/** Strings and numbers are data: they are shown as they are, in every language. */
export type MessageValues = Record<string, string | number | NestedText>

/** A value that is a sentence or phrase itself. It has no id if `message()` did not make it. */
export type NestedText = Message | { text: string }

/** Something with a name, such as a node, stands for its name. */
type GivenValue = MessageValues[string] | { readonly name: string }

/**
 * Returns the English sentence as a plain string, and remembers its id and values for the history and the reports.
 * `english` is in ICU MessageFormat. To keep the id, pass the string on unchanged, or wrap it with `nested()`.
 *
 * @example
 * message('fault.power-off', 'power off {node}', { node })
 */
export function message(id: string, english: string, given?: Record<string, GivenValue>): string {
  const values = given && Object.fromEntries(Object.entries(given).map(([name, value]) => [name, recorded(value)]))
  const text = formatMessage(english, 'en', values, part => part.text)
  if (values) rememberRecent({ id, text, values })
  else constant.set(text, { id, text })
  return text
}

/**
 * Marks a value as text to translate, not as data.
 *
 * @example
 * message('step.writes-acknowledged', 'writes are acknowledged {when}', { when: nested(when) })
 */
export function nested(text: string): NestedText {
  return messageBehind(text) ?? { text }
}

/** Several names as one value: `a and b and c`. Only the "and" is translated. */
export function listed(names: readonly (string | { readonly name: string })[]): MessageValues[string] {
  const [first = '', ...rest] = names.map(recorded)
  return rest.reduce(
    (name1, name2) => nested(message('step.two-names', '{name1} and {name2}', { name1, name2 })),
    first,
  )
}

/** The message that this process made the text from, if any. */
export function messageBehind(text: string): Message | undefined {
  return recent.get(text) ?? constant.get(text)
}

/** Fills in an ICU template. Throws if the template is invalid or a value is missing. */
export function formatMessage(
  template: string,
  language: string,
  values: MessageValues | undefined,
  formatNested: (part: NestedText) => string,
): string {
  const filled = Object.entries(values ?? {}).map(([name, value]): [string, string | number] => [
    name,
    typeof value === 'object' && value !== null ? formatNested(value) : value,
  ])
  return String(parseMessage(template, language).format(Object.fromEntries(filled)))
}

/** Throws if the template is not valid ICU. Angle brackets are text, not tags. */
export function parseMessage(template: string, language: string): IntlMessageFormat {
  const key = `${language} ${template}`
  const format = parsed.get(key) ?? new IntlMessageFormat(template, language, undefined, { ignoreTag: true })
  parsed.set(key, format)
  return format
}

function recorded(value: GivenValue): MessageValues[string] {
  return typeof value === 'object' && value !== null && 'name' in value ? value.name : value
}

const parsed = new Map<string, IntlMessageFormat>()

/** Messages without values, by their English. The source has a fixed number of them. */
const constant = new Map<string, Message>()

/** Messages with values, by their English, oldest first. A forgotten one is recorded and shown in English only. */
const recent = new Map<string, Message>()
const maxRecent = 10_000

function rememberRecent(made: Message): void {
  recent.delete(made.text)
  recent.set(made.text, made)
  if (recent.size > maxRecent) recent.delete(recent.keys().next().value as string)
}
