// Every link in the manual, and every page that the source names, leads to a file, and every anchor to a heading.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import Slugger from 'github-slugger'
import type { MarkedToken } from 'marked'
import { expect, test } from 'vitest'
import { pages, parsePage, type Page } from './pages.ts'

test.each(pages)('the links of $path resolve', page => {
  expect(brokenLinks(page)).toEqual([])
})

test('a link to a missing file, picture or heading is found', () => {
  const text = `# The \`run\` command, and --plan
[a](#the-run-command-and---plan) [b](../README.md) [c](https://example.com/none) [d](#none) [e](none.md)

| table |
| --- |
| [f](../README.md#none) ![g](none.png) <img src="none.gif"> |`
  expect(brokenLinks(parsePage('docs/new.md', text))).toEqual([
    '#none',
    'none.md',
    '../README.md#none',
    'none.png',
    'none.gif',
  ])
})

test('the index links to every page', () => {
  const index = readFileSync('docs/README.md', 'utf8')
  const unlisted = globSync(['*.md', '*/*.md'], { cwd: 'docs' }).filter(path => !index.includes(`(${path})`))
  expect(unlisted).toEqual(['README.md'])
})

test('the pages that the source names exist', () => {
  const folders = '{.ci,.github,app,bench,bin,bootstrap,clusters,containers,examples,harness,reports,scenarios,scripts}'
  const missing = globSync(['*', `${folders}/**`], { withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name))
    .flatMap(path => missingPages(readFileSync(path, 'utf8')).map(page => `${path}: ${page}`))
  expect(missing).toEqual([])
})

test('a missing page or heading in the source is found', () => {
  const source = '// docs/safety.md#deadlines, docs/safety.md#none, (docs/a/none.md), https://example.com/docs/b.md'
  expect(missingPages(source)).toEqual(['docs/safety.md#none', 'docs/a/none.md'])
})

function missingPages(source: string): string[] {
  const named = source.match(/(?<![\w/])docs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? []
  return named.filter(link => !resolves(link, parsePage('README.md', '')))
}

function brokenLinks(page: Page): string[] {
  return page.tokens
    .flatMap(token =>
      token.type === 'link' || token.type === 'image' ? [token.href] : attributes(token, 'href|src|srcset'),
    )
    .filter(link => !/^[a-z]+:/.test(link) && !resolves(link, page))
}

function resolves(link: string, from: Page): boolean {
  const [file = '', anchor] = decodeURI(link).split('#')
  if (file === '') return anchorsOf(from).includes(anchor ?? '')
  const path = join(dirname(from.path), file)
  if (!existsSync(path)) return false
  if (anchor === undefined || !path.endsWith('.md')) return true
  const page = pages.find(page => page.path === path) ?? parsePage(path, readFileSync(path, 'utf8'))
  return anchorsOf(page).includes(anchor)
}

function anchorsOf({ tokens }: Page): string[] {
  const slugger = new Slugger()
  return tokens.flatMap(token =>
    token.type === 'heading' ? [slugger.slug(plainText(token))] : attributes(token, 'id|name'),
  )
}

function plainText(token: MarkedToken): string {
  if ('tokens' in token && token.tokens) return (token.tokens as MarkedToken[]).map(plainText).join('')
  return token.type !== 'html' && 'text' in token ? token.text : ''
}

/** The values of these attributes in inline HTML. */
function attributes(token: MarkedToken, names: string): string[] {
  if (token.type !== 'html') return []
  return [...token.text.matchAll(new RegExp(`\\s(?:${names})="([^"]*)"`, 'g'))].map(([, value = '']) => value)
}
