// Reads the documents of a peer's XML API: alarms, settings and errors.
import { createRequire } from 'node:module'
import type * as FastXml from 'fast-xml-parser'
import { Unreadable } from '../../../unreadable.ts'
import { alarmsIn } from './alarm-list.ts'
import type { XStatus } from './xstatus.ts'

interface XmlElement {
  /** in lower case, and without its namespace */
  name: string
  /** the attribute that numbers elements of the same name */
  item: string | undefined
  /** without the text of its children */
  text: string
  children: XmlElement[]
}

/** The parser's output: an element's name with its children, and its attributes under `:@`. */
type ParsedNode = Record<string, ParsedNode[]> & { '#text'?: string; ':@'?: { '@_item'?: string } }

/** Parsing blocks this thread. A deny list of thousands of entries is far shorter. */
const maxCharacters = 8_000_000

/**
 * The ids of the alarms in the XML of `/Status/Alarm` or `/Status/Warnings`. Throws `Unreadable` if it has neither
 * element, or lists an alarm without an id.
 */
export function alarmsInXml(xml: string): string[] {
  const lists = alarmListsIn(xml)
  if (lists.length === 0) throw new Unreadable('it has neither Alarm nor Warnings')
  return alarmsIn(statusOf(lists))
}

export function hasAlarmList(xml: string): boolean {
  return alarmListsIn(xml).length > 0
}

function alarmListsIn(xml: string): XmlElement[] {
  const elements = elementsOf(xml)
  const alarms = elements.filter(({ name }) => name === 'alarm')
  return alarms.length > 0 ? alarms : elements.filter(({ name }) => name === 'warnings')
}

/** The elements as the console would print them. An alarm's id may be its `item`. */
function statusOf(elements: XmlElement[]): XStatus {
  return Object.fromEntries(
    elements.map(({ name, item = '', text, children }, index) => {
      if (children.length === 0 && !['alarm', 'warnings'].includes(name)) return [name, text]
      const isId = name === 'alarm' && /^\d{5}$/.test(item)
      return [isId ? item : `${name} ${index + 1}`, { ...statusOf(children), ...(text !== '' && { text }) }]
    }),
  )
}

/** The number of the configuration primary in the XML of `/Configuration/Alternates`. */
export function primaryInXml(xml: string): number | undefined {
  const setting = elementsOf(xml).find(({ name }) => ['configurationprimary', 'configurationmaster'].includes(name))
  const digit = /^"?(\d)/.exec(setting?.text ?? '')?.[1]
  return digit === undefined ? undefined : Number(digit)
}

/** Those of `names` that the XML of the deny list has, in its order. */
export function deniedInXml(xml: string, names: string[]): string[] {
  const values = elementsOf(xml).map(({ text }) => text)
  return names
    .map(name => ({ name, place: values.indexOf(name.trim()) }))
    .filter(({ place }) => place >= 0)
    .sort((a, b) => a.place - b.place)
    .map(({ name }) => name)
}

/** Why the peer has nothing at the requested location. Undefined for any other document. */
export function errorInXml(xml: string): string | undefined {
  if (/^\s*(?:<\?[^>]*>\s*)?<error\b/i.test(xml)) return xml.slice(0, 200).trim()
  if (!xml.includes('XPathError')) return undefined
  const elements = elementsOf(xml)
  if (!elements.some(({ name }) => name === 'xpatherror')) return undefined
  return elements.find(({ name }) => name === 'reason')?.text ?? xml.slice(0, 200).trim()
}

/** All elements in document order. A truncated document or a login page throws, as it would read as an empty list. */
function elementsOf(xml: string): XmlElement[] {
  if (xml.length > maxCharacters)
    throw new Error(`expected at most ${maxCharacters} characters of XML; got ${xml.length}`)
  if (/^\s*(?:<\?[^>]*>\s*)?<(?:!doctype\s+)?html\b/i.test(xml))
    throw new Error(`expected XML; got a web page: ${xml.slice(0, 200)}`)
  // Loaded on first use, because most commands read no XML.
  const { XMLParser } = createRequire(import.meta.url)('fast-xml-parser') as typeof FastXml
  const parser = new XMLParser({
    preserveOrder: true,
    ignoreAttributes: false,
    ignorePiTags: true,
    removeNSPrefix: true,
    parseTagValue: false,
    trimValues: false,
    // Also decodes character references such as `&#39;`.
    htmlEntities: true,
  })
  try {
    return flattened(treeOf(parser.parse(xml.trim(), true) as ParsedNode[]))
  } catch (cause) {
    const why = (cause as Error).message.replace(/\.?:\d+:\w+$/, '').replaceAll(/\s+/g, ' ')
    throw new Error(`expected well-formed XML (${why.slice(0, 200)}); got ${xml.slice(0, 200) || 'nothing'}`, { cause })
  }
}

function flattened(elements: XmlElement[]): XmlElement[] {
  return elements.flatMap(element => [element, ...flattened(element.children)])
}

function treeOf(nodes: ParsedNode[]): XmlElement[] {
  return nodes.flatMap(({ ':@': attributes, '#text': _, ...element }) =>
    Object.entries(element).flatMap(([name, children]) => {
      const text = children.map(child => child['#text'] ?? '').join('')
      return { name: name.toLowerCase(), item: attributes?.['@_item'], text: text.trim(), children: treeOf(children) }
    }),
  )
}

/** Throws unless the text is a complete XML document with a value in it. */
export function requireValues(xml: string): void {
  if (elementsOf(xml).every(({ text }) => text === '')) throw new Error(`expected values; got ${xml.slice(0, 200)}`)
}
