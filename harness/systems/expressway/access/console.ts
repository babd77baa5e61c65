// Runs commands on a peer's console over SSH, and parses their output.
import { AccessError, type Access } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { parseXConfiguration, type Setting } from '../parse/xconfiguration.ts'
import { parseXStatus, type XStatus } from '../parse/xstatus.ts'
import { alarmsIn, peersIn } from '../peers.ts'
import { wordingFor } from '../labels.ts'
import { answered, Unanswered } from '../../../access/unanswered.ts'
import { hasWords } from '../../../text/words.ts'

/** A console answers within a second, but a full configuration can be several megabytes. In ms. */
const answerLimitMs = 20_000

/** The line that ends every answer. */
export const answersEnd = /^(OK|ERROR\b.*)$/

/** The console rejected a command. The message contains the product's own error. */
export class Refused extends Error {
  override name = 'Refused'
}

/** Satisfied if the node's console does not answer, with the reason. */
export async function observeWhetherAway(
  console: ExpresswayConsole,
  node: NodeLike,
  signal: AbortSignal,
): Promise<PollResult<boolean>> {
  const why = await console.enter(node, 'xStatus SystemUnit', signal).then(
    () => undefined,
    (error: unknown) => {
      if (error instanceof Refused || isDisconnected(error)) return error.message
      throw error
    },
  )
  return { value: why !== undefined, satisfied: why !== undefined, observed: why ?? 'its console answers' }
}

/** A console that is busy or refuses the login may well be running. */
function isDisconnected(error: unknown): error is AccessError {
  return (
    error instanceof AccessError &&
    !(error instanceof Unanswered) &&
    ['unreachable', 'timeout', 'broken'].includes(error.kind)
  )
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

  /** The ids of the peer's own alarms. */
  async alarms(node: NodeLike, signal?: AbortSignal): Promise<string[]> {
    return alarmsIn(await this.statusOrNone(node, 'Alarm', signal))
  }

  /** The state of each peer by address, according to the gatekeepers or, if none is listed, the cluster database. */
  async peers(node: NodeLike, signal?: AbortSignal): Promise<Record<string, string>> {
    const words = wordingFor(this.#access.target ?? {})
    const gatekeepers = peersIn(await this.statusOrNone(node, 'Alternates', signal), words)
    return Object.keys(gatekeepers).length > 0
      ? gatekeepers
      : peersIn(await this.statusOrNone(node, 'Cluster', signal), words)
  }

  /** `xStatus ELEMENT`; empty if the peer has no such element. */
  async statusOrNone(node: NodeLike, element: string, signal: AbortSignal | undefined): Promise<XStatus> {
    const answer = await this.printedStatus(node, element, signal)
    return answer === '' ? {} : parseXStatus(answer)
  }

  /** Whether the peer lists a call or a registration of exactly this alias. */
  async lists(
    node: NodeLike,
    element: 'Calls' | 'Registrations',
    alias: string,
    signal?: AbortSignal,
  ): Promise<boolean> {
    return hasWords((await this.printedStatus(node, element, signal)).toLowerCase(), alias.toLowerCase())
  }

  /** The text of `xStatus ELEMENT`; empty if the peer has no such element. */
  async printedStatus(node: NodeLike, element: string, signal: AbortSignal | undefined): Promise<string> {
    const command = `xStatus ${element}`
    const answer = await this.enter(node, command, signal).catch(async (error: unknown) => {
      if (!(error instanceof Refused && (noElement.test(error.message) || error.message.endsWith(': ERROR'))))
        throw error
      // A console may reject an empty element. If it rejects this command too, it is not ready.
      await this.enter(node, 'xStatus SystemUnit', signal)
      return 'OK'
    })
    if (/^\s*\*s\s/im.test(answer)) return answer
    requireEmpty(`${command} on ${nameOf(node)}`, answer)
    return ''
  }

  /** `xConfiguration ELEMENT`; empty if nothing is set. */
  async settings(node: NodeLike, element: string, signal?: AbortSignal): Promise<Setting[]> {
    const command = `xConfiguration ${element}`.trimEnd()
    const answer = await this.enter(node, command, signal)
    if (/^\s*\*c xConfiguration/im.test(answer)) return parseXConfiguration(answer)
    requireEmpty(`${command} on ${nameOf(node)}`, answer)
    return []
  }

  /** Runs a command and returns its output. Rejects with `Refused` if the console answers with an error. */
  async enter(node: NodeLike, command: string, signal?: AbortSignal): Promise<string> {
    const { stdout } = await this.#access
      .console(nameOf(node))
      .run(command, { timeoutMs: this.#limitMs, ...(signal ? { signal } : {}) })
    // Values and log records may contain any words.
    if (!/^\s*(?:\*[scr]\s|\d{4}-\d\d-\d\dT)/im.test(stdout)) answered(`${command} on ${nameOf(node)}`, stdout)
    // A failed xCommand has its own status, and still ends with OK.
    const refusal = /^ERROR\b.*$|^\*r .*\(status=\w*Error\)[^]*?\*r\/end/m.exec(stdout)?.[0]
    if (refusal === undefined) return stdout
    // The reason follows the word ERROR, or precedes it.
    const reason = refusal.trim() === 'ERROR' ? stdout : refusal
    throw new Refused(`${nameOf(node)} rejected ${command}: ${reason.trim().replaceAll(/\s+/g, ' ')}`)
  }
}

/** No document says how a console reports an element that is empty, or that its release lacks. */
const noElement = new RegExp(
  String.raw`\bno (?:match|such|(?:\w+ )?(?:alarm|call|registration|entrie|item|result)s?)\b|` +
    String.raw`\bnot (?:recogni[sz]ed|found)\b|\b(?:unknown|invalid) (?:command|element|path)\b|XPath`,
  'i',
)

/** Throws unless an answer without data says that there is none. */
function requireEmpty(called: string, answer: string): void {
  const lines = answer.split('\n').flatMap(line => line.trim() || [])
  const other = lines.find(line => !/^(?:OK|\*[sc]\/end)$/i.test(line) && !noElement.test(line))
  if (other !== undefined || lines.length === 0) throw new Unanswered(called, other ?? 'it printed nothing')
}

/** Whether the command may have reached the product despite the error. */
export function mayHaveArrived(error: unknown): boolean {
  return !(
    error instanceof Refused ||
    (error instanceof AccessError &&
      ['unreachable', 'refused-login', 'changed-host-key', 'missing'].includes(error.kind))
  )
}
