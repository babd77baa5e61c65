// Lists what a frame draws: its elements and texts, each with its position. Playwright's ARIA snapshot is not enough to
// say what is beside what, because it has no line breaks, no positions of texts, and no styled checkboxes.
import type { Box } from '../phrases.ts'

export interface Drawn {
  /** the index of the element around it */
  parentIndex: number
  /** `text`, `image`, `break`, an ARIA role, or else the tag's name */
  role: string
  /** for a text, its first line */
  box: Box
  /** the last line of a text */
  end?: Box
  /** a text, an image's description, or a field's value */
  text?: string
  /** identifies an element for `elementWith` */
  ref?: string
  /** the names that attributes give it */
  names?: string[]
  /** the references of its labels */
  labels?: string[]
  checked?: string
  /** where a link leads, unless a script decides that */
  url?: string
  /** equal for the parts of a grid's row, whose fixed columns are drawn separately */
  rowKey?: string
  /** the classes, image address and text of an element that may be an icon */
  icon?: { marks: string; ligature: string }
  /** its position and the height of its content, if it scrolls vertically */
  scroll?: { top: number; height: number; viewHeight: number }
  /** it is marked as a message to the user */
  isNotice?: boolean
  isBlock?: boolean
  /** it is transparent, clipped away, or off the screen */
  isUnseen?: boolean
  isDecoration?: boolean
  isDisabled?: boolean
  isModal?: boolean
  isStruck?: boolean
  isUppercase?: boolean
  keepsBreaks?: boolean
  /** it looks or is marked as clickable */
  hasHand?: boolean
}

export type Registry = Record<symbol, { refs: WeakMap<Element, string>; elements: Map<string, Element> } | undefined>

/** Runs in the browser. */
export function elementWith(ref: string): Element | undefined {
  return (globalThis as Registry)[Symbol.for('haywire')]?.elements.get(ref)
}

