// Reads the facts of one reading, each by itself: through the target file's source if it has one, or else as the
// product's documents word it.
import type { Access } from '../../../access.ts'
import { nodeOf } from '../../../own-commands.ts'
import { outputOf } from '../../../repair-text.ts'
import { note } from '../../../scenario/steps/notes.ts'
import type { Output } from '../../../source-result.ts'
import { readSource } from '../../../source.ts'
import { judge } from '../../../sources/judge.ts'
import { hasOwnOutput, type OwnReading } from '../../../target/keys/readings.ts'
import { conditionKeys, type Source } from '../../../target/keys/source.ts'
import { attemptToRead, partlyReadable, Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { saysHowToRead, valuesBy } from './own-values.ts'
import { entryFor, onNode } from './repair.ts'

/** Where a reading comes from, unless the target file has another source. */
export interface Origin<Raw> {
  access: Pick<Access, 'target' | 'readSource'>
  /** absent if it is read at the clients' endpoint */
  node?: string | undefined
  signal: AbortSignal
  /** Asks the product. It is called at most once, and only if a fact needs it. */
  ask(): Promise<{ raw: Raw; output: Output }>
  /** Lets the built-in rules read another source's output. Without it, that needs a selector or `means`. */
  rawOf?(output: Output): Raw
}

export type Values<Facts> = { [Key in keyof Facts]: Facts[Key] extends Fact<infer Value, never> ? Value : never }

/** The origin of a reading that is a text, such as the answer of a console. */
export function textOrigin(
  at: Pick<Origin<string>, 'access' | 'node' | 'signal'>,
  ask: () => Promise<string>,
): Origin<string> {
  return {
    ...at,
    ask: () => ask().then(text => ({ raw: text, output: { text, lacksExitCode: true } })),
    rawOf: ({ text }) => text,
  }
}

/**
 * A fact that is unreadable or not checked throws `Unreadable` when it is used. Rejects only if the product cannot be
 * asked.
 */
export async function readFacts<Raw, Facts extends Record<string, Fact<unknown, Raw>>>(
  facts: Facts,
  origin: Origin<Raw>,
): Promise<Values<Facts>> {
  const answers = new Answers(origin)
  const fields: Record<string, () => unknown> = {}
  // In turn, because a console may allow few sessions.
  for (const [key, fact] of Object.entries(facts)) fields[key] = await readFact(fact, origin, answers)
  return partlyReadable(fields) as Values<Facts>
}

async function readFact<Raw>(
  fact: Fact<unknown, Raw>,
  { access: { target }, node }: Origin<Raw>,
  answers: Answers<Raw>,
): Promise<() => unknown> {
  const { name, called } = fact
  const leftOut = target.unwatched?.[name]
  if (leftOut !== undefined)
    return throwing(new Unreadable(`${called} is not checked: ${leftOut}`, { fact: name, isLeftOut: true }))
  const [reading = ''] = name.split('.')
  const [own = {}, whole = {}] = [target.readings?.[name], target.readings?.[reading]]
  const { raw, output } = await answers.to([own, whole].find(hasOwnOutput))
  const place = { node: node === undefined ? undefined : nodeOf(target, node) }
  const judged = (source: Source, isValue = false): ReturnType<typeof judge> =>
    judge(source, output, { place, target, isValue })
  const value = attemptToRead(() => {
    if (saysHowToRead(own)) return fact.of(valuesBy(own, fact, judged))
    if (output.failure !== undefined) throw new Unreadable(`its source ${output.failure}`)
    if (raw === undefined) throw new Unreadable('its source needs a selector or `means`')
    return fact.builtIn(raw)
  })
  if (!(value instanceof Unreadable)) return () => value
  const repair = {
    output: outputOf(onNode(hasOwnOutput(own) ? name : reading, node), judged({}).shown),
    entry: entryFor(fact, { isReplaced: saysHowToRead(own) }),
  }
  const why = `Haywire cannot read ${onNode(called, node)}: ${value.message}`
  return throwing(new Unreadable(why, { fact: name, repair }))
}

function throwing(error: Unreadable): () => never {
  return () => {
    throw error
  }
}

interface Answer<Raw> {
  raw: Raw | undefined
  output: Output
}

/** Sends each request once, so that all facts in its answer are of the same moment. */
class Answers<Raw> {
  readonly #origin: Origin<Raw>
  readonly #known = new Map<string, Answer<Raw>>()

  constructor(origin: Origin<Raw>) {
    this.#origin = origin
  }

  /** Without a source, the product's usual answer. */
  async to(source: OwnReading | undefined): Promise<Answer<Raw>> {
    const sent = Object.entries(source ?? {}).filter(([key]) => key === 'timeout' || !readingKeys.includes(key))
    const key = JSON.stringify(sent)
    const answer = this.#known.get(key) ?? (await (source ? this.#read(Object.fromEntries(sent)) : this.#origin.ask()))
    this.#known.set(key, answer)
    return answer
  }

  async #read(source: Source): Promise<Answer<Raw>> {
    const { access, node, signal } = this.#origin
    const called = 'readings'
    const { output, shown } = await readSource(source, { access: access as Access, called, node, signal })
    const title = `the target file's source${node === undefined ? '' : ` on ${node}`}`
    note(`${title} ${JSON.stringify(source)}`, { title, text: () => shown })
    return { raw: this.#origin.rawOf?.(output), output }
  }
}

const readingKeys = [...conditionKeys, 'means']
