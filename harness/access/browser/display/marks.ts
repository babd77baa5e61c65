// Lists the attributes and paints of the elements that a frame draws.
import type { Registry } from './drawn.ts'

/** Red, green and blue from 0 to 255, as it looks on white. */
export type Paint = [number, number, number]

export interface Marks {
  attributes: Record<string, string>
  tag: string
  /** it flows in a line of text */
  isInline?: boolean
  isBold?: boolean
  /** it is a button that sends a form */
  submits?: boolean
  /** a picture fills it */
  hasImage?: boolean
  options?: string[]
  /** of its text, if that differs from the page's */
  ink?: Paint
  background?: Paint
  /** of the shapes of an icon, or of a dot that its border or style sheet draws */
  shapes?: Paint[]
}

/** Runs in the browser, right after `drawnInFrame`. It returns `Marks` by the elements' references, as JSON. */
export function marksInFrame(): string {
  const { elements = new Map<string, Element>() } = (globalThis as Registry)[Symbol.for('haywire')] ?? {}
  const wanted =
    /^(?:class|id|role|title|alt|rel|href|readonly|scope|colspan|rowspan|data-action|data-row-key|aria-.*)$/
  const paints = new Map<string, Paint | undefined>()
  let canvas: OffscreenCanvasRenderingContext2D | null | undefined
  const usualInk = getComputedStyle([...elements.values()][0] ?? document.documentElement).color
  const all: Record<string, Marks> = {}
  for (const [ref, element] of elements) all[ref] = marksOf(element)
  return JSON.stringify(all)

  function marksOf(element: Element): Marks {
    const style = getComputedStyle(element)
    const attributes: Record<string, string> = {}
    // A field's name hides the property of that name on its form.
    for (const name of HTMLElement.prototype.getAttributeNames.call(element))
      if (wanted.test(name)) attributes[name] = HTMLElement.prototype.getAttribute.call(element, name) ?? ''
    if (element instanceof HTMLFormElement) return { attributes, tag: 'form' }
    const own: Marks = { attributes, tag: element.localName, background: paintOf(style.backgroundColor) }
    if (style.display.startsWith('inline')) own.isInline = true
    if (Number(style.fontWeight) >= 600) own.isBold = true
    if (style.color !== usualInk) own.ink = paintOf(style.color)
    if (element.matches('button, input') && (element as HTMLButtonElement).form)
      own.submits = ['submit', 'image'].includes((element as HTMLButtonElement).type)
    if (element instanceof HTMLSelectElement) own.options = plain([...element.options].map(({ label }) => label))
    const isImage = element.matches('svg, [role=img]')
    if (isImage || element.childElementCount === 0 || element.localName === 'span')
      own.shapes = plain(isImage ? shapesIn(element) : drawnBy(element, style))
    if (style.backgroundImage !== 'none') own.hasImage = true
    return own
  }

  function shapesIn(image: Element): Paint[] {
    const shapes = [...image.querySelectorAll('path, circle, ellipse, rect, polygon, polyline, line, use')].slice(0, 8)
    return shapes
      .map(shape => getComputedStyle(shape))
      .flatMap(({ fill, stroke }) => [paintOf(fill), paintOf(stroke)])
      .filter(paint => paint !== undefined)
  }

  function drawnBy(element: Element, style: CSSStyleDeclaration): Paint[] {
    if (element.matches('input, textarea, br, hr')) return []
    const isRing =
      !element.hasChildNodes() && !element.matches('td, th') && Number.parseFloat(style.borderLeftWidth) > 0
    const generated = ['::before', '::after'].map(side => getComputedStyle(element, side))
    const colours = generated
      .filter(({ content, display, opacity }) => content.startsWith('"') && display !== 'none' && opacity !== '0')
      .map(({ content, color, backgroundColor }) => (content === '""' ? backgroundColor : color))
    return [...colours, ...(isRing ? [style.borderLeftColor] : [])].map(paintOf).filter(paint => paint !== undefined)
  }

  /** The browser converts any colour space. */
  function paintOf(colour: string): Paint | undefined {
    if (!paints.has(colour) && colour !== 'rgba(0, 0, 0, 0)' && /^(?!url)\w+\(/.test(colour)) {
      canvas ??= new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })
      if (!canvas) return undefined
      for (const layer of ['white', colour]) {
        canvas.fillStyle = layer
        canvas.fillRect(0, 0, 1, 1)
      }
      const [red = 255, green = 255, blue = 255] = canvas.getImageData(0, 0, 1, 1).data
      paints.set(colour, plain<Paint>([red, green, blue]))
    }
    return paints.get(colour)
  }

  /** Prototype.js gives arrays a `toJSON` that quotes them. */
  function plain<T extends unknown[]>(list: T): T {
    return Object.assign(list, { toJSON: undefined })
  }
}
