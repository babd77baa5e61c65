// Tells assertions what the nodes' status commands say. During a run, that comes from the samples and starts nothing.
import { AccessError, type Access } from '../../../access.ts'
import type { Facts } from '../../../history/facts.ts'
import type { SampleEvent } from '../../../history/history.ts'
import { isSilence } from '../../../probes/sampling.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { now, type RunClock } from '../../../time/clock.ts'
import { eventually } from '../../../time/eventually.ts'
import { explainedWord, sayWord, type ExplainedWord } from '../on-nodes.ts'
import type { Upstream } from '../replication/direction.ts'
import { upstreamOf } from '../replication/upstream.ts'
import type { GenericTarget } from '../target.ts'
import { mostTimeoutMs, paces, type StatusProbe } from './pace.ts'

/** Each question rejects if the node gave no answer. */
export interface Status {
  /** Each call gives a new sample, which may lack the health check. */
  role(node: string, signal: AbortSignal): Promise<ExplainedWord>
  word(node: string, signal: AbortSignal): Promise<ExplainedWord>
  upstream(node: string, signal: AbortSignal): Promise<Upstream>
  /** Before that, a strange answer may be a mistake in the target file. */
  afterFault(): boolean
}

export type Words = (readonly [node: string, word: ExplainedWord])[]

/** Outside a run there are no samples, so each question runs the commands. */
export function askedStatus(access: Access<GenericTarget>): Status {
  const word: Status['word'] = (node, signal) => explainedWord(access, node, signal, mostTimeoutMs)
  return {
    afterFault: () => false,
    role: word,
    word,
    upstream: (node, signal) => upstreamOf(access, node, signal, mostTimeoutMs),
  }
}

/** A sample counts only if it began after the run's latest step or fault. */
export function sharedStatus(facts: Facts, clock: RunClock): Status {
  const opened = now(clock)
  const given = new Map<string, number>()
  const latest = async (probes: StatusProbe[], node: string, signal: AbortSignal, after = 0): Promise<SampleEvent> => {
    const since = Math.max(opened, facts.lastEvent('step'), facts.lastEvent('fault'), after)
    const { value } = await eventually(
      `${node} has a new sample`,
      async () => {
        const [sample] = probes
          .flatMap(probe => facts.lastSample(probe, node) ?? [])
          .filter(({ t, tookMs = 0 }) => t > since && now(clock) - t - tookMs < currentMs)
          .sort((a, b) => b.t - a.t)
        return { value: sample, satisfied: sample !== undefined, observed: 'none' }
      },
      { within: `${currentMs}ms`, signal },
    ).catch(() => ({ value: undefined }))
    if (value && value.error === undefined) return value
    // A command that has failed says so in its own words, which is an answer.
    if (value?.probe === 'upstream' && !isSilence(value.error)) throw new Error(value.error)
    throw noAnswer(`${node} gave no answer${value ? `: ${value.error}` : ''}`)
  }
  return {
    afterFault: () => facts.lastEvent('fault') > 0,
    async role(node, signal) {
      const sample = await latest(['flight', 'word'], node, signal, given.get(node))
      given.set(node, sample.t + (sample.tookMs ?? 0))
      return wordIn(sample)
    },
    word: async (node, signal) => wordIn(await latest(['word'], node, signal)),
    async upstream(node, signal) {
      const upstream = (await latest(['upstream'], node, signal)).value as Upstream
      noteAs(`replicatesFrom on ${node}`, upstream.kind === 'none' ? 'no upstream' : upstream.name)
      return upstream
    },
  }
}

/** The answers of the nodes that gave one, and the first error of the others. */
export async function answersOf(
  nodes: readonly { name: string }[],
  ask: (node: string) => Promise<ExplainedWord>,
): Promise<{ words: Words; silence: Error | undefined }> {
  const outcomes = await Promise.allSettled(nodes.map(async ({ name }) => [name, await ask(name)] as const))
  return {
    words: outcomes.flatMap(outcome => (outcome.status === 'fulfilled' ? [outcome.value] : [])),
    silence: outcomes.find(outcome => outcome.status === 'rejected')?.reason as Error | undefined,
  }
}

/** An assertion that ends with this error is unknown, not failed. */
export function noAnswer(message: string): AccessError {
  return new AccessError('timeout', message)
}

/** The longest time from the end of a sample to the start of the next. */
const currentMs = paces.word.longestRestMs + paces.flight.longestRestMs / 2

function wordIn({ node, value }: SampleEvent): ExplainedWord {
  const word = { failures: {}, ...(value as Partial<ExplainedWord>) }
  noteAs(`status on ${node}`, sayWord(word))
  return word
}

function noteAs(title: string, text: string): void {
  note(title, { title, text: () => text })
}
