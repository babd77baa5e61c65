// Names that are the same every night, so that a CI server can follow a test from one run to the next.
import { uniqueOf } from '../../harness/run-context.ts'
import type { Report } from '../model.ts'

/** A twin's name without its random suffix. The name of a real cluster stays whole, even if it is `db-20261120`. */
export function stableTarget({ name, twin }: Pick<Report['target'], 'name' | 'twin'>): string {
  return twin ? name.replace(/-[0-9a-f]{8}$/, '') : name
}

/**
 * Returns a function that names the steps of one scenario, in order. It drops what differs between runs: the suffix of
 * test data, addresses, times, and node names, since any node may be the primary. A repeated name gets a number.
 */
export function stepNamer({ seed, target }: Pick<Report, 'seed' | 'target'>): (title: string) => string {
  const nodes = target.nodes.map(({ name }) => RegExp.escape(name))
  const anyNode = new RegExp(String.raw`(?<![\w-])(?:${nodes.join('|') || '(?!)'})(?![\w-])`, 'g')
  const testData = new RegExp(String.raw` ?${uniqueOf({ seed })}\b`, 'g')
  const used = new Map<string, number>()
  return title => {
    const name = title
      .replaceAll(testData, '')
      .replaceAll(anyNode, 'NODE')
      .replaceAll(/\b\d{1,3}(?:\.\d{1,3}){3}\b/g, 'ADDRESS')
      .replaceAll(/\b\d+(?:\.\d+)? ?(?:ms|s|min)\b/g, 'TIME')
    const number = (used.get(name) ?? 0) + 1
    used.set(name, number)
    return number === 1 ? name : `${name} (${number})`
  }
}
