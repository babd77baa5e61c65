// What `haywire try` prints: the lines that were read, a page's fields and buttons, the values, and then the answer.
import { answerOf, type Result, type ShownOutput } from './trial.ts'

const inWords = { yes: 'yes', no: 'no', unknown: 'unknown', 'not-judged': 'not judged', skipped: 'skipped' }

export function describeResult(result: Result): string {
  const { title, number, answer, holdsNow, expected, observed, notes, outputs, pages } = result
  const heading = result.case === undefined ? [] : [`${result.case}${number ? ` step ${number}` : ''}: ${title}`]
  const details = [
    ...outputs.flatMap(linesOf),
    ...pages.flatMap(controlsOf),
    ...valuesOf(result),
    `${inWords[answer].toUpperCase()}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}`,
    ...(expected ? [`  expected  ${expected}`] : []),
    ...(observed ? [`  observed  ${observed}`] : []),
    ...(holdsNow === undefined ? [] : [`  it ${holdsNow ? 'holds' : 'does not hold'} now`]),
  ]
  // At the margin, a further line of a node's text could pass for the answer, or for a command to the CI runner.
  const lines = [...heading, ...details].map(line => line.replaceAll(/\s*[\r\n]\s*/g, ' '))
  return lines.join(heading.length > 0 ? '\n  ' : '\n')
}

export function summaryOf(results: Result[]): string {
  const counts = Object.entries(inWords).flatMap(([kind, words]) => {
    const { length } = results.filter(({ answer }) => answer === kind)
    return length > 0 ? `${length} ${words}` : []
  })
  return `\n${answerOf(results).toUpperCase()}: ${counts.join(', ')}. No fault was injected, so no case has passed.`
}

function linesOf({ title, lines, judgedLines, screenshot }: ShownOutput): string[] {
  const judged = new Set(judgedLines)
  return [
    title,
    ...lines.map((line, index) => `  ${judged.has(index + 1) ? '>' : ' '} | ${line}`.trimEnd()),
    ...(screenshot ? [`  screenshot  ${screenshot}`] : []),
  ]
}

function valuesOf({ values = [], furtherValues }: Result): string[] {
  if (values.length === 0) return []
  return [
    'values, each with its check',
    ...values.flatMap(({ place, value, check }) => [`  ${place}: ${value}`.trimEnd(), `      ${check}`]),
    ...(furtherValues ? [`  and ${furtherValues} more: narrow the list with \`only\` or \`expect\``] : []),
  ]
}

function controlsOf({ node, controls }: Result['pages'][number]): string[] {
  const width = Math.max(0, ...new Set(controls.map(({ kind }) => kind.length)))
  return [
    `fields and buttons${node ? ` on ${node}` : ''}${controls.length > 0 ? '' : ': none'}`,
    ...controls.map(({ kind, name, value }) => `  ${kind.padEnd(width)}  "${name}"${value ? `: ${value}` : ''}`),
  ]
}
