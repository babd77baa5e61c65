// What a page shows, as a tree. A browser and the parser of an HTML response both give this shape.

export interface Shown {
  /** `text`, `image`, `field`, `table`, `row`, `cell`, `columnheader`, another ARIA role, or else the tag's name */
  role: string
  parent: Shown | undefined
  children: Shown[]
  /** a text, an image's description, a field's value, or a box as `[x]` */
  text?: string
  /** it begins and ends a line */
  isBlock?: boolean
  isBold?: boolean
  isDisabled?: boolean
  /** it is a button that sends a form */
  submits?: boolean
  attributes: Record<string, string | undefined>
  /** the label of a field or box */
  label?: string | undefined
  /** the options of a drop-down list */
  options?: string[] | undefined
  /** the page's text masks it */
  isSecret?: boolean
  colours?: string[]
  /** a child is left out because it is struck through */
  hasStruck?: boolean
  /** the lines of the output's text that show it */
  lines?: string[] | undefined
}

export function addTo(parent: Shown, own: Omit<Shown, 'parent' | 'children'>): Shown {
  const child: Shown = { ...own, parent, children: [] }
  parent.children.push(child)
  return child
}

/** These nodes and all that they contain, in document order. It leaves out what `skips`, with its content. */
export function allIn(nodes: Shown[], skips: (node: Shown) => boolean = () => false): Shown[] {
  const all: Shown[] = []
  const add = (node: Shown): void => {
    if (skips(node)) return
    all.push(node)
    node.children.forEach(add)
  }
  nodes.forEach(add)
  return all
}

/** Itself and the elements around it, from the inside out. */
export function around(node: Shown): Shown[] {
  const all: Shown[] = []
  for (let one: Shown | undefined = node; one; one = one.parent) all.push(one)
  return all
}

export function classesOf({ attributes }: Shown): string[] {
  return attributes.class?.match(/\S+/g) ?? []
}

export function hasClass(node: Shown, pattern: RegExp): boolean {
  return node.attributes.class !== undefined && classesOf(node).some(name => pattern.test(name))
}

export function linesIn(nodes: Shown[]): string[] {
  return [...new Set(allIn(nodes).flatMap(({ lines = [] }) => lines))]
}

export const isBox = ({ role }: Shown): boolean => ['checkbox', 'radio', 'switch'].includes(role)
export const isField = ({ role }: Shown): boolean => ['field', 'password', 'list'].includes(role)
export const isButton = ({ role }: Shown): boolean => ['button', 'link'].includes(role)
export const isBlank = ({ role, text = '' }: Shown): boolean => role === 'text' && text.trim() === ''
