// Tells the owner of a product how to make its answers readable: each output once, and the lines to add.
import type { Repair, Unread } from './unreadable.ts'

/** A fact may be anywhere in its output. */
const mostLines = 60
const mostCharacters = 200

/** `shown` is the output without secrets. `of` tells it from other outputs: `ha-status on node-1`. */
export function outputOf(of: string, shown: string, most: number = mostLines): NonNullable<Repair['output']> {
  const all = shown.split('\n').filter(line => line.trim() !== '')
  const lines = all.slice(0, most).map(line => line.slice(0, mostCharacters).trimEnd())
  return { of, lines: all.length > most ? [...lines, `(${all.length - most} more lines)`] : lines }
}

export function repairLines(unread: Pick<Unread, 'repair'>[]): string[] {
  const repairs = unread.flatMap(({ repair }) => repair ?? [])
  const named = firstOfEach(repairs, ({ output }) => output?.of).flatMap(({ output }) => output ?? [])
  const outputs = firstOfEach(named, ({ lines }) => lines.join('\n'))
  const entries = firstOfEach(repairs, ({ entry }) => entry?.name).flatMap(({ entry }) => entry ?? [])
  return [
    ...outputs.flatMap(({ of, lines }) =>
      lines.length === 0
        ? `The output of ${of} was empty.`
        : [`The output of ${of} was:`, ...lines.map(line => `  | ${line}`)],
    ),
    ...new Set(repairs.flatMap(({ advice }) => advice ?? [])),
    ...entryLines(entries),
  ]
}

function firstOfEach<T>(items: T[], keyOf: (item: T) => unknown): T[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap(own => own.slice(0, 1))
}

function entryLines(entries: NonNullable<Repair['entry']>[]): string[] {
  if (entries.length === 0) return []
  const labels = [...new Set(entries.flatMap(({ labels = [], isReplaced }) => (isReplaced ? [] : labels)))]
  const optional = entries.flatMap(({ name, isRequired }) => (isRequired ? [] : name))
  const required = entries.flatMap(({ name, isRequired }) => (isRequired ? name : []))
  const asLabels = [
    'If only the words differ, add those that do to the target file:',
    `  labels: { ${labels.map(label => `${label}: WORD`).join(', ')} }`,
  ]
  const verb = entries.some(({ isReplaced }) => isReplaced) ? 'correct this in' : 'add this to'
  return [
    ...(labels.length > 0 ? asLabels : []),
    `${labels.length > 0 ? 'Otherwise' : 'To read it'}, ${verb} the target file:`,
    '  readings:',
    ...entries.flatMap(({ name, keys }) => [`    ${name}:`, ...keys.map(line => `      ${line}`)]),
    [
      ...(required.length > 0 ? [`Every scenario needs ${required.join(', ')}.`] : []),
      ...(optional.length > 0
        ? [`If the product does not show ${optional.join(' or ')}, list it under \`notChecked\`.`]
        : []),
      'See docs/guides/other-versions.md.',
    ].join(' '),
  ]
}
