// Reads the Markdown pages of the manual as GitHub does, for the tests that hold them to the product.
import { globSync, readFileSync } from 'node:fs'
import { Marked, type MarkedToken } from 'marked'

export interface Page {
  path: string
  text: string
  /** All tokens, nested ones included. */
  tokens: MarkedToken[]
}

/** A fenced code block. "```ts body title=a.ts" has the language `ts` and the marks `{ body: '', title: 'a.ts' }`. */
export interface Block {
  page: string
  /** `PAGE:LINE` of the opening fence. */
  place: string
  language: string
  marks: Partial<Record<string, string>>
  text: string
}

export const pages: Page[] = globSync(['*.md', '{docs,clusters,containers,test/stand-ins}/**/*.md'])
  .toSorted()
  .map(path => parsePage(path, readFileSync(path, 'utf8')))

/** The pages that people write: all except the generated API reference. */
export const writtenPages: Page[] = pages.filter(({ path }) => !path.startsWith('docs/reference/api'))

export function parsePage(path: string, text: string): Page {
  const marked = new Marked()
  const tokens: MarkedToken[] = []
  void marked.walkTokens(marked.lexer(text), token => void tokens.push(token as MarkedToken))
  return { path, text, tokens }
}

export function blocksOf({ path, text, tokens }: Page, languages: string[]): Block[] {
  let offset = 0
  return tokens
    .filter(token => token.type === 'code')
    .filter(({ lang }) => lang)
    .map(({ lang = '', text: code }) => {
      offset = text.indexOf(`\`\`\`${lang}`, offset) + 3
      const [language = '', ...words] = lang.split(/\s+/)
      const marks = words.map(word => word.replaceAll('"', '').split('=')).map(([name, value = '']) => [name, value])
      const place = `${path}:${text.slice(0, offset).split('\n').length}`
      return { page: path, place, language, marks: Object.fromEntries(marks), text: code }
    })
    .filter(({ language }) => languages.includes(language))
}
