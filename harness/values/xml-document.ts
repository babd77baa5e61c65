// Parses XML and HTML into the documents that XPath reads.
import type { Document, Element } from 'slimdom'
import { library } from './libraries.ts'

/** Undefined unless it is well-formed. Default namespaces are dropped, so that a path needs no prefix for them. */
export function parseXml(text: string): Document | undefined {
  try {
    return library('slimdom').parseXmlDocument(text.trim().replaceAll(/\sxmlns\s*=\s*(?:"[^"<]*"|'[^'<]*')/g, ''))
  } catch {
    return undefined
  }
}

export function parseHtml(html: string): Document {
  const document = new (library('slimdom').Document)()
  const root = document.appendChild(document.createElementNS(null, 'html'))
  const open: Element[] = []
  const isName = (name: string): boolean => /^(?!xml)[a-z_][\w.-]*$/i.test(name)
  new (library('htmlparser2').Parser)({
    onopentag(name, attributes) {
      const parent = open.at(-1) ?? root
      const isOwn = name !== 'html' && isName(name)
      const element = isOwn ? parent.appendChild(document.createElementNS(null, name)) : parent
      for (const [key, value] of Object.entries(attributes)) if (isOwn && isName(key)) element.setAttribute(key, value)
      open.push(element)
    },
    ontext: text => void (open.at(-1) ?? root).appendChild(document.createTextNode(text)),
    onclosetag: () => void open.pop(),
  }).end(html)
  root.normalize()
  return document
}
