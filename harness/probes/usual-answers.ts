// An HTTP endpoint serves only if it answers as it did on the healthy cluster: with that status, from that page.
import { isServed, type HttpAnswer } from '../endpoints/endpoint.ts'
import { HistoryTail } from '../history/tail.ts'
import { hostOf, type Target } from '../target/target.ts'
import type { Emit, Sample } from './samples.ts'

/** Five seconds of requests. Earlier answers may come from a cluster that was still starting. */
const answersKept = 10

export class UsualAnswers {
  /** until the first step or fault of the run has been read */
  #tail: HistoryTail | undefined
  /** by endpoint, and then by probe and node. All nodes count for each, because their roles change */
  readonly #answers = new Map<string, Map<string, HttpAnswer[]>>()
  readonly #nodeNames: (string | undefined)[]

  constructor({ historyPath, target }: { historyPath: string; target: Pick<Target, 'nodes'> }, signal: AbortSignal) {
    this.#nodeNames = target.nodes.flatMap(node => [node.name, hostOf(node), ...Object.values(node.addresses)])
    this.#tail = new HistoryTail(historyPath, { types: ['step', 'fault'] })
    signal.addEventListener('abort', () => this.#stopLearning(), { once: true })
  }

  /** Passes on every sample, with `wrong` added to an unusual answer. */
  judging(emit: Emit): Emit {
    return sample => emit(this.#judged(sample))
  }

  #judged(sample: Sample): Sample {
    const [, endpoint] = /^(.+)-(?:https?|kept)$/.exec(sample.probe) ?? []
    const answer = sample.value as HttpAnswer | undefined
    if (endpoint === undefined || answer?.status === undefined || !isServed(answer)) return sample
    if (this.#tail?.read().some(event => event.type === 'fault' || (event.type === 'step' && event.phase === 'begin')))
      this.#stopLearning()
    const known = this.#answers.getOrInsert(endpoint, new Map())
    if (this.#tail || known.size === 0) {
      const asker = `${sample.probe} ${sample.node}`
      known.set(asker, [...(known.get(asker) ?? []), answer].slice(-answersKept))
      return sample
    }
    const usual = [...known.values()].flat()
    if (isAmong(usual, answer, one => pageOf(one, this.#nodeNames))) return sample
    const before = [...new Set(usual.map(described))].slice(-2).join(' or ')
    return { ...sample, value: { ...answer, wrong: `${described(answer)}, but ${before} on the healthy cluster` } }
  }

  #stopLearning(): void {
    this.#tail?.close()
    this.#tail = undefined
  }
}

function isAmong(usual: HttpAnswer[], answer: HttpAnswer, partsOf: (answer: HttpAnswer) => string[]): boolean {
  const alike = usual.filter(({ status }) => status === answer.status)
  // `acceptStatus` allows a change. But a redirect that it allows must still lead where such redirects did.
  if (answer.serves && (alike.length === 0 || answer.status < 300 || answer.status >= 400)) return true
  const [pages, page] = [alike.map(partsOf), partsOf(answer)]
  const hasNewIds = pages.length > 1 && new Set(pages.map(String)).size === pages.length
  const varies = (index: number): boolean => hasNewIds && new Set(pages.map(one => one[index])).size === pages.length
  return pages.some(one => one.length === page.length && one.every((part, at) => part === page[at] || varies(at)))
}

/** The server and the parts of the path. All nodes count as one server, because a redirect may follow the primary. */
function pageOf({ redirect = '' }: HttpAnswer, nodeNames: (string | undefined)[]): string[] {
  const url = URL.parse(redirect)
  if (!url) return redirect.split('/')
  const host = url.hostname.replaceAll(/[[\]]/g, '')
  const isNode = nodeNames.some(name => name !== undefined && `${host}.`.startsWith(`${name.toLowerCase()}.`))
  return `${isNode ? 'a node' : url.host}${url.pathname}`.split('/')
}

function described({ status, redirect }: HttpAnswer): string {
  return redirect === undefined ? `${status}` : `${status} with a redirect to ${redirect}`
}
