// The product's console over SSH: what it shows as typed data, and commands that change something.
import { AccessError, type Access } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { PollResult } from '../../time/eventually.ts'
import { parseXConfiguration, type Setting } from './parse/xconfiguration.ts'
import { parseXStatus, type XStatus } from './parse/xstatus.ts'
import { alarmsIn, peersIn } from './peers.ts'
import { wordingFor } from './words.ts'

/** A console answers within a second; a whole configuration may have some megabytes. In ms. */
const answerLimitMs = 20_000

/** The line that ends every answer. */
export const answersEnd = /^(OK|ERROR\b.*)$/

/** The product said no; the message is its own. */
export class Refused extends Error {
  override name = 'Refused'
}

/** Whether a node's console gives no answer, which may also say why. */
export async function observeWhetherAway(
  console: ExpresswayConsole,
  node: NodeLike,
  signal: AbortSignal,
): Promise<PollResult<boolean>> {
  const why = await console.enter(node, 'xStatus SystemUnit', signal).then(
    () => undefined,
    (error: unknown) => {
      if (error instanceof Refused || error instanceof AccessError) return error.message
      throw error
    },
  )
  return { value: why !== undefined, satisfied: why !== undefined, observed: why ?? 'its console answers' }
}

export class ExpresswayConsole {
  readonly #access: Pick<Access, 'console'> & Partial<Pick<Access, 'target'>>
  readonly #limitMs: number

  constructor(access: Pick<Access, 'console'> & Partial<Pick<Access, 'target'>>, limitMs = answerLimitMs) {
    this.#access = access
    this.#limitMs = limitMs
  }

  /** `xStatus ELEMENT`. */
  async status(node: NodeLike, element: string, signal?: AbortSignal): Promise<XStatus> {
    return parseXStatus(await this.enter(node, `xStatus ${element}`, signal))
  }

  /** Identities of the peer's own alarms. A console may not know an element that is empty. */
  async alarms(node: NodeLike, signal?: AbortSignal): Promise<string[]> {
    return alarmsIn(await this.#statusOrNone(node, 'Alarm', signal))
  }

  /**
   * By address, the state of each peer: as the gatekeepers see each other, and where the console lists none of them as the
   * cluster's database does.
   */
  async peers(node: NodeLike, signal?: AbortSignal): Promise<Record<string, string>> {
    const words = wordingFor(this.#access.target ?? {})
    const gatekeepers = peersIn(await this.#statusOrNone(node, 'Alternates', signal), words)
    return Object.keys(gatekeepers).length > 0
      ? gatekeepers
      : peersIn(await this.#statusOrNone(node, 'Cluster', signal), words)
  }

  async #statusOrNone(node: NodeLike, element: string, signal: AbortSignal | undefined): Promise<XStatus> {
    const answer = await this.enter(node, `xStatus ${element}`, signal).catch(async (error: unknown) => {
      if (!(error instanceof Refused)) throw error
      // One that refuses everything is not ready.
      await this.enter(node, 'xStatus SystemUnit', signal)
      return ''
    })
    return /^\s*\*s\s/im.test(answer) ? parseXStatus(answer) : {}
  }

  /** `xConfiguration ELEMENT`; none where nothing is set. */
  async settings(node: NodeLike, element: string, signal?: AbortSignal): Promise<Setting[]> {
    const answer = await this.enter(node, `xConfiguration ${element}`.trimEnd(), signal)
    return /^\*c xConfiguration/im.test(answer) ? parseXConfiguration(answer) : []
  }

  /** What it answered. Rejects with Refused where that is an error. */
  async enter(node: NodeLike, command: string, signal?: AbortSignal): Promise<string> {
    const { stdout } = await this.#access
      .console(nameOf(node))
      .run(command, { timeoutMs: this.#limitMs, ...(signal ? { signal } : {}) })
    const refusal = /^ERROR\b.*$/m.exec(stdout)?.[0]
    // Why stands behind the word, or before it.
    if (refusal !== undefined)
      throw new Refused(
        `${nameOf(node)} answered to ${command}: ${(refusal.trim() === 'ERROR' ? stdout : refusal).trim().replaceAll(/\s+/g, ' ')}`,
      )
    return stdout
  }
}

/** Whether the command may have reached the product all the same. */
export function mayHaveArrived(error: unknown): boolean {
  return !(
    error instanceof Refused ||
    (error instanceof AccessError &&
      ['unreachable', 'refused-login', 'changed-host-key', 'missing'].includes(error.kind))
  )
}
