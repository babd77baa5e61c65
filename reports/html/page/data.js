// @ts-check
// Unpacks a scenario's data blocks when they are first needed, and finds and formats times in them.

/** @import { TimelineData } from '../timeline-data.ts' */
/** @import { LogEntry } from '../logs/pack.ts' */
/** @import { ScenarioLogs } from '../logs/log-file.ts' */
/** @typedef {ReturnType<typeof unpackTimeline>} Scenario */
/** @typedef {NonNullable<Scenario['rows'][number]['strip']>} Strip */
/** @typedef {Scenario['clients'][number]} Operations */

/** All columns of times become ms. @param {string} number */
export function unpackTimeline(number) {
  /** @type {TimelineData} */
  const data = dataIn(`timeline-${number}`)
  return {
    ...data,
    rows: data.rows.map(({ strip, ...row }) => ({
      ...row,
      strip: strip && { ...timesOf(strip), code: unpackColumn(strip.code), words: strip.words },
    })),
    clients: data.clients.map(ops => ({ ...timesOf(ops), result: unpackColumn(ops.result), things: ops.things })),
  }
}

/** Reverses `timeColumn` and `durationColumn` of columns.ts. @param {{ t: string, took: string }} columns */
export function timesOf({ t, took }) {
  let tenths = 0
  return {
    t: unpackColumn(t).map(distance => (tenths += distance) / 10),
    took: unpackColumn(took).map(units => units / 100),
  }
}

/** @param {string} column */
export function unpackColumn(column) {
  const numbers = []
  let [number, weight] = [0, 1]
  for (const byte of bytesOf(column)) {
    number += (byte % 128) * weight
    weight *= 128
    if (byte >= 128) continue
    numbers.push(number)
    number = 0
    weight = 1
  }
  return Float64Array.from(numbers)
}

/**
 * The logs of each scenario, or none if the page is not in its run's folder.
 * @param {string | null | undefined} src @returns {Promise<(ScenarioLogs | null)[]>}
 */
export async function loadLogs(src) {
  if (!src) return []
  await new Promise(done =>
    document.head.append(Object.assign(document.createElement('script'), { src, onload: done, onerror: done })),
  )
  return Reflect.get(globalThis, 'haywireLogs') ?? []
}

/** @param {ScenarioLogs} logs @returns {Promise<LogEntry[]>} */
export function unpackLogs({ entries }) {
  const zipped = new Blob([bytesOf(entries)]).stream()
  return new Response(zipped.pipeThrough(new DecompressionStream('gzip'))).json()
}

/** @param {string} id */
function dataIn(id) {
  return JSON.parse(document.getElementById(id)?.textContent ?? '')
}

/** @param {string} base64 */
function bytesOf(base64) {
  const characters = atob(base64)
  const bytes = new Uint8Array(characters.length)
  for (let index = 0; index < characters.length; index += 1) bytes[index] = characters.charCodeAt(index)
  return bytes
}

/**
 * The index of the first element that is not less than the value.
 * @template T
 * @param {ArrayLike<T>} sorted @param {number} value @param {(element: T) => number} at
 */
export function lowerBound(sorted, value, at = Number) {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (at(/** @type {T} */ (sorted[middle])) < value) low = middle + 1
    else high = middle
  }
  return low
}

/** @param {number} ms */
export function sayMs(ms) {
  return Math.abs(ms) < 1000
    ? `${Number(ms.toFixed(ms < 10 ? 2 : 0))} ms`
    : `${(ms / 1000).toFixed(Math.abs(ms) < 10_000 ? 3 : 2)} s`
}

/** Seconds since the run's start, as everywhere in the report. @param {number} ms @param {number} stepMs */
export function sayMoment(ms, stepMs) {
  return `${(ms / 1000).toFixed(stepMs >= 1000 ? 0 : stepMs >= 100 ? 1 : stepMs >= 10 ? 2 : 3)} s`
}

/** @param {Scenario} scenario @param {number} t */
export function sayClock({ startUtc }, t) {
  return `${new Date(Date.parse(startUtc) + t).toISOString().slice(11, 23)} UTC`
}
