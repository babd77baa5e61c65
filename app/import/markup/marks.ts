// The marks of Markdown and of Jira's wiki markup. A renderer also takes the stars of `rm *.log /tmp/*` for emphasis,
// which would change the command, so these rules are stricter: in doubt, a mark stays.
import { linkText, type Findings } from './findings.ts'

type Rule = [pattern: RegExp, replace: (findings: Findings, ...groups: string[]) => string]

export interface Markup {
  /** finds code, in which nothing is markup, not even HTML */
  code: Rule[]
  marks: Rule[]
}

/** A mark opens before a word, and closes after one. */
const opens = String.raw`(?<![^\s(（|])`
const closes = String.raw`(?=[.,:;!?)]*(?:\s|$)|[|，。：；）])`
const words = String.raw`(?=[\p{L}\d"“«(\[\uFDD0*_+])([^\n]{0,300}?[\p{L}\d.:!?%"”»)\]\uFDD1*_+。：])`
const address = String.raw`(?:[a-z]+://|mailto:|/|index\.php)`

const kept: Rule[1] = (findings, text = '') => findings.keep(text)
const inner: Rule[1] = (_, text = '') => text
const nothing: Rule[1] = () => ''
const struck: Rule[1] = ({ removed }, text = '') => {
  removed.push(`${text} `)
  return ''
}
const picture: Rule[1] = ({ extras }) => {
  extras.add('a picture')
  return ''
}

/** A word with other backslashes is a path or a pattern. */
const escapes: Rule = [
  /(?<!\S)(?:[^\s\\]*\\[*_[\]{}<>#~`!+-])+[^\s\\]*(?!\S)/g,
  (findings, word = '') => word.replace(/\\(.)/g, (_, sign: string) => findings.keep(sign)),
]

const shared: Rule[] = [
  [/!\[[^\]\n]{0,300}\]\([^)\n]{1,2000}\)/g, picture],
  escapes,
  [/^\|(?: ?:?-+:? ?\|)+$/gm, nothing],
  // Not the `|| exit 1` that continues a command.
  [/^(\|\|.*\|.*|\|.+\|)$/gm, (_, row = '') => cellsIn(row).join(' | ')],
  // Chinese has no spaces around a mark.
  [pattern(String.raw`(?<![\w*/])\*\*\*?(?![\s*/.])([^\n]{0,300}?[^\s*/])\*\*\*?(?![\w*/])`), inner],
  [pattern(String.raw`${opens}\*(?!\*)${words}(?<!\*)\*${closes}`), inner],
  [pattern(String.raw`${opens}_(?!_)${words}(?<!_)_${closes}`), inner],
]

export const markdown: Markup = {
  code: [
    [/^```[\w-]*\n([^]*?)\n?```$/gm, kept],
    [pattern(String.raw`(?<![\w=$\\\x60])(?:\x60{3}([^\n]+?)\x60{3}|\x60([^\x60\n]+)\x60)`), kept],
  ],
  marks: [
    [pattern(String.raw`(?<!!)\[([^\[\]\n]*)\]\((${address}[^\s)]*)(?: "[^"\n]*")?\)`), link],
    [/<(https?:\/\/[^\s<>]+)>/g, kept],
    // A single # is more often the prompt of a root shell.
    [/^#{2,6} /gm, nothing],
    [/^(\d+)\\\./gm, (findings, number) => findings.keep(`${number}.`)],
    [/~~(?![\s~])([^\n~]+)(?<!\s)~~/g, struck],
    ...shared,
    // Without a space or a capital, it is a name such as __init__.
    [pattern(String.raw`${opens}__(?![a-z_]+__)${words}__${closes}`), inner],
  ],
}

export const jiraWiki: Markup = {
  code: [
    [/\{(?:code|noformat)(?::[^{}\n]*)?\}([^]*?)\{(?:code|noformat)\}/g, (all, code) => all.keep(`\n${code}\n`)],
    // Not the templates {{.Name}} and {{ name }}.
    [pattern(String.raw`${opens}\{\{(?:\{\})?(?![\s.])([^\n]{1,500}?)(?:\{\})?\}\}(?!\})`), kept],
  ],
  marks: [
    [/(?<!\$)\{(?:color|panel|quote)(?::[^{}\n]*)?\}/g, nothing],
    [/!(?:[^\s!|][^\n!|]{0,300})\.(?:png|jpe?g|gif|svg|bmp)(?:\|[^!\n]*)?!|!xray-attachment:[^!\n]*!/gi, picture],
    [pattern(String.raw`\[(?:([^\[\]|\n]*)\|)?([a-z]+://[^\s\[\]|]+)(?:\|smart-\w+)?\]`), link],
    [/^(?:h[1-6]|bq)\. /gm, nothing],
    [/^# .*(?:\n#[#*]* .*)+/gm, (_, list = '') => numbered(list)],
    [/(?<!\S)\\\\(?!\S)/g, () => '\n'],
    [/\{-\}([^\n]{1,300}?)\{-\}/g, struck],
    [/\{[*_+]\}/g, nothing],
    // Options start with a dash too, so only a word or a whole line counts as struck out.
    [pattern(String.raw`^-(\p{L}[^\n]*[^\s-])-$|${opens}-([\p{L}\d]+)-${closes}`), struck],
    ...shared,
    [pattern(String.raw`${opens}\+(?=\p{L})${words}(?<!\+)\+${closes}`), inner],
  ],
}

/** A rule gets the groups that took part, or the whole match if it has none. */
export function applied(rules: Rule[], text: string, findings: Findings): string {
  return rules.reduce(
    (before, [found, replace]) =>
      before.replace(found, (whole: string, ...rest: unknown[]) => {
        const groups = rest.slice(0, -2).filter(group => typeof group === 'string')
        return replace(findings, ...(groups.length > 0 ? groups : [whole]))
      }),
    text,
  )
}

function pattern(source: string): RegExp {
  return new RegExp(source, 'gmu')
}

/** The last text is the address. */
function link(findings: Findings, ...texts: string[]): string {
  return linkText(texts.at(-2) ?? '', texts.at(-1) ?? '', findings)
}

/** TestRail aligns a heading with colons. */
function cellsIn(row: string): string[] {
  const bare = row.startsWith('|||') ? row.replace(/(?<=\|):|:(?=\||$)/g, '') : row
  return bare
    .split(/\|+/)
    .slice(1, bare.endsWith('|') ? -1 : undefined)
    .map(cell => cell.trim())
}

function numbered(list: string): string {
  let number = 0
  return list.replace(/^#([#*]*) /gm, (_, nested: string) => (nested ? '• ' : `${++number}. `))
}
