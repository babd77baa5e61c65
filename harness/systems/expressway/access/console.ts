// Runs commands on a peer's console over SSH, and parses their output.
import { AccessError, type Access } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { parseXConfiguration, type Setting } from '../parse/xconfiguration.ts'
import type { XStatus } from '../parse/xstatus.ts'
import { peersIn } from '../peers.ts'
import { wordingFor, type ExpresswayWording } from '../labels.ts'
import { answered, Unanswered } from '../../../access/unanswered.ts'
import { hasWords } from '../../../text/words.ts'
import { attemptToRead, Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { readFacts, textOrigin, type Origin, type Values } from '../../shared/facts/read-facts.ts'
import { quoted } from '../../transcripts/transcript.ts'
import { consoleAlarms } from '../facts/alarms.ts'
import { clusterSettings } from '../facts/cluster-settings.ts'
import { byAddress, consolePeers, type ConsoleAnswer } from '../facts/peer-states.ts'
import { hasBlocks, statusIn } from '../parse/answer.ts'
import { isBlank } from '../parse/wording.ts'
import { saysNoAlarms } from './page-contents.ts'
import { sourcesOf, type Sources } from './sources.ts'
import { withoutSecrets } from '../../../text/secrets-in-text.ts'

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
  readonly #access: Pick<Access, 'console'> & Partial<Sources>
  readonly #limitMs: number

  constructor(access: Pick<Access, 'console'> & Partial<Sources>, limitMs = answerLimitMs) {
    this.#access = access
    this.#limitMs = limitMs
  }

  /** @internal the target's labels */
  get words(): ExpresswayWording {
    return wordingFor(this.#access.target ?? {})
  }

  /** `xStatus ELEMENT`. */
  async status(node: NodeLike, element: string, signal?: AbortSignal): Promise<XStatus> {
    return statusIn(await this.enter(node, `xStatus ${element}`, signal))
  }

  /** @internal Reads facts from the answer to a command, or as the target file says. */
  facts<Facts extends Record<string, Fact>>(
    node: NodeLike,
    command: string,
    facts: Facts,
    signal?: AbortSignal,
  ): Promise<Values<Facts>> {
    return readFacts(
      facts,
      textOrigin(this.#at(node, signal), () => this.enter(node, command, signal)),
    )
  }

  /** @internal The same for an answer that was already received. */
  factsIn<Facts extends Record<string, Fact>>(
    node: NodeLike,
    answer: string,
    facts: Facts,
    signal?: AbortSignal,
  ): Promise<Values<Facts>> {
    return readFacts(
      facts,
      textOrigin(this.#at(node, signal), () => Promise.resolve(answer)),
    )
  }

  /** The ids of the peer's own alarms. Rejects with `Unreadable` unless it lists them, or shows that there are none. */
  async alarms(node: NodeLike, signal?: AbortSignal): Promise<string[]> {
    const ask = async (): Promise<string> => {
      const answer = await this.#answerTo(node, 'Alarm', signal)
      if (hasBlocks(answer) || !isEmpty(answer) || answer.split('\n').some(saysNoAlarms)) return answer
      const older = await this.#answerTo(node, 'Warnings', signal)
      return hasBlocks(older) ? older : answer
    }
    return (await readFacts({ ids: consoleAlarms }, textOrigin(this.#at(node, signal), ask))).ids
  }

  /**
   * The state of each peer by address, according to the gatekeepers or, if none is listed, the cluster database.
   * Rejects with `Unreadable` if it finds no peer although the configuration names some.
   */
  async peers(node: NodeLike, signal?: AbortSignal): Promise<Record<string, string>> {
    const facts = await readFacts(consolePeers(this.words), {
      ...this.#at(node, signal),
      ask: async () => {
        const raw = await this.#peersAnswer(node, signal)
        return { raw, output: { text: raw.text, lacksExitCode: true } }
      },
      rawOf: ({ text }): ConsoleAnswer => ({ text }),
    })
    return byAddress(facts.addresses, () => facts.states)
  }

  async #peersAnswer(node: NodeLike, signal: AbortSignal | undefined): Promise<ConsoleAnswer> {
    const statusOf = (text: string): XStatus | undefined => {
      const status = attemptToRead(() => (hasBlocks(text) || !isEmpty(text) ? statusIn(text) : {}))
      return status instanceof Unreadable ? undefined : status
    }
    const hasPeers = (text: string): boolean => Object.keys(peersIn(statusOf(text) ?? {}, this.words)).length > 0
    const gatekeepers = await this.#answerTo(node, 'Alternates', signal)
    const status = statusOf(gatekeepers)
    // With an entry in the target file, the answer must not depend on what the built-in rule finds.
    const isReplaced = Object.values(consolePeers(this.words)).some(({ name }) => this.#access.target?.readings?.[name])
    const isBare = status !== undefined && isBlank(status)
    if (hasPeers(gatekeepers) || (isReplaced && !isBare)) return { text: gatekeepers }
    const database = await this.#answerTo(node, 'Cluster', signal)
    if (hasPeers(database)) return { text: database }
    if (!isBare) return { text: gatekeepers }
    const { peers } = await this.facts(node, 'xConfiguration Alternates', { peers: clusterSettings.peers }, signal)
    return { text: hasBlocks(database) ? database : gatekeepers, isAlone: peers.length <= 1 }
  }

  #at(node: NodeLike, signal = new AbortController().signal): Pick<Origin<string>, 'access' | 'node' | 'signal'> {
    return { access: sourcesOf(this.#access), node: nameOf(node), signal }
  }

  /** `xStatus ELEMENT`; empty if the peer has no such element. */
  async statusOrNone(node: NodeLike, element: string, signal: AbortSignal | undefined): Promise<XStatus> {
    const answer = await this.printedStatus(node, element, signal)
    return answer === '' ? {} : statusIn(answer)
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
    const answer = await this.#answerTo(node, element, signal)
    if (hasBlocks(answer)) return answer
    requireEmpty(`xStatus ${element} on ${nameOf(node)}`, answer)
    return ''
  }

  /** The answer to `xStatus ELEMENT`, even if it is an error about that element. */
  async #answerTo(node: NodeLike, element: string, signal: AbortSignal | undefined): Promise<string> {
    const command = `xStatus ${element}`
    const { answer, refusal } = await this.#run(node, command, signal)
    if (answer.trim() === '') throw new Unanswered(`${command} on ${nameOf(node)}`, 'it printed nothing')
    if (refusal === undefined) return answer
    if (hasBlocks(answer)) throw refusal
    // A console may reject an empty element. If it rejects this command too, it is not ready.
    await this.enter(node, 'xStatus SystemUnit', signal)
    return answer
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
    const { answer, refusal } = await this.#run(node, command, signal)
    if (refusal) throw refusal
    return answer
  }

  async #run(node: NodeLike, command: string, signal?: AbortSignal): Promise<{ answer: string; refusal?: Refused }> {
    const { stdout } = await this.#access
      .console(nameOf(node))
      .run(command, { timeoutMs: this.#limitMs, ...(signal ? { signal } : {}) })
    // Values and log records may contain any words.
    if (!/^\s*(?:\*[scr]\s|\d{4}-\d\d-\d\dT)/im.test(stdout)) answered(`${command} on ${nameOf(node)}`, stdout)
    // A failed xCommand has its own status, and still ends with OK.
    const refusal = /^ERROR\b.*$|^\*r .*\(status=\w*Error\)[^]*?\*r\/end/m.exec(stdout)?.[0]
    if (refusal === undefined) return { answer: stdout }
    // The reason follows the word ERROR, or precedes it.
    const reason = refusal.trim() === 'ERROR' ? stdout : refusal
    const why = `${nameOf(node)} rejected ${command}: ${reason.trim().replaceAll(/\s+/g, ' ')}`
    return { answer: stdout, refusal: new Refused(why) }
  }
}

/** No document says how a console reports an element that is empty, or that its release lacks. */
const noElement = new RegExp(
  String.raw`\bno (?:match|such|(?:\w+ )?(?:alarm|call|registration|entrie|item|result)s?)\b|` +
    String.raw`\bnot (?:recogni[sz]ed|found)\b|\b(?:unknown|invalid) (?:command|element|path)\b|XPath`,
  'i',
)

/** Whether an answer has no data. If it says so, it may also have a notice before and after that, without values. */
function isEmpty(answer: string): boolean {
  const lines = answer.split('\n').flatMap(line => (/^\s*(?:OK|ERROR)?\s*$/i.test(line) ? [] : line.trim()))
  const others = lines.filter(line => !/^\*[sc]\/end$/i.test(line) && !noElement.test(line))
  return others.length <= (others.length < lines.length ? 2 : 0) && !others.some(line => /^\*|"/.test(line))
}

function requireEmpty(called: string, answer: string): void {
  if (answer.trim() === '') throw new Unanswered(called, 'it printed nothing')
  if (!isEmpty(answer))
    throw new Unreadable(
      `Haywire does not understand the answer to ${called}: ${quoted(withoutSecrets(answer.trim()))}`,
    )
}

/** Whether the command may have reached the product despite the error. */
export function mayHaveArrived(error: unknown): boolean {
  return !(
    error instanceof Refused ||
    (error instanceof AccessError &&
      ['unreachable', 'refused-login', 'changed-host-key', 'missing'].includes(error.kind))
  )
}
