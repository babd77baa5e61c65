// What a product supplies for registers, and the tests that it works: before a scenario, and after the cleanup.
import type { Target } from '../target/target.ts'
import type { RunClock } from '../time/clock.ts'
import { eventually } from '../time/eventually.ts'
import type { WorkloadEndpoint } from './module-definition.ts'
import { testDataPrefix } from './prefix.ts'
import type { CreateAnswer } from './workload.ts'

/** Where a client asks. Undefined if it connects as it usually does. */
export type Place = NamedPlace | undefined

/** A node, or an endpoint with an address of its own. */
export interface NamedPlace {
  /** as a history has it: `pg-1`, `endpoint vip` */
  name: string
  address: string
  endpoint?: WorkloadEndpoint
}

/** `value` is null if the register has none. A failed read says nothing about the register. */
export type GetAnswer = { phase: 'ok'; value: string | null } | { phase: 'fail'; error: string; relayFailed?: true }

/** Each call makes one attempt with its own timeout. Network and product errors are results, not rejections. */
export interface RegisterStore {
  setAt: Place[]
  getAt: Place[]
  set(name: string, value: string, place: Place): Promise<CreateAnswer>
  get(name: string, place: Place): Promise<GetAnswer>
}

const mark = 'register'
const trialValue = 'v0'

/** It differs from the prefix of the records, so that no list of records contains a register. */
export function registerPrefixOf(target: Target, run: string, clock: RunClock): string {
  return testDataPrefix(target, { run, clock, kind: mark })
}

/**
 * Writes register 0 and reads it back, outside the history. A `get` that misreads the product's answer would otherwise
 * look like a broken cluster.
 */
export async function tryRegister(store: RegisterStore, prefix: string, signal: AbortSignal): Promise<void> {
  const waiting = { within: '30s', every: '500ms', signal } as const
  const name = `${prefix}0`
  await eventually(
    '`set` is acknowledged',
    async () => {
      const answers = await Promise.all(store.setAt.map(place => store.set(name, trialValue, place)))
      const errors = answers.flatMap(answer => (answer.phase === 'ok' ? [] : answer.error))
      return { value: undefined, satisfied: errors.length < answers.length, observed: errors.join('; ') }
    },
    waiting,
  )
  await eventually(
    `\`get\` returns "${trialValue}", which \`set\` has written`,
    async () => {
      const { values, observed } = await readEverywhere(store, name)
      const satisfied = values.length > 0 && values.every(value => value === trialValue)
      return { value: undefined, satisfied, observed }
    },
    waiting,
  )
}

export function isRegisterPrefix(prefix: string): boolean {
  return new RegExp(`-${mark}-\\w+-$`).test(prefix)
}

/** Whether register 0 still has its value, in which case the others have too. Rejects if it cannot be read. */
export async function hasRegisterLeft(store: RegisterStore, prefix: string): Promise<boolean> {
  const { values, observed } = await readEverywhere(store, `${prefix}0`)
  if (values.length === 0) throw new Error(`\`get\` failed: ${observed}`)
  return values.includes(trialValue)
}

/** `values` has the result of each read that succeeded, and `failed` the places of the others. */
export async function readEverywhere(
  store: RegisterStore,
  name: string,
): Promise<{ values: (string | null)[]; failed: Place[]; observed: string }> {
  const answers = await Promise.all(store.getAt.map(place => store.get(name, place)))
  const said = answers.map((answer, index) => {
    const value = answer.phase === 'ok' ? (answer.value ?? undefined) : undefined
    const result = answer.phase === 'ok' ? (JSON.stringify(value) ?? 'no value') : `failed (${answer.error})`
    return `${store.getAt[index]?.name ?? 'the endpoint'}: ${result}`
  })
  return {
    values: answers.flatMap(answer => (answer.phase === 'ok' ? [answer.value] : [])),
    failed: store.getAt.filter((_, index) => answers[index]?.phase !== 'ok'),
    observed: said.join('; '),
  }
}

/** Haywire's values are much shorter, so a longer answer is wrong in any case. */
const longestValue = 100

/** The answer to a read for which the product returned this text. */
export function answerWith(text: string): GetAnswer {
  return { phase: 'ok', value: text.trim().slice(0, longestValue) || null }
}
