// What a log line says without knowledge of its product: how serious it is, and which other lines say the same.

export type Level = 'info' | 'warning' | 'error'

/** The journal files all standard output under "info", so the words with which programs mark a level count too. */
const levels: [level: Level, priorities: string[], marks: RegExp][] = [
  [
    'error',
    ['emergency', 'alert', 'critical', 'error'],
    anyOf(
      /\b(?:ERROR|FATAL|PANIC|CRITICAL)\b|^Traceback \(| [EC] \| |"s":"[EF]"/,
      /(?:\[|"level":"|level=|^\s*)(?:[Ee]rror|ERR|FTL|crit|alert|emerg|fatal|panic)[\]":\s]/,
    ),
  ],
  [
    'warning',
    ['warning'],
    anyOf(/\bWARN(?:ING)?\b| W \| |\.\d{3} # |"s":"W"/, /(?:\[|"level":"|level=|^\s*)(?:[Ww]arn(?:ing)?|WRN)[\]":\s]/),
  ],
]
/** Programs state the level within this many characters. */
const levelWithin = 80

export function levelOf(priority: string, text: string): Level {
  const head = text.slice(0, levelWithin)
  return levels.find(([, priorities, marks]) => priorities.includes(priority) || marks.test(head))?.[0] ?? 'info'
}

/** Of a longer line, only the beginning is compared. */
const comparedCharacters = 200

/** Masks what differs from run to run: every word that has a digit, and the nodes' names, since roles move. */
export function patternMaker(nodes: string[]): (program: string, text: string) => string {
  const names = nodes.toSorted((a, b) => b.length - a.length).map(name => String.raw`\b${RegExp.escape(name)}\b`)
  const varying = new RegExp([...names, String.raw`\b(?=[a-z]*\d)[a-z\d]+`, String.raw`\b[a-f]{4,}\b`].join('|'), 'gi')
  return (program, text) =>
    `${program.replace(/\[\d+\]$/, '')} ${text.slice(0, 2 * comparedCharacters)}`
      .replace(varying, '#')
      .replace(/-?#(?:[\s.,:/_-]*#)*/g, '#')
      .replace(/\s+/g, ' ')
      .slice(0, comparedCharacters)
}

/** What the first of these patterns matches. Unlike the rest of the line, a keyword cannot be a secret. */
export function keywordIn(text: string, keywords: RegExp[]): string | undefined {
  return keywords.map(pattern => pattern.exec(text)?.[0]).find(Boolean)
}

export function firstOfEachPattern<Line extends { pattern: string }>(lines: Line[]): Line[] {
  return [...Map.groupBy(lines, ({ pattern }) => pattern).values()].flatMap(([first]) => first ?? [])
}

function anyOf(...patterns: RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'))
}
