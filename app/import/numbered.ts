// Splits the numbered items of one cell. If the numbers are not clearly a list, the text stays whole.

export interface Item {
  number?: number
  text: string
}

/** Within a line, a number counts only after punctuation: "Power off node 2. Wait" has no second item. */
const start = String.raw`^|(?<=[;；。] ?|\p{L}{4}\. )`
const withWord = String.raw`(?:step|[ée]tape|passo|步骤|预期|结果) ?(\p{Nd}{1,3})(?: ?[.:：、)-]| )`
const withMark = String.raw`[(（]?(\p{Nd}{1,3})[.．、)）]`
const marker = new RegExp(String.raw`(?:${start})(?:${withWord}|${withMark}|([①-⑳])[.、]?)\s*`, 'gimu')

interface Mark {
  number: number
  style: string
  from: number
  to: number
  hasSpace: boolean
  /** "2.30 s" is item 2 only if "3.Look" follows. */
  touchesDigit: boolean
}

export function itemsIn(text: string): Item[] {
  const marks = outermost(marksIn(text))
  const items = marks.map(({ number, to }, at) => ({ number, text: text.slice(to, marks[at + 1]?.from).trim() }))
  const opening = text.slice(0, marks[0]?.from)
  const rises = items.every(({ number }, at) => number > (items[at - 1]?.number ?? -1))
  const isAlone = items.length === 1 && (opening !== '' || /\d[.．、)）]./.test(items[0]?.text ?? ''))
  if (!rises || isAlone || items.every(item => item.text === '')) return text === '' ? [] : [{ text }]
  return items.filter(item => item.text).map((item, at) => (at === 0 ? { ...item, text: opening + item.text } : item))
}

function marksIn(text: string): Mark[] {
  return Array.from(text.matchAll(marker), ({ 0: found, 1: named, 2: bare, 3: circled = '', index }) => ({
    number: Number((named ?? bare ?? circled).normalize('NFKC')),
    style: found
      .normalize('NFKC')
      .replace(/[\d\s]/g, '')
      .replace('、', '.'),
    from: index,
    to: index + found.length,
    hasSpace: /\s$/.test(found),
    touchesDigit: /[.．、:：-]$/.test(found) && /\d/.test(text[index + found.length] ?? ''),
  }))
}

/** Another style of number belongs to a nested list, unless it continues the outer one: "1.", "2)", "3.". */
function outermost(all: Mark[]): Mark[] {
  const { style } = all.find(({ touchesDigit }) => !touchesDigit) ?? {}
  const marks: Mark[] = []
  for (const [at, mark] of all.entries()) {
    const last = marks.at(-1)
    const isNext = last === all[at - 1] && mark.number === (last?.number ?? 0) + 1
    const next = all[at + 1]
    const fillsGap = isNext && next?.number === mark.number + 1 && !next.touchesDigit && !next.hasSpace
    if (mark.touchesDigit ? fillsGap : mark.style === style || isNext) marks.push(mark)
  }
  return marks
}
