// Finds the keys that a JSON object has several times. JSON.parse silently keeps only the last value.

/** A list or object whose end has not been reached. */
interface Open {
  /** Under a repeated key, this may be another value than the text's. Any path to it reads that key first. */
  parsed: object
  /** the key or index of its current item */
  at: string | number
  keys: Set<string>
}

const tokens = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[[\]{},]/g

/** Replaces each repeated key in `root`, the parsed `text`, with a getter that adds the key to the returned set. */
export function watchRepeatedKeys(text: string, root: unknown): ReadonlySet<string> {
  const read = new Set<string>()
  const outer: Open[] = []
  let open = opened([root])
  for (const [token, name = '', colon] of text.matchAll(tokens)) {
    if (colon) {
      const key = JSON.parse(name) as string
      if (open.keys.has(key)) watch(open.parsed, key, read)
      open.keys.add(key)
      open.at = key
    } else if (token === '[' || token === '{') {
      outer.push(open)
      open = opened(Object.getOwnPropertyDescriptor(open.parsed, open.at)?.value)
    } else if (token === ']' || token === '}') open = outer.pop() ?? open
    else if (token === ',' && typeof open.at === 'number') open.at += 1
  }
  return read
}

/** Gives `replace` each member that a later one with its key hides, as an object of its own. Inner ones come first. */
export function replaceHiddenMembers(text: string, replace: (object: string) => string): string {
  const parts = text.split(/("[^"\\]*(?:\\.[^"\\]*)*"(?:\s*:)?|[{}])/)
  const objects: { starts: number[]; latest: Map<string, number> }[] = []
  for (const [index, part] of parts.entries()) {
    if (part === '{') objects.push({ starts: [], latest: new Map() })
    if (part === '}') objects.pop()
    const open = objects.at(-1)
    if (!open || !part.endsWith(':')) continue
    const key = JSON.parse(part.slice(0, -1)) as string
    const hidden = open.latest.get(key)
    open.latest.set(key, open.starts.push(index) - 1)
    if (hidden === undefined) continue
    const [from = 0, to] = open.starts.slice(hidden, hidden + 2)
    const member = parts.slice(from, to).join('')
    const comma = member.lastIndexOf(',')
    parts.fill('', from, to)[from] = replace(`{${member.slice(0, comma)}}`).slice(1, -1) + member.slice(comma)
  }
  return parts.join('')
}

function opened(value: unknown): Open {
  return { parsed: Object(value) as object, at: 0, keys: new Set() }
}

function watch(owner: object, key: string, read: Set<string>): void {
  const value: unknown = Object.getOwnPropertyDescriptor(owner, key)?.value
  if (value === undefined) return
  const get = (): unknown => {
    read.add(key)
    return value
  }
  Reflect.defineProperty(owner, key, { get })
}
