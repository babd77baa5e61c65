// The action of a step with its `undo` and its `prove`: what it does on one node, and what shows that it has worked.
import type { Fault } from '../../../fault.ts'
import { readUntil, whyBlind, whyNotOwn } from '../../../faults/own-change.ts'
import type { StepEvent } from '../../../history/history.ts'
import { stepChange } from '../../../leases/journal.ts'
import { message } from '../../../message.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import { note } from '../../../scenario/steps/notes.ts'
import { timeoutOf } from '../../../source.ts'
import type { Source } from '../../../sources/keys.ts'
import type { Answer } from '../../../sources/note.ts'
import { NoEvidence, picturedNow } from '../../../sources/output.ts'
import { isOnEachNode, variablesAt, type Place } from '../../../sources/placeholders.ts'
import { folderOf } from '../../../sources/read-command.ts'
import { readEach } from '../../../sources/read.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { sayAt, type Companion } from './companion.ts'
import { answerByProof, asProof, usualNoOf, type UsualNo } from './proof.ts'
import type { StepChange } from './step-change.ts'
import type { StepReader } from './step-reader.ts'

interface ActionParts {
  undo: Companion | undefined
  prove: Companion | undefined
  /** how long the proof may lag behind the action and its undo */
  lagMs: number
}

/** What the action has done in one place. `take` fills it in. */
export interface Attempt {
  change: NonNullable<StepEvent['change']>
  output: string
}

export class Action {
  readonly reader: StepReader
  readonly undo: Companion | undefined
  readonly prove: Companion | undefined
  readonly #lagMs: number
  /** by node */
  readonly #usual = new Map<string | undefined, UsualNo>()

  /** Throws if nothing would show that the action or its undo has worked on each node. */
  constructor(reader: StepReader, { undo, prove, lagMs }: ActionParts) {
    this.reader = reader
    this.undo = undo
    this.prove = prove
    this.#lagMs = lagMs
    if (undo && !prove)
      throw new TypeError(
        '`undo` needs `prove`, or it could delete what was there before. Add a source that shows the change, as in ' +
          '`prove: { command: show users, cell: { row: monitor, column: Name }, count: 1 }`',
      )
    const { on = 'primary' } = reader.source
    const isOnSeveral = Array.isArray(on) ? on.length > 1 : on !== 'primary'
    if (prove && isOnSeveral && (prove.on || !isOnEachNode(prove.source)))
      throw new TypeError('the step runs on several nodes, so `prove` must be read on each. Or write a step for each')
  }

