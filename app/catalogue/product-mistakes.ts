// Finds the mistakes in the options that only a scenario for one product has.
import { everyFaultProvenAndHealed } from '../../harness/checks/recovery/every-fault-proven-and-healed.ts'
import type { ScenarioDefinition } from '../../harness/scenario/define.ts'
import type { ProductDefinition, ProductOptions } from '../../harness/scenario/product-scenario.ts'
import { systemOf, systems } from '../../harness/systems/index.ts'
import { limitNames } from '../../harness/target/limit-names.ts'
import { milliseconds, type Duration } from '../../harness/time/duration.ts'
import { isCritical } from '../../harness/topic.ts'
import { nearName } from '../input/near.ts'
import { forProduct } from './for-product.ts'
import { isObject, mistakesInOptions, unknownAmong } from './mistakes.ts'
import { displayIds, plainIdsOf, resolveId } from '../../harness/history/stored-ids.ts'
import { exemptPhases } from '../../harness/history/vocabulary.ts'

type Shape = [fits: (value: unknown) => boolean, wanted: string]

const common = ['system', 'title', 'needs', 'disruption', 'checks'] as const
const list: Shape = [Array.isArray, 'a list, in square brackets']
const flag: Shape = [value => typeof value === 'boolean', 'true or false']

const shapes: Record<Exclude<keyof ProductOptions, (typeof common)[number]>, Shape> = {
  waived: [eachValue(isText), "an object with a reason for each check, such as { 'no-log-errors': 'the reason' }"],
  without: list,
  exemptions: [
    value => Array.isArray(value) && value.every(isExemption),
    "a list such as [{ checks: ['consistent-status'], during: 'fault', why: 'the reason' }], " +
      `where \`during\` is one of: ${exemptPhases.join(', ')}`,
  ],
  limits: [eachValue(isLimit), "an object such as { outageMs: { limit: 30_000, source: 'our SLA' } }"],
  timeout: [isDuration, "a duration, such as '10min'"],
  uses: list,
  workload: flag,
  covers: list,
  expected: [isText, 'a text'],
  expectedLines: list,
  changes: list,
  destroys: [value => value === 'for a while' || value === 'for good', "'for a while' or 'for good'"],
  long: flag,
  smoke: flag,
  onlyWith: [isText, 'an option of `haywire run`'],
}

/** The options of the deprecated builders that have another name here. */
const renamed = new Map([
  ['limit', 'timeout'],
  ['bounds', 'limits'],
  ['promises', 'checks'],
])

const products = Object.keys(systems).filter(name => systems[name]?.ownScenarios)

/** A scenario file is run without a type check, so its options may be anything. */
export function mistakesForProduct({ options, body }: ProductDefinition): string[] {
  const { system, title, needs, checks, disruption } = options
  if (!products.includes(system))
    return [`\`system\` must be one of: ${products.join(', ')}. For any other cluster, leave it out.`]
  if (Array.isArray(disruption)) return ['a list in `disruption` is only for a scenario without a `system`.']
  const stated: Record<string, unknown> = { ...options }
  const malformed = [
    ...Object.keys(options).flatMap(key =>
      renamed.has(key)
        ? `the option \`${key}\` is called \`${renamed.get(key)}\` in scenario().`
        : unknownAmong('option', [key], [...common, ...Object.keys(shapes)]),
    ),
    ...mistakesInOptions({
      options: { title, needs, checks, ...(disruption !== 'procedure' && { disruption }) },
      body,
    }),
    ...Object.entries(shapes)
      .filter(([key, [fits]]) => stated[key] !== undefined && !fits(stated[key]))
      .map(([key, [, wanted]]) => `\`${key}\` must be ${wanted}.`),
  ]
  return malformed.length > 0 ? malformed : misleading({ options, body })
}

