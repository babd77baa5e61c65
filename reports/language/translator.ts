// Translates the texts of a run by their message ids. A text with no id or no translation stays English.
import type { History } from '../../harness/history/history.ts'
import {
  formatMessage,
  messageBehind,
  type Message,
  type MessageValues,
  type NestedText,
} from '../../harness/message.ts'
import type { Glossary } from '../glossary.ts'
import { glossaryMessages, scenarioTitle } from './keyed.ts'
import { catalogueOf, type Catalogue, type Language } from './language.ts'
import { oldMessage, type OldTextKind } from './old-texts.ts'
import { withPlainIds } from '../plain-ids.ts'

/** Formats one of a report's own phrases, by its key. */
export type Translate<Key extends string> = (key: Key, values?: Record<string, string | number>) => string

/** A report's own phrases: ICU templates in English. The id of each is `PREFIX.KEY`. */
export interface Phrases<Key extends string = string> {
  prefix: string
  english: Readonly<Record<Key, string>>
}

/** Its functions are bound, so callers can destructure them. */
export class Translator {
  readonly #language: Language
  readonly #catalogue: Catalogue
  /** by the English text */
  readonly #known = new Map<string, Message>()
  /** by run, whether its history records ids */
  readonly #hasIds = new Map<string, boolean>()

  constructor(language: Language, glossary: Glossary, catalogue: Catalogue = catalogueOf(language)) {
    this.#language = language
    this.#catalogue = catalogue
    this.#add(glossaryMessages(glossary))
  }

  /** Takes in the messages of a run's history: all of it, or the events that are new. */
  learn(run: string, events: History): void {
    let hasIds = this.#hasIds.get(run) ?? false
    for (const event of events) {
      if (event.type === 'scenario' && event.title) this.learnScenarios([{ id: event.scenario, title: event.title }])
      if ('messages' in event && event.messages) {
        hasIds = true
        this.#add(event.messages)
      }
    }
    this.#hasIds.set(run, hasIds)
  }

  /** A scenario that never began has no event with its title. */
  learnScenarios(scenarios: readonly { id: string; title: string }[]): void {
    this.#add(scenarios.map(scenarioTitle))
  }

  /** A title, statement or state. A nested part without a translation stays English. */
  readonly translate = (text: string): string => withPlainIds(this.#render({ text }, 'title') ?? text)

  /** What was expected or observed, or why something did not pass. It is translated whole, or not at all. */
  readonly translateReason = (text: string): string => withPlainIds(this.#render({ text }, 'reason') ?? text)

  readonly messageOf = (text: string, kind: OldTextKind): Message | undefined => {
    const isOld = this.#hasIds.values().some(hasIds => !hasIds)
    return this.#known.get(text) ?? messageBehind(text) ?? (isOld ? oldMessage(text, kind) : undefined)
  }

  phrases<Key extends string>({ prefix, english }: Phrases<Key>): Translate<Key> {
    return (key, values) =>
      this.#format(`${prefix}.${key}`, values, ({ text }) => text) ??
      formatMessage(english[key], 'en', values, ({ text }) => text)
  }

  #add(messages: readonly Message[]): void {
    for (const message of messages) {
      this.#known.set(message.text, message)
      // Reports also show an observation without the time that it took.
      const seen = message.values?.seen
      if (seen && typeof seen === 'object' && 'id' in seen) this.#add([seen])
    }
  }

  #render(part: NestedText, kind: OldTextKind): string | undefined {
    const message = 'id' in part ? part : this.messageOf(part.text, kind)
    if (!message) return undefined
    let mixed = false
    const translated = this.#format(message.id, message.values, inner => {
      const own = this.#render(inner, kind)
      // A text without an id is a name or a figure, unless it has several words.
      if (own === undefined && ('id' in inner || /\p{L}.*\s.*\p{L}/su.test(inner.text))) mixed = true
      return own ?? inner.text
    })
    return mixed && kind === 'reason' ? undefined : translated
  }

  #format(
    id: string,
    values: MessageValues | undefined,
    formatNested: (part: NestedText) => string,
  ): string | undefined {
    const template = this.#catalogue.get(id)
    if (template === undefined) return undefined
    try {
      return formatMessage(template, this.#language, values, formatNested)
    } catch {
      // Another version recorded the message with other values than the translation needs.
      return undefined
    }
  }
}
