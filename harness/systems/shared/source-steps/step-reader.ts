// Reads the source of one step on its nodes, and turns the answers into one poll with its evidence.
import { redactorFor } from '../../../access/secrets.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import type { StepCluster } from '../../../scenario/source-steps.ts'
import { unnoted } from '../../../scenario/steps/notes.ts'
import { expectsText, readSource, saySource, type SourceOptions, type SourceResult } from '../../../source.ts'
import type { Target, TargetNode } from '../../../target/target.ts'
import { messageOf } from '../../../text/error-text.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { whyUntypable } from '../../../sources/encoding/typable.ts'
import { NoEvidence } from '../../../sources/output.ts'
import { filledIn, isOnEachNode, refersToPrimary, type Place } from '../../../sources/placeholders.ts'
import { machineNamed } from './places.ts'
import { unlessRefused } from './refusals.ts'
import type { ParsedSource, Use } from './step-source.ts'
import { placeName, placesOf, type Reach, noPrimary, primaryAmong } from '../../../sources/where.ts'
import { readEach } from '../../../sources/read.ts'
import { noteAnswers, type Answer } from '../../../sources/note.ts'
import { provesNothing } from '../../../sources/empty-proof.ts'
import { areApart } from '../../../target/service-nodes.ts'

interface ReaderParts {
  driver: StepCluster
  reach(): Reach
  variables: Record<string, string>
  /** remembered values that must not be shown */
  secrets: string[]
  /** remembered values that only the reports must not show */
  hidden(): string[]
  service?: string | undefined
}

/** Tells the reads of a step's own source from those that find its node. */
export const stepSource = 'the step'

export class StepReader {
  readonly source: ParsedSource
  readonly variables: Record<string, string>
  readonly target: Target
  readonly service: string | undefined
  readonly #use: Use
  readonly #parts: ReaderParts

  constructor(use: Use, source: ParsedSource, parts: ReaderParts) {
    this.#use = use
    this.source = source
    this.#parts = parts
    this.variables = parts.variables
    this.service = parts.service
    this.target = parts.driver.cluster.target
  }

  readonly redacted = (text: string): string =>
    redactorFor({ ...this.target, step: this.source }, this.#parts.secrets)(text)

  readonly forReports = (text: string): string => redactorFor({}, this.#parts.hidden())(this.redacted(text))

  /** Undefined if it needs the primary, and there is not exactly one. */
  async places(signal: AbortSignal): Promise<Place[] | undefined> {
    const { source, target, variables } = this
    const { intact, impaired, sidelined = [] } = this.#parts.reach()
    const primary = refersToPrimary(source) ? await this.#primary([intact, impaired], signal) : undefined
    if (refersToPrimary(source) && !primary) return undefined
    const nodes = Array.isArray(source.on)
      ? source.on.map(name => machineNamed(name, target))
      : [...intact, ...impaired].filter(({ name }) => !sidelined.includes(name) || name === primary?.name)
    const isElsewhere = ({ name }: TargetNode): boolean =>
      source.on === 'standbys' && areApart(primary?.name ?? '', name, target)
    const places = placesOf(
      source,
      nodes.filter(node => !isElsewhere(node)),
      primary,
    )
    if (places.length === 0) throw new NoEvidence('the faults have left no such node to ask')
    return places.map(place => ({ ...place, variables }))
  }

  /** One poll of all its places. `judge` may find more wrong with the answers than their source does. */
  async look(signal: AbortSignal, judge = (answers: Answer[]): Answer[] => answers): Promise<PollResult<Answer[]>> {
    const places = await this.places(signal)
    if (!places) return { value: [], satisfied: false, observed: noPrimary }
    return this.concluded(judge(await readEach(this.source, places, place => this.read(place, signal))))
  }

  /** Never rejects: a node that cannot be asked gives no answer. */
  async read(
    place: Place,
    signal: AbortSignal,
    { runsOn, hasProof }: Pick<SourceOptions, 'runsOn' | 'hasProof'> = {},
  ): Promise<Answer> {
    const result = await readSource(this.source, {
      ...place,
      variables: this.variables,
      ...(runsOn !== undefined && { node: place.node ?? runsOn, runsOn }),
      access: this.#parts.driver.cluster.access,
      called: stepSource,
      secrets: this.#parts.secrets,
      signal,
      isValue: this.#use === 'read',
      ...(this.#use === 'run' && { isAction: true, hasProof, limitMs: actionLimitMs }),
    }).catch(unanswered)
    const verified = hasProof ? result : this.#unlessUnverified(result)
    const judged = this.#use === 'run' && !hasProof ? unlessRefused(verified, this.source, place) : verified
    const own = { ...place, variables: this.variables }
    return { ...judged, where: runsOn ?? placeName(this.source, own), place: own }
  }

  /** Why it cannot be typed, with the values that it has in this place, into the console of one of these machines. */
  whyUntypableAt(called: string, place: Place, machines = place.node ? [place.node.name] : []): string | undefined {
    const { source, variables, target } = this
    if (source.command === undefined) return undefined
    const filled = (text: string): string => filledIn(text, { ...place, variables })
    const answers = Object.entries(source.answers ?? {}).map(
      ([question, text]) => [question, typeof text === 'string' ? filled(text) : text] as const,
    )
    const typed = { ...source, command: filled(source.command), answers: Object.fromEntries(answers) }
    return machines.map(name => whyUntypable(called, typed, name, target)).find(Boolean)
  }

  /** Without a proof of what it did, a console must show an expected text, or be silent. */
  #unlessUnverified(result: SourceResult): SourceResult {
    const { answer, output, shown } = result
    const isUnverified = answer && output.lacksExitCode && !expectsText(this.source) && shown.trim() !== ''
    return isUnverified ? { ...result, answer: null, problem: provesNothing(shown) } : result
  }

  concluded(answers: Answer[]): Promise<PollResult<Answer[]>> {
    const { source, forReports: redacted } = this
    const titleAt = (where: string): string => saySource(source) + (isOnEachNode(source) ? ` on ${where}` : '')
    return noteAnswers(source, answers, { titleAt, redacted })
  }

  #primary(groups: TargetNode[][], signal: AbortSignal): Promise<TargetNode | undefined> {
    const { driver } = this.#parts
    return primaryAmong(groups, async group => {
      const among = group.map(({ name }) => driver.cluster.node(name))
      const primaries = await unnoted(
        async () => (await driver.primariesAmong?.(among, signal, this.service)) ?? [await driver.primary(among)],
      ).catch((error: unknown) => Promise.reject(new NoEvidence(`the primary is unknown: ${messageOf(error)}`)))
      return primaries.map(({ name }) => name)
    })
  }
}

/** The result of a source that could not be asked. */
export function unanswered(error: unknown): SourceResult {
  return { answer: null, problem: `gave no answer (${messageOf(error)})`, shown: '', value: '', output: { text: '' } }
}