/** A message for each option that a scenario for any cluster cannot have. */
export function optionsNeedingSystem({ options }: ScenarioDefinition): string[] {
  return Object.keys(options ?? {})
    .filter(key => Object.hasOwn(shapes, key) && !['expected', 'covers', 'limits'].includes(key))
    .map(key => `\`${key}\` is only for a scenario with a \`system\` (${products.join(', ')}).`)
}

/** Options that are well formed, but would silently do nothing or hide a critical check. */
function misleading({ options, body }: ProductDefinition): string[] {
  const { system, waived = {}, without = [], exemptions = [], limits = {}, workload, disruption, checks = [] } = options
  const exempt = exemptions.flatMap(exemption => exemption.checks)
  const full = forProduct({ options: { ...options, without: [], exemptions: [] }, body }, 'unnamed')
  if (!full) return [`its \`disruption\` cannot happen on ${system}.`]
  const known = [...full.promises, ...(full.exemptions ?? []).map(({ check }) => check)]
  const plain = (ids: string[]): string[] => displayIds('check', ids)
  const critical = plain(systemOf(options).checks.flatMap(check => (isCritical(check) ? check.name : [])))
  const stored = (id: string): string => resolveId('check', id, known)
  const absent = (ids: string[]): string[] => ids.filter(id => !known.includes(stored(id)))
  const listed = checks.map(check => (typeof check === 'string' ? stored(check) : check.name))
  const knownLimits = [...limitNames.keys()]
  // A custom check may read a limit of its own.
  const standardLimits = Object.keys(limits).filter(name => checks.every(isText) || nearName(name, knownLimits))
  return [
    ...unknownAmong('check in `waived`', absent(Object.keys(waived)), plain(known)),
    ...Object.entries(plainIdsOf('check', Object.keys(waived)))
      .filter(([, id]) => id in waived && !known.includes(id))
      .map(([old, id]) => `\`waived\` has both "${id}" and its old name "${old}". Keep only "${id}".`),
    ...Object.entries({ without, exemptions: exempt }).flatMap(([option, ids]) => [
      ...plain(option === 'exemptions' && options.destroys ? [] : ids)
        .filter(id => critical.includes(id))
        .map(id => `\`${option}\` cannot hide ${id}. Put it in \`waived\` with a reason, so that reports show it.`),
      ...unknownAmong(`check in \`${option}\``, absent(ids), plain(known)),
      ...ids
        .filter(id => listed.includes(stored(id)))
        .map(id => `"${id}" is in both \`checks\` and \`${option}\`. Remove one.`),
    ]),
    ...exempt
      .filter((id, index) => exempt.slice(0, index).map(stored).includes(stored(id)))
      .map(id => `"${id}" has two exemptions. Keep one.`),
    ...([...without, ...exempt, ...Object.keys(waived)].includes(everyFaultProvenAndHealed.name)
      ? [`${everyFaultProvenAndHealed.name} always applies, because an unproven fault tests nothing.`]
      : []),
    ...unknownAmong('limit', standardLimits, knownLimits),
    ...(workload === false && !systemOf(options).ownScenarios?.workloadChecks
      ? [`\`workload: false\` is not supported on ${system}. Use \`disruption: 'procedure'\`.`]
      : []),
    ...(disruption === 'procedure' && checks.length === 0
      ? ['a procedure must list the checks that its assertions count toward in `checks`.']
      : []),
  ]
}

function eachValue(fits: Shape[0]): Shape[0] {
  return value => isObject(value) && Object.values(value as object).every(fits)
}

function isText(value: unknown): boolean {
  return typeof value === 'string' && value.trim() !== ''
}

function isExemption(value: unknown): boolean {
  const { checks, during, why } = Object(value) as Record<string, unknown>
  return Array.isArray(checks) && checks.every(isText) && exemptPhases.some(phase => phase === during) && isText(why)
}

function isLimit(value: unknown): boolean {
  const { limit, source } = Object(value) as Record<string, unknown>
  return typeof limit === 'number' && limit >= 0 && isText(source)
}

function isDuration(value: unknown): boolean {
  try {
    return milliseconds(value as Duration) > 0
  } catch {
    return false
  }
}
