// Reads the usual line of an operation on a register faster than JSON.parse does. A history may have millions.
import type { OpEvent } from './history.ts'

type Repeated = Pick<OpEvent, 'client' | 'key' | 'node' | 'f'>

const number = String.raw`((?:0|[1-9]\d{0,14})(?:\.\d+)?)`
const repeated = String.raw`("client":"\w+","key":"\w+",(?:"node":"[\w.-]+",)?"f":"[\w-]+")`
// V8 copies a short value, but a longer one would keep the whole piece of the file in memory.
const value = String.raw`(?:null|"(\w{1,12})")`
const usualLine = new RegExp(
  `^\\{"t":${number},"type":"op","id":${number},${repeated},"phase":"ok","value":${value},"tookMs":${number}\\}$`,
)

/** Returns a function that gives the event of a successful operation on a register, and undefined for other lines. */
export function registerLineReader(): (line: string) => OpEvent | undefined {
  const known = new Map<string, Repeated>()
  return line => {
    const match = usualLine.exec(line)
    if (!match) return undefined
    const text = match[3] as string
    let fields = known.get(text)
    if (!fields) known.set(text, (fields = JSON.parse(`{${text}}`) as Repeated))
    const { client, key, node, f } = fields
    const [t, id, tookMs] = [Number(match[1]), Number(match[2]), Number(match[5])]
    return { t, type: 'op', id, client, key, node, f, phase: 'ok', value: match[4] ?? null, tookMs }
  }
}