/** Runs in the browser, so it contains its helpers. It returns `Drawn[]` as JSON, which is transferred much faster. */
export function drawnInFrame(): string {
  const registry = ((globalThis as Registry)[Symbol.for('haywire')] ??= { refs: new WeakMap(), elements: new Map() })
  registry.elements.clear()
  const all: Drawn[] = []
  const document = unshadowed(globalThis.document)
  const range = document.createRange()
  const labelled = new Map<Element | null, Element[]>()
  noteLabels(document)
  const spanning: HTMLTableCellElement[] = []
  const notice = /^status |alert|dialog|toast|snack|flash|noti[cf]|message|msg|feedback|error|danger/i
  // The virtual lists of Ant Design and Element Plus draw their own scroll bars.
  const virtual = '[class*=-holder], [class*=-vl__wrapper] > *'
  const roles: Record<string, string> = {
    tr: 'row',
    td: 'cell',
    gridcell: 'cell',
    rowheader: 'cell',
    th: 'columnheader',
    grid: 'table',
    treegrid: 'table',
    br: 'break',
    img: 'image',
    svg: 'image',
    frame: 'iframe',
    select: 'list',
    combobox: 'list',
    textarea: 'field',
    textbox: 'field',
    summary: 'button',
    tab: 'button',
    menuitem: 'button',
    menuitemcheckbox: 'checkbox',
    menuitemradio: 'radio',
    list: 'ul',
    text: 'span',
  }
  visit(document.body ?? document.documentElement, -1, false)
  // Prototype.js, which old GUIs use, gives arrays a `toJSON` that quotes them.
  for (const list of [all, ...all.flatMap(({ names = [], labels = [] }) => [names, labels])])
    Object.assign(list, { toJSON: undefined })
  return JSON.stringify(all)

  /** A field's name hides the property of that name on its form, and so does a form's name on the document. */
  function unshadowed<T extends Node>(node: T): T {
    if (!(node instanceof HTMLFormElement) && node !== (globalThis.document as Node)) return node
    return new Proxy(node, {
      get(_, key) {
        const value: unknown = Reflect.get(Object.getPrototypeOf(node) as object, key, node)
        return typeof value === 'function' ? (value.bind(node) as unknown) : value
      },
    })
  }

  function visit(node: Element, parentIndex: number, isInUnseen: boolean): void {
    const element = unshadowed(node)
    const style = getComputedStyle(node)
    const role = roleOf(element)
    const labels = labelsOf(element)
    const isBox = ['checkbox', 'radio', 'switch'].includes(role)
    const isRendered = style.display === 'contents' || role === 'break' || element.checkVisibility()
    const isVisible = isRendered && style.visibility === 'visible'
    // A styled checkbox is hidden, and its label draws it.
    const isStyled = isBox && labels.some(label => label.checkVisibility({ visibilityProperty: true }))
    if ((!isRendered && !isStyled) || (role === 'break' && style.display === 'none')) return
    const box = boxOf(element.getBoundingClientRect())
    const isUnseen = isInUnseen || !isVisible || hides(element, style, box)
    const text = valueOf(element, role)
    const own: Drawn = {
      parentIndex,
      role: isVisible || isStyled ? role : 'div',
      box,
      ref: refOf(node),
      names: ['aria-label', 'placeholder', 'alt', 'title'].flatMap(name => element.getAttribute(name) || []),
      labels: labels.map(refOf),
      isBlock: !['inline', 'contents'].includes(style.display),
      isUnseen,
      isDecoration: element.ariaHidden === 'true' || /\bmaterial-(?:icons|symbols)/.test(element.classList.value),
      isDisabled: element.matches(':disabled, [aria-disabled=true]'),
      isModal: isVisible && element.matches(':modal, [aria-modal=true]'),
      isStruck: style.textDecorationLine.includes('line-through'),
      isUppercase: style.textTransform === 'uppercase',
      keepsBreaks: /^(?:pre|break-spaces)/.test(style.whiteSpace),
      hasHand: isVisible && (style.cursor === 'pointer' || element.matches('a:not([name]), [onclick]:not(body)')),
    }
    if (text !== undefined && isVisible) own.text = text
    if (isVisible && element.matches('svg, img, :is(i, span, em, mat-icon):not(:has(*))'))
      own.icon = {
        marks: `${element.classList.value} ${element.getAttribute('src')?.slice(-80) ?? ''}`,
        ligature: element.textContent.trim(),
      }
    const scrolls = /auto|scroll/.test(style.overflowY) || (style.overflowY === 'hidden' && element.matches(virtual))
    if (scrolls && element.clientHeight > 0 && element.scrollHeight > element.clientHeight)
      own.scroll = { top: element.scrollTop, height: element.scrollHeight, viewHeight: element.clientHeight }
    if (parentIndex >= 0 && notice.test(`${role} ${element.id} ${element.classList.value}`)) own.isNotice = true
    if (isBox) own.checked = stateOf(element)
    if (
      element instanceof HTMLAnchorElement &&
      !element.onclick &&
      /^(?!javascript:)(?:[^#]|#!?\/)/i.test(element.getAttribute('href') ?? '')
    )
      own.url = element.href
    if (role === 'row' && element.ariaRowIndex)
      own.rowKey = `${refOf(element.closest('table, [role$=grid], [role=table]') ?? element)} ${element.ariaRowIndex}`
    const index = all.push(own) - 1
    if (text !== undefined || role === 'iframe') return
    if (isVisible) addGenerated(node, '::before', index, box)
    const hasInk = style.color !== 'rgba(0, 0, 0, 0)' || style.backgroundClip === 'text'
    for (const child of childrenOf(element))
      if (unshadowed(child).nodeType === 1) visit(child as Element, index, isVisible ? isUnseen : isInUnseen)
      else if (child.nodeType === 3 && isVisible && hasInk) addText(child, index)
    if (isVisible) addGenerated(node, '::after', index, box)
  }

  function roleOf(element: Element): string {
    if (element instanceof HTMLInputElement) {
      if (['checkbox', 'radio', 'password'].includes(element.type)) return element.type
      return ['submit', 'button', 'reset', 'image', 'file'].includes(element.type) ? 'button' : 'field'
    }
    if (element.matches('[contenteditable=""], [contenteditable=true]')) return 'field'
    if (element.matches('[aria-pressed]')) return 'switch'
    if (element.matches('[role=option][aria-selected]')) return 'radio'
    if (element.matches(':is(i, span):is([title], [aria-label]):empty:not([role])')) return 'image'
    if (element.matches('a[href]:not([role=switch], [role*=checkbox], [role*=radio])')) return 'link'
    const isNative = element.matches(
      'select, textarea, tr, [role=none], [role=presentation], [role=combobox]:has(input)',
    )
    const name = (!isNative && element.getAttribute('role')) || element.localName
    return roles[name] ?? name
  }

  /** Asking each control for its `labels` would search the whole document each time. */
  function noteLabels(root: ParentNode): void {
    for (const label of root.querySelectorAll('label'))
      labelled.set(label.control, [...(labelled.get(label.control) ?? []), label])
  }

  function labelsOf(element: Element): Element[] {
    const ids = element.getAttribute('aria-labelledby')?.split(/\s+/) ?? []
    const labels = labelled.get(element)
    return [...(labels ?? []), ...ids.flatMap(id => (element.getRootNode() as Document).getElementById(id) ?? [])]
  }

  function hides(element: Element, style: CSSStyleDeclaration, { x, width, height }: Box): boolean {
    // Positioned content may be drawn outside a box that clips.
    const clips =
      style.overflow !== 'visible' &&
      Math.min(width, height) <= 1 &&
      element !== document.body &&
      ![...element.children].some(child => /absolute|fixed/.test(getComputedStyle(child).position))
    const isAway =
      style.position !== 'static' && (x + width + scrollX < 0 || Number.parseFloat(style.top) + height < -500)
    return (style.opacity === '0' && element.getAnimations().length === 0) || clips || isAway
  }

  function valueOf(element: Element, role: string): string | undefined {
    if (element instanceof HTMLSelectElement) return [...element.selectedOptions].map(({ label }) => label).join(', ')
    if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement) {
      if (role === 'password') return element.value && '••••'
      if (element.type === 'submit' && !element.hasAttribute('value')) return 'Submit'
      return ['field', 'button'].includes(role) ? element.value : undefined
    }
    if (role === 'field' || role === 'list') return (element as HTMLElement).innerText
    if (role !== 'image' || element.querySelector('text')) return undefined
    return (
      element.ariaLabel ||
      element.getAttribute('alt') ||
      element.getAttribute('title') ||
      element.querySelector('title')?.textContent ||
      ''
    )
  }

  function stateOf(element: Element): string {
    const input = element instanceof HTMLInputElement ? element : element.querySelector('input')
    const declared = element.ariaChecked ?? element.ariaPressed ?? element.ariaSelected
    if (input !== element && declared) return declared
    return input?.indeterminate ? 'mixed' : String(input?.checked ?? false)
  }

  function childrenOf(element: Element): Node[] {
    if (element.shadowRoot) noteLabels(element.shadowRoot)
    if (element instanceof HTMLSlotElement && element.assignedNodes().length > 0) return element.assignedNodes()
    if (element.matches('details:not([open])')) return [...element.children]
    if (!(element instanceof HTMLTableRowElement)) return [...(element.shadowRoot ?? element).childNodes]
    // A cell that spans several rows belongs to each.
    const above = spanning.filter(
      ({ parentElement: row, rowSpan }) =>
        row?.parentElement === element.parentElement &&
        (row as HTMLTableRowElement).rowIndex + rowSpan > element.rowIndex,
    )
    spanning.push(...[...element.cells].filter(cell => cell.rowSpan > 1 && !cell.innerText.trim().includes('\n')))
    return above.length === 0
      ? [...element.children]
      : [...above, ...element.cells].sort((a, b) => a.offsetLeft - b.offsetLeft)
  }

  function addText(node: Node, parentIndex: number): void {
    range.selectNode(node)
    const lines = [...range.getClientRects()].filter(({ height }) => height > 0).map(boxOf)
    const [box, end] = [lines[0], lines.at(-1)]
    if (box && end) all.push({ parentIndex, role: 'text', text: node.nodeValue ?? '', box, end })
  }

  function addGenerated(element: Element, side: string, parentIndex: number, box: Box): void {
    const style = getComputedStyle(element, side)
    const text = /^"([^"\\]+)"(?: \/ ".*")?$/.exec(style.content)?.[1]
    if (text && style.display !== 'none' && style.visibility === 'visible' && style.opacity !== '0')
      all.push({ parentIndex, role: 'generated', text, box })
  }

  function boxOf({ x, y, width, height }: DOMRect): Box {
    return { x, y, width, height }
  }

  function refOf(element: Element): string {
    const ref = registry.refs.get(element) ?? Math.random().toString(36).slice(2)
    registry.refs.set(element, ref)
    registry.elements.set(ref, element)
    return ref
  }
}
