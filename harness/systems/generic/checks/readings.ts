// Reads the samples of a generic cluster's probes for its checks.
import type { ScenarioView } from '../../../check.ts'
import {
  isRecord,
  nodesOf,
  memoized,
  readingsOf,
  type ProbeReading,
  type Readings,
} from '../../../checks/analysis/evidence.ts'
import { primariesByBoth } from '../../../checks/analysis/primaries.ts'
import type { Minority } from '../../../checks/analysis/minorities.ts'
import { spansOf } from '../../../checks/analysis/roles.ts'
import { withoutStaleClaims } from '../../../checks/tolerances/stale-claim.ts'
import { endpoints } from './endpoints.ts'
import type { NodeWord } from '../on-nodes.ts'
import { upstreamProbe, type Upstream } from '../replication/direction.ts'
import { expectedGapMs } from '../sampler/pace.ts'
import { records } from '../writes.ts'

/** The probe with the answers of `isPrimary` and `healthCheck` on each node that this host can reach. */
export const wordProbe = 'word'

export const primaries = memoized((view: ScenarioView) =>
  primariesByBoth(view, {
    recorded: { probe: 'flight', gapMs: expectedGapMs(view, 'flight'), says: ({ holds }) => holds },
    asked: { probe: wordProbe, gapMs: expectedGapMs(view, wordProbe), says: ({ holds = null }) => holds },
  }),
)

/** Without the claims of a deposed primary, which moved no role. */
export const actingPrimaries = memoized(view => withoutStaleClaims(view, primaries(view), records))

export const wordsOf = memoized((view): (Readings<NodeWord> & { node: string })[] =>
  nodesOf(view).map(node => ({ node, ...readingsOf(view, { probe: wordProbe, node }, readWord) })),
)

/** Until when a node's answers show without a break that it is primary of nothing. */
export function standbyUntil(answers: ProbeReading<NodeWord>[]): number {
  const changed = answers.findIndex(({ value }) => value?.holds !== false || value.services)
  return (changed < 0 ? answers.at(-1) : answers[changed - 1])?.t ?? -Infinity
}

export const upstreamsOf = memoized(view => readingsOf(view, { probe: upstreamProbe }, readUpstream))

/** Which server answered at the endpoints that move with the primary, if the responses say so. */
export const answerers = memoized((view): { t: number; end: number; who: string }[] =>
  movingAnswers(view).flatMap(({ t, end, value }) => {
    const who = serverOf(value)
    return who === undefined ? [] : [{ t, end, who }]
  }),
)

/**
 * Requests to the endpoints that move with the primary, each with whether that minority answered it. If a majority
 * exists elsewhere, only `answeredBy` tells: it names a node of the minority, or the one server that answered while
 * that node was primary.
 */
export function answersOf(view: ScenarioView, { from, nodes, isAlone }: Minority): ProbeReading<boolean>[] {
  const names = nodes.map(({ node }) => node)
  const { held, limitMs } = primaries(view)
  const span = spansOf(held, limitMs).find(one => names.includes(one.node) && one.first.t < from && one.last.end > from)
  const servers = (answers: { who: string }[]): string[] => [...new Set(answers.map(({ who }) => who))]
  const before = servers(answerers(view).filter(({ t, end }) => span && t > span.first.end && end < from))
  // A pattern that finds the same text in every response identifies no server.
  const own = before.length === 1 && servers(answerers(view)).length > 1 ? [...names, ...before] : names
  return movingAnswers(view).map(({ value, ...sample }) => ({
    ...sample,
    value: value?.ok === true && (isAlone || own.includes(serverOf(value) ?? '')),
  }))
}

function movingAnswers(view: ScenarioView): ProbeReading<{ ok: boolean }>[] {
  return endpoints
    .surfacesOf(view)
    .filter(({ kind, door: endpoint }) => kind === 'http' && endpoint.node === undefined)
    .flatMap(({ readings }) => readings)
    .sort((a, b) => a.t - b.t)
}

function serverOf(answer: { ok: boolean } | undefined): string | undefined {
  return answer?.ok && 'server' in answer && typeof answer.server === 'string' ? answer.server : undefined
}

function readUpstream(value: unknown): Upstream | undefined {
  if (!isRecord(value)) return undefined
  const { kind, name } = value
  if (kind === 'none') return { kind }
  const isNamed = kind === 'node' || kind === 'endpoint' || kind === 'unknown'
  return isNamed && typeof name === 'string' ? { kind, name } : undefined
}

function readWord(value: unknown): NodeWord | undefined {
  if (!isRecord(value)) return undefined
  const { holds, whole: healthy, services, failures } = value
  return isAnswer(holds) && isAnswer(healthy) && (services === undefined || isByService(services))
    ? {
        ...(isSaid(holds) && { holds }),
        ...(isSaid(healthy) && { whole: healthy }),
        ...(services && { services }),
        ...(isRecord(failures) && typeof failures.whole === 'string' && { failures: { whole: failures.whole } }),
        ...(value.activeActive === true && { activeActive: true }),
      }
    : undefined
}

function isByService(value: unknown): value is NonNullable<NodeWord['services']> {
  return isRecord(value) && Object.values(value).every(isAnswer)
}

function isSaid(value: unknown): value is boolean | null {
  return value !== undefined
}

function isAnswer(value: unknown): value is boolean | null | undefined {
  return value === undefined || value === null || typeof value === 'boolean'
}
