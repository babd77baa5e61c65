// Reads the source of one step on its nodes, and turns the answers into one poll with its evidence.
import { secretsOf } from '../../../access/secrets.ts'
import { actionLimitMs } from '../../../own-commands.ts'
import type { StepCluster } from '../../../scenario/source-steps.ts'
import { note, unnoted } from '../../../scenario/steps/notes.ts'
import { expectsText, goesToShell, readSource, saySource, type SourceResult } from '../../../source.ts'
import type { Target, TargetNode } from '../../../target/target.ts'
import { messageOf } from '../../../text/error-text.ts'
import { withoutSecrets } from '../../../text/secrets-in-text.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { problemIn } from '../../../sources/judge.ts'
import { judgedOutput, sayEach, type LineFilter } from '../../../sources/judged-lines.ts'
import { missedByCase } from '../../../sources/near-misses.ts'
import { NoEvidence, picturedNow } from '../../../sources/output.ts'
import { isOnEachNode, refersToPrimary, type Place } from '../../../sources/placeholders.ts'
import { endsInTest, withPipefail } from '../../../sources/read-command.ts'
import { quoted } from '../../../sources/text.ts'
import { machineNamed } from './places.ts'
import type { ParsedSource, Use } from './step-source.ts'
import { placeName, placesOf, type Reach } from '../../../sources/where.ts'
import { readEach } from '../../../sources/read.ts'

export interface Answer extends Pick<SourceResult, 'answer' | 'problem' | 'output' | 'value'> {
  where: string
  place: Place
  /** what a good answer showed, if not the lines that the source expects */
  said?: string
  isCompared?: LineFilter | undefined
}

interface ReaderParts {
  driver: StepCluster
  reach(): Reach
  variables: Record<string, string>
  /** remembered values that must not be shown */
  secrets: string[]
}

export const noPrimary = 'not exactly one node is primary'

export class StepReader {
  readonly source: ParsedSource
  readonly variables: Record<string, string>
  readonly target: Target
  readonly #use: Use
  readonly #parts: ReaderParts

  constructor(use: Use, source: ParsedSource, parts: ReaderParts) {
    this.#use = use
    this.source = source
    this.#parts = parts
    this.variables = parts.variables
    this.target = parts.driver.cluster.target
  }

  readonly redacted = (text: string): string =>
    [...secretsOf({ ...this.target, step: this.source } as Target), ...this.#parts.secrets]
      .filter(secret => secret !== '')
      .reduce((rest, secret) => rest.replaceAll(secret, '…'), text)

  /** Undefined if it needs the primary, and there is not exactly one. */
  async places(signal: AbortSignal): Promise<Place[] | undefined> {
    const { source, target, variables } = this
    const { intact, impaired, sidelined = [] } = this.#parts.reach()
    const primary = refersToPrimary(source) ? await this.#primary([intact, impaired], signal) : undefined
    if (refersToPrimary(source) && !primary) return undefined
    const nodes = Array.isArray(source.on)
      ? source.on.map(name => machineNamed(name, target))
      : [...intact, ...impaired].filter(({ name }) => !sidelined.includes(name) || name === primary?.name)
    const places = placesOf(source, nodes, primary)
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
  async read(place: Place, signal: AbortSignal): Promise<Answer> {
    const result = await readSource(this.#sentTo(place), {
      ...place,
      access: this.#parts.driver.cluster.access,
      called: 'the step',
      signal,
      ...(this.#use === 'run' && { isAction: true, limitMs: actionLimitMs }),
    }).catch((error: unknown): SourceResult => {
      return {
        answer: null,
        problem: `gave no answer (${messageOf(error)})`,
        shown: '',
        value: '',
        output: { text: '' },
      }
    })
    return {
      ...(this.#ifServerFailed(result, place) ?? this.#unlessUnverified(result, place)),
      where: placeName(this.source, place),
      place,
    }
  }

  #sentTo({ node }: Place): ParsedSource {
    const { source, target } = this
    const isScript = source.command === undefined || (node && goesToShell(source, target, node))
    const strict = isScript ? withPipefail(source) : source
    // As in `inSync`, `expect` is about the whole output of which a value is a part.
    const { only: _only, ignore: _ignore, ...whole } = strict
    if (this.#use === 'read') return whole
    // Nothing else would notice the failure in `status | tail`.
    return this.#use === 'check' && !expectsText(source) && !endsInTest(source) ? strict : source
  }

  /** A page that is only slow is missing evidence. One that lacks the result after a server error is wrong. */
  #ifServerFailed(result: SourceResult, place: Place): SourceResult | undefined {
    const { answer, output, shown } = result
    if (answer !== null || !output.serverError || output.unanswered) return undefined
    const problem = problemIn(this.source, output, { place, shown, nodes: this.target.nodes })
    return problem === undefined
      ? undefined
      : { ...result, answer: false, problem: `${output.incomplete}, and ${problem}` }
  }

  /** Any text of a console may be an error message, unless the step expects it. Only an action may be silent. */
  #unlessUnverified(result: SourceResult, place: Place): SourceResult {
    const { answer, output, shown } = result
    const missed = answer && this.#use === 'check' && missedByCase(this.source, output, place)
    if (missed) return { ...result, answer: null, problem: missed }
    const isSilent = shown.trim() === ''
    if (!answer || !output.lacksExitCode || expectsText(this.source) || (isSilent && this.#use === 'run')) return result
    const problem = `showed ${isSilent ? 'nothing' : quoted(shown)}, which proves nothing without \`expect\``
    return { ...result, answer: null, problem }
  }

  /** A wrong answer decides. Otherwise a missing one makes it reject, so that the step is inconclusive. */
  async concluded(answers: Answer[]): Promise<PollResult<Answer[]>> {
    const { source, redacted } = this
    const judged = answers.map(one => ({ ...judgedOutput(source, one.output, { ...one, redacted }), ...one }))
    const bad = judged.filter(({ answer }) => answer !== true)
    // A step keeps only its last notes.
    for (const one of source.confidential ? [] : [...judged.filter(({ answer }) => answer), ...bad]) {
      const { where, output, text, isJudged } = one
      const picture = bad.length > 0 ? await picturedNow(output.picture) : output.picture
      const title = redacted(isOnEachNode(source) ? `${saySource(source)} on ${where}` : saySource(source))
      if (picture || text() !== '')
        note(where, { title, text, ...(isJudged && { isJudged }), ...(picture && { picture }) })
    }
    const said = bad.length > 0 ? sayEach(bad, ({ problem }) => problem) : sayEach(judged, one => one.said)
    const observed = withoutSecrets(redacted(said))
    if (bad.length > 0 && bad.every(({ answer }) => answer === null)) throw new NoEvidence(observed)
    return { value: answers, satisfied: bad.length === 0, observed }
  }

  /** A node with a fault may still claim the role, so each group is asked only if the earlier ones have no primary. */
  async #primary(groups: TargetNode[][], signal: AbortSignal): Promise<TargetNode | undefined> {
    const { driver } = this.#parts
    for (const group of groups.filter(nodes => nodes.length > 0)) {
      const among = group.map(({ name }) => driver.cluster.node(name))
      const [primary, other] = await unnoted(
        async () => (await driver.primariesAmong?.(among, signal)) ?? [await driver.primary(among)],
      ).catch((error: unknown) => Promise.reject(new NoEvidence(`the primary is unknown: ${messageOf(error)}`)))
      if (primary) return other ? undefined : machineNamed(primary.name, this.target)
    }
    return undefined
  }
}
