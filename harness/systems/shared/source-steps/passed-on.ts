// Keeps a remembered value out of the reports while steps only pass it on, because it may be a secret of any name.
import { textsIn } from '../../../access/secrets.ts'
import type { ValuedAnswer } from '../../../sources/values.ts'
import { conditionKeys } from '../../../target/keys/source.ts'
import { namesOf, type TargetNode } from '../../../target/target.ts'
import { rememberedIn } from '../../../text/variables.ts'

/** A shorter value is a number or a name, and masking it everywhere would garble the reports. */
export const shortestMasked = 6

export class PassedOn {
  readonly #nodeNames: string[]
  /** by their variables, the values that no step has compared yet */
  readonly #values = new Map<string, string>()
  readonly #sent = new Set<string>()

  constructor(nodes: readonly TargetNode[]) {
    this.#nodeNames = nodes.flatMap(namesOf)
  }

  /** The values to mask in what a step reports. */
  readonly hidden = (): string[] =>
    [...this.#values].flatMap(([name, text]) => (this.#sent.has(name) && text.length >= shortestMasked ? text : []))

  /** The answer of the step that remembers a value, without that value. The evidence has it. */
  withheld(answer: ValuedAnswer): ValuedAnswer {
    if (!answer.answer || this.#nodeNames.includes(answer.found?.text ?? '')) return answer
    const { exact: _, ...rest } = answer
    return { ...rest, said: 'gave a value', isCompared: () => false }
  }

  remember(variable: string, text: string): void {
    if (!this.#nodeNames.includes(text)) this.#values.set(variable, text.trim())
  }

  compare(variable: string): void {
    this.#values.delete(variable)
  }

  use(source: object): void {
    const { sent, compared } = valuesUsedBy(source)
    for (const variable of sent) this.#sent.add(variable)
    for (const variable of compared) this.compare(variable)
  }
}

/** The variables of remembered values in what a source sends, and in its conditions. */
export function valuesUsedBy(source: object): { sent: string[]; compared: string[] } {
  const { sent = [], compared = [] } = Object.groupBy(Object.entries(source), ([key]) =>
    conditionKeys.includes(key) ? 'compared' : 'sent',
  )
  return { sent: textsIn(sent).flatMap(rememberedIn), compared: textsIn(compared).flatMap(rememberedIn) }
}
