// Finds every message in Haywire's source, and what is wrong with the messages and their translations.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { catalogue } from '../app/catalogue/catalogue.ts'
import { projectRoot } from '../app/project.ts'
import { glossary } from '../app/run/glossary.ts'
import { messageOf } from '../harness/text/error-text.ts'
import { parseMessage } from '../harness/message.ts'
import { phrases as dashboardPhrases } from '../reports/dashboard/phrases.ts'
import { phrases as reportPhrases } from '../reports/acceptance/phrases.ts'
import { glossaryMessages, scenarioTitle } from '../reports/language/keyed.ts'
import type { Catalogue } from '../reports/language/language.ts'
import { oldPlaceholders, oldTexts } from '../reports/language/old-texts.ts'

export interface SourceMessage {
  id: string
  /** an ICU template */
  english: string
}

export async function sourceMessages(): Promise<SourceMessage[]> {
  const keyed = [...(await catalogue()).map(scenarioTitle), ...glossaryMessages(glossary())]
  return [
    ...globSync('{app,harness,reports,scenarios}/**/*.ts', { cwd: projectRoot })
      .map(file => readFileSync(join(projectRoot, file), 'utf8'))
      .filter(source => /^import \{[^}]*\bmessage\b/m.test(source))
      .flatMap(messagesIn),
    ...[dashboardPhrases, reportPhrases].flatMap(({ prefix, english }) =>
      Object.entries(english).map(([key, english]) => ({ id: `${prefix}.${key}`, english })),
    ),
    ...keyed.map(({ id, text }) => ({ id, english: asTemplate(text) })),
  ]
}

/** The calls of `message()` in a source file. Throws if the id or the English of one is not a string literal. */
export function messagesIn(source: string): SourceMessage[] {
  const code = source.replaceAll(/^\s*(?:\/\/|\/?\*).*/gm, '')
  return [...code.matchAll(/(?<![\w.#])message\(\s*/g)].map(({ 0: call, index }) => {
    const rest = code.slice(index + call.length)
    const [, id, english] = literalArguments.exec(rest) ?? []
    if (id === undefined || english === undefined)
      throw new Error(`message() needs its id and its English as string literals: ${rest.split('\n', 1)[0]}`)
    return { id, english: english.slice(1, -1).replaceAll(/\\(.)/g, (_, sign: string) => (sign === 'n' ? '\n' : sign)) }
  })
}

const literalArguments = /^'([^']+)',\s*('(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*")\s*[,)]/

/** Invalid ICU, and ids that are used with several English texts. */
export function sourceProblems(messages: SourceMessage[]): string[] {
  return [...Map.groupBy(messages, ({ id }) => id)].flatMap(([id, uses]) => {
    const texts = [...new Set(uses.map(({ english }) => english))]
    if (texts.length > 1) return `${id} has several English texts: ${texts.map(text => `"${text}"`).join(', ')}`
    return texts.flatMap(text => templateProblem(id, text) ?? [])
  })
}

/** Invalid ICU, and placeholders that the message has no value for. */
export function catalogueProblems(translations: Catalogue, messages: SourceMessage[]): string[] {
  const values = new Map([
    ...[...oldTexts].map(([template, id]) => [id, oldPlaceholders(template)] as const),
    ...messages.map(({ id, english }) => [id, templateProblem(id, english) ? [] : placeholdersOf(english)] as const),
  ])
  return [...translations].flatMap(
    ([id, template]) =>
      templateProblem(id, template) ??
      placeholdersOf(template)
        .filter(name => values.get(id)?.includes(name) === false)
        .map(name => `${id} has no value for {${name}}`),
  )
}

function templateProblem(id: string, template: string): string | undefined {
  try {
    parseMessage(template, 'en')
    return undefined
  } catch (error) {
    return `${id} is not valid ICU: ${messageOf(error)}`
  }
}

type Elements = ReturnType<ReturnType<typeof parseMessage>['getAst']>

function placeholdersOf(template: string): string[] {
  const namesIn = (elements: Elements): string[] =>
    elements.flatMap(element => [
      // Elements of type 0 are literal text.
      ...('value' in element && Number(element.type) !== 0 ? [element.value] : []),
      ...('options' in element ? Object.values(element.options).flatMap(option => namesIn(option.value)) : []),
    ])
  return [...new Set(namesIn(parseMessage(template, 'en').getAst()))]
}

/** Quotes the characters of a plain text that ICU would read as syntax. */
function asTemplate(text: string): string {
  return /[{}]/.test(text) ? text.replaceAll("'", "''").replaceAll(/[{}]+/g, "'$&'") : text
}
