// Recognizes the pager of a table, and reads where it stands. A wizard's buttons are no pager.
import { textIn } from './cells.ts'
import { allIn, around, hasClass, isButton, type Shown } from './shown.ts'

export interface Pager {
  element: Shown
  /** the page that is shown, from 1 */
  page?: number | undefined
  pages?: number | undefined
  /** the rows on all pages */
  total?: number | undefined
  /** how many rows it says are shown */
  shown?: number | undefined
  hasEarlier: boolean
  hasLater: boolean
  /** the controls that surely only turn the page. `list` selects one by its number */
  controls: { previous?: Shown | undefined; next?: Shown | undefined; list?: Shown; numbered: Map<number, Shown> }
}

type Stated = Pick<Pager, 'page' | 'pages' | 'total' | 'shown'> & { isFirst?: boolean; isLast?: boolean }

const marked = /(?<!with|has|no)(?:^|[-_ ])(?:pagination|paginator|paginate|pager|paging)(?:$|[-_ ])/i
const ofLibrary = /^(?:ant|el|pf(?:-v\d)?-c)-pagination$/
const wizard = /wizard|stepper|(?:^|[-_])steps?$/i
const number = String.raw`(\d{1,9}(?:[,.]\d{3}){0,2})`
/** `1 - 10 of 25`, whatever its words are. */
const range = new RegExp(
  String.raw`(?<![\d.:/-])${number} ?(?:[-–~]|[a-zà至到]{1,3}) ?${number}[^\d.:-]{1,12}${number}`,
  'u',
)
const position = /(?:\bpage |第 ?)(\d{1,6})[^\d.:]{1,8}(\d{1,6})/i
const mostNodes = 250
const mostCharacters = 200

/** Undefined unless the element is a pager. */
export function pagerAt(element: Shown): Pager | undefined {
  const { attributes, children, options = [] } = element
  const isMarked = [attributes.class, attributes.id, attributes['aria-label']].some(name => marked.test(name ?? ''))
  if (!isMarked && !children.some(isRelated)) return undefined
  if (element.role === 'list')
    return options.every((one, index) => Number(one) === index + 1) ? listed(element) : undefined
  const all = allIn([element])
  if (children.length === 0 || all.length > mostNodes || all.some(({ role }) => role === 'columnheader'))
    return undefined
  const text = all
    .flatMap(node => (node.role === 'image' ? [] : (node.text ?? [])))
    .join(' ')
    .replaceAll(/\s+/g, ' ')
  const numbers = all.filter(node => node.role === 'text' && /^\s*\d+\s*$/.test(node.text ?? ''))
  const stated = statedIn(text)
  const numbered = new Map(
    numbers.flatMap((node): [number, Shown][] => {
      const control = upTo(element, node).find(one => isButton(one) || one.role === 'li')
      return control && textIn([control]) === node.text?.trim() ? [[Number(node.text), control]] : []
    }),
  )
  const [previous, next] = [controlIn(element, all, 'prev'), controlIn(element, all, 'next')]
  // A field may also hold the size of a page.
  const field = previous && next && all.find(node => node.role === 'field' && node.attributes.role !== 'combobox')
  const typed = previous && isOff(previous, element) ? field && 1 : Number(field?.text) || undefined
  const page = stated.page ?? currentAmong(numbers, element, typed)
  const isLibrary = all.some(node => hasClass(node, ofLibrary))
  const isInWizard = !isLibrary && around(element).some(node => hasClass(node, wizard))
  const isCounted = page !== undefined || stated.total !== undefined
  if (isInWizard && !stated.pages && !stated.total) return undefined
  // The chapters of a manual are linked in the same way.
  if (!isMarked && !isCounted && ![previous, next].some(link => /[\d?]/.test(link?.attributes.href ?? '')))
    return undefined
  const isSure = (control: Shown): boolean =>
    !isInWizard && !allIn([control]).some(({ submits }) => submits) && (isLibrary || isCounted || isRelated(control))
  const sure = (control: Shown | undefined): Shown | undefined => (control && isSure(control) ? control : undefined)
  const isOn = (control: Shown): boolean => !isOff(control, element)
  const [earlier, later] = [previous, next].map(control => (control && isOn(control) ? control : undefined))
  const isUnknown = !isCounted && !previous && !next && all.some(node => isButton(node) && isOn(node))
  const isLast = stated.isLast ?? (page && !next ? !numbered.has(page + 1) : undefined)
  return {
    element,
    ...stated,
    page,
    total: stated.total ?? totalIn(all),
    hasEarlier:
      stated.isFirst === undefined && page === undefined ? earlier !== undefined : !(stated.isFirst ?? page === 1),
    hasLater: isLast === undefined ? isUnknown || later !== undefined : !isLast,
    controls: {
      previous: sure(earlier),
      next: sure(later),
      numbered: new Map([...numbered].filter(([, control]) => isSure(control))),
    },
  }
}

