// Splits the numbered items of one cell. If the numbers are not clearly a list, the text stays whole.

export interface Item {
  number?: number
  text: string
}

/** Within a line, a number counts only after punctuation: "Power off node 2. Wait" has no second item. */
const start = String.raw`^|(?<=[;；。] ?|\p{L}{4}\. )`
const withWord = String.raw`(?:step|[ée]tape|passo|步骤) ?(\p{Nd}{1,3})(?: ?[.:：、)-]| )`
const withMark = String.raw`[(（]?(\p{Nd}{1,3})[.．、)）]`
const marker = new RegExp(String.raw`(?:${start})(?:${withWord}|${withMark})(?:\s+|(?!\d))`, 'gimu')

export function itemsIn(text: string): Item[] {
  const all = [...text.matchAll(marker)]
  const styleOf = (found: string): string =>
    found
      .normalize('NFKC')
      .replace(/[\d\s]/g, '')
      .replace('、', '.')
  // Another style of number belongs to a nested list.
  const marks = all.filter(([found]) => styleOf(found) === styleOf(all[0]?.[0] ?? ''))
  const items = marks.map(({ 0: found, 1: named, 2: bare = '', index }, at) => ({
    number: Number((named ?? bare).normalize('NFKC')),
    text: text.slice(index + found.length, marks[at + 1]?.index).trim(),
  }))
  const opening = text.slice(0, marks[0]?.index)
  const rises = items.every(({ number }, at) => number > (items[at - 1]?.number ?? -1))
  const isAlone = items.length === 1 && (opening !== '' || /\d[.．、)）]./.test(items[0]?.text ?? ''))
  if (!rises || isAlone || items.every(item => item.text === '')) return text === '' ? [] : [{ text }]
  return items.filter(item => item.text).map((item, at) => (at === 0 ? { ...item, text: opening + item.text } : item))
}