  /** Whether the proof has said no in all these places, so that the action may begin. */
  mayBegin(places: Place[]): boolean {
    return !this.prove || places.every(place => this.#usual.has(place.node?.name))
  }

  /** Reads the proof everywhere before the first action, whose change may spread. Rejects unless each answer is no. */
  async lookBefore(prove: Companion, places: Place[], signal: AbortSignal): Promise<PollResult<Answer[]>> {
    const answers = await readEach(prove.source, places, place => proofAt(prove, place, signal))
    return prove.reader.concluded(
      answers.map(one => {
        const objection = this.#objectionTo(one, prove.source)
        if (objection !== undefined) return { ...one, answer: null, problem: objection }
        this.#usual.set(one.place.node?.name, usualNoOf(prove.source, one))
        return { ...one, answer: true, said: `${one.problem}, before the action` }
      }),
    )
  }

  attemptAt(place: Place): Attempt {
    const { undo, prove } = this
    const change = {
      what: sayAt(place, this.reader),
      node: place.node?.name,
      undo: undo?.say(place),
      proof: prove?.say(place),
    }
    return { change, output: '' }
  }

  /** It cannot be aborted: the action would stay half done, or make its change after the undo. */
  async take(place: Place, attempt: Attempt): Promise<PollResult<Answer[]>> {
    const { reader, undo, prove } = this
    const { change } = attempt
    const { signal } = new AbortController()
    const why = reader.whyUntypableAt('do', place) ?? undo?.whyNoUndo(place)
    if (why !== undefined) {
      change.untouched = true
      throw new NoEvidence(`nothing was done, because ${why}`)
    }
    const acted = await reader.read(place, signal, { hasProof: prove !== undefined })
    attempt.output = acted.value
    if (acted.output.isUntouched) change.untouched = true
    return prove && !change.untouched ? this.#proven(prove, acted, attempt, signal) : reader.concluded([acted])
  }

  /** The lease that carries its undo. */
  changeAt(undo: Companion, place: Place, { act, secrets }: Pick<StepChange, 'act' | 'secrets'>): Fault<StepChange> {
    const { reader, prove } = this
    const { node, primary } = place
    const variables = { ...prove?.reader.variables, ...undo.reader.variables }
    // The node that was the primary may since have lost its copy.
    const on = prove?.on ?? (undo.on === 'primary' ? undo.on : undefined)
    return {
      kind: stepChange,
      node: node?.name ?? reader.target.name,
      title: `the change "${sayAt(place, reader)}"${node ? ` on ${node.name}` : ''}`,
      isChange: true,
      parameters: {
        act,
        limitMs: timeoutOf(reader.source) ?? actionLimitMs,
        undo: undo.source,
        place: { node: node?.name, primary: primary?.name, variables },
        on: undo.on,
        ...(prove && { proof: { source: prove.source, on, lagMs: this.#lagMs, usual: this.#usual.get(node?.name) } }),
        folder: folderOf(reader.target),
        // Nobody could undo it without the id of what was changed.
        byHand: undo.say(place, undo.reader.redacted),
        secrets: secrets.filter(secret => Object.values(variables).includes(secret)),
      },
    }
  }

  #objectionTo(before: Answer, proof: Source): string | undefined {
    if (before.answer !== false) return `${before.problem ?? 'already shows the change'}, so nothing was done`
    if (!this.undo) return undefined
    const blind = whyBlind(proof, this.undo.source, before)
    const why = blind ? `${blind}. ${exactProof}` : whyNotOwn(proof, before, variablesAt(before.place))
    return why && `${why}. Nothing was done`
  }

  async #proven(prove: Companion, acted: Answer, attempt: Attempt, signal: AbortSignal): Promise<PollResult<Answer[]>> {
    const { reader, undo } = this
    const { place, where, shown, problem, output } = acted
    // The proof may be read in the same tab.
    const picture = await picturedNow(output.picture)
    if (picture || shown !== '')
      note(this, { title: sayAt(place, reader), text: () => reader.redacted(shown), ...(picture && { picture }) })
    const proof = await readUntil(
      ({ answer }) => answer === true,
      () => proofAt(prove, place, signal),
      { lagMs: this.#lagMs, signal },
    )
    if (undo && !proof.answer) attempt.change.uncertain = true
    const answer = answerByProof(acted, proof.answer)
    if (answer) return prove.reader.concluded([proof])
    const action = reader.redacted(`${where === proof.where ? 'the action' : where} ${problem ?? 'reported no error'}`)
    const said = proof.answer ? `shows the change, but ${action}` : `${proof.problem}, after ${action}`
    return prove.reader.concluded([{ ...proof, answer, problem: said }])
  }
}

const exactProof =
  'Make `prove` an exact read: of something new, as in `cell: { row: NAME, column: Name }, count: 1`, or of a ' +
  'changed value, as in `field: LABEL, equals: NEW, noneOf: OLD`'

export const beforeAction = {
  title: message('step.change-not-there', 'the change is not there before the action'),
  expected: message('reason.proof-says-no', 'the proof says no at first'),
}

async function proofAt({ reader, source, on }: Companion, place: Place, signal: AbortSignal): Promise<Answer> {
  const runsOn = on === 'primary' ? place.primary?.name : on?.[0]
  return asProof(await reader.read(place, signal, { runsOn }), source)
}