/** A line such as `Page 1 of 2` or `1 2 3` that no markup declares as a pager. Nothing in it may be clicked. */
export function pagerInLine(nodes: Shown[]): Pager | undefined {
  const [element] = nodes
  const all = allIn(nodes)
  const text = all
    .flatMap(node => node.text ?? [])
    .join(' ')
    .replaceAll(/\s+/g, ' ')
    .trim()
  if (!element || text.length > mostCharacters) return undefined
  const { isFirst = true, isLast = true, ...stated } = statedIn(text)
  const hasNumbers =
    /(?:^| )1 (?:\| )?2(?: |$)/.test(text) && all.some(one => isButton(one) && /^[12]$/.test(textIn([one])))
  if (isFirst && isLast && !hasNumbers) return undefined
  return {
    element,
    ...stated,
    hasEarlier: !isFirst,
    hasLater: !isLast || hasNumbers,
    controls: { numbered: new Map() },
  }
}

/** Whether a short line says `Page 1 of 2`. */
export function isOneOfPages(line: string): boolean {
  return line.length <= mostCharacters && (statedIn(line).pages ?? 0) > 1
}

function statedIn(text: string): Stated {
  const [, page = 0, pages = 0] = position.exec(text)?.map(Number) ?? []
  const numbers = range.exec(text.replace(position, '')) ?? []
  const [, from = 0, to = 0, total = 0] = numbers.map(one => Number(one.replaceAll(/\D/g, '')))
  return {
    ...(from > 0 &&
      from <= to &&
      to <= total && { total, shown: to - from + 1, isFirst: from === 1, isLast: to === total }),
    ...(page > 0 && page <= pages && { page, pages, isFirst: page === 1, isLast: page === pages }),
  }
}

function listed(list: Shown): Pager {
  const [page, pages] = [Number(list.text) || 1, list.options?.length || 1]
  const controls = { list, numbered: new Map() }
  return { element: list, page, pages, hasEarlier: page > 1, hasLater: page < pages, controls }
}

function isRelated({ role, attributes }: Shown): boolean {
  return role === 'link' && /\b(?:next|prev)\b/.test(attributes.rel ?? '')
}

function currentAmong(numbers: Shown[], pager: Shown, typed: number | undefined): number | undefined {
  const isCurrent = (node: Shown): boolean =>
    /page|true/.test(node.attributes['aria-current'] ?? '') || hasClass(node, /(?:^|-)(?:active|current)$/)
  const current = numbers.find(node => upTo(pager, node).some(isCurrent))
  const plain = numbers.filter(node => !upTo(pager, node).some(isButton))
  const isOnlyPlain = plain.length === 1 && numbers.length > 1
  return Number(current?.text ?? typed ?? (isOnlyPlain ? plain[0]?.text : undefined)) || undefined
}

/** By the usual names in markup, or else by its English label or its arrow. */
function controlIn(pager: Shown, all: Shown[], way: 'prev' | 'next'): Shown | undefined {
  const name = new RegExp(`(?:^|[-_ ])${way}(?:ious)?(?:$|[-_ ])`, 'i')
  const arrows = way === 'next' ? ['›', '>', '»'] : ['‹', '<', '«']
  const near = all.filter(node => node !== pager && !upTo(pager, node).some(one => hasClass(one, /jump-|quick/)))
  const buttons = near.filter(isButton)
  const found =
    near.find(({ attributes }) => ['rel', 'class', 'data-action'].some(key => name.test(attributes[key] ?? ''))) ??
    buttons.find(node =>
      [node.attributes['aria-label'], node.attributes.title, textIn([node])].some(one => name.test(one ?? '')),
    ) ??
    arrows.flatMap(arrow => buttons.filter(node => textIn([node]) === arrow))[0]
  return found && (upTo(pager, found).find(isButton) ?? allIn([found]).find(isButton) ?? found)
}

function isOff(control: Shown, pager: Shown): boolean {
  return upTo(pager, control).some(node => node.isDisabled || hasClass(node, /(?:^|-)disabled$/))
}

function totalIn(all: Shown[]): number | undefined {
  const element = all.find(node => hasClass(node, /pagination[-_]+total/))
  const [total, ...others] = textIn(element ? [element] : []).match(/\d+(?:,\d{3})*/g) ?? []
  return total === undefined || others.length > 0 ? undefined : Number(total.replaceAll(',', ''))
}

function upTo(pager: Shown, node: Shown): Shown[] {
  const all = around(node)
  return all.slice(0, all.indexOf(pager) + 1)
}
