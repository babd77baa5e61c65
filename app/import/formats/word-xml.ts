// Finds elements and properties in the XML of a Word file.
import { XMLValidator } from 'fast-xml-parser'
import { ElementType, parseDocument, type DomUtils } from 'htmlparser2'

export type Element = ReturnType<typeof DomUtils.findAll>[number]

export function rootOf(xml = '<none/>'): Element {
  // The parser would accept a part that is cut off.
  const root = XMLValidator.validate(xml) === true && childrenOf(parseDocument(xml, { xmlMode: true }))[0]
  if (!root) throw new Error('its XML is invalid')
  return root
}

export function childrenOf(parent: Pick<Element, 'children'> | undefined): Element[] {
  return parent?.children.filter((child): child is Element => child.type === ElementType.Tag) ?? []
}

/** The outermost elements with these names, also inside content controls and tracked insertions. */
export function within(parent: Element | undefined, ...names: string[]): Element[] {
  return childrenOf(parent).flatMap(child => (names.includes(nameOf(child)) ? child : within(child, ...names)))
}

export function at(parent: Element | undefined, ...path: string[]): Element | undefined {
  return path.reduce((found, name) => childrenOf(found).find(child => nameOf(child) === name), parent)
}

export function valueAt(parent: Element | undefined, ...path: string[]): string | undefined {
  return at(parent, ...path)?.attribs['w:val']
}

export function isOn(property: Element | undefined): boolean {
  return property !== undefined && !['0', 'false', 'off'].includes(valueAt(property) ?? '')
}

export function nameOf({ name }: Element): string {
  return name.slice(name.indexOf(':') + 1)
}

export function byAttribute(elements: Element[], name: string): Map<string | undefined, Element> {
  return new Map(elements.map(element => [element.attribs[`w:${name}`], element]))
}
