// Selects samples from Prometheus's text format, by a series selector as PromQL writes it.
import { isPattern } from '../text/pattern-dialects.ts'
import { doubted, sayNames, sayOthers, sayText, type Selection, type Value } from './selection.ts'
import { UserPattern } from '../text/user-pattern.ts'

export interface Sample {
  name: string
  /** the name with its labels, as it is printed */
  series: string
  value: string
  line: string
}

interface Matcher {
  label: string
  operator: string
  value: string
}

const name = String.raw`[a-zA-Z_:][\w:]*`
const string = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`
const matcher = String.raw`([a-zA-Z_][\w.]*)\s*(=~|!~|!=|=)\s*(${string})`
const series = String.raw`(?<name>${name})(?:\s*\{\s*(?:${matcher}\s*(?:,\s*|(?=\})))*\})?`
const number = String.raw`[-+]?(?:[\d.]+(?:[eE][-+]?\d+)?|Inf|NaN)`
const sampleLine = new RegExp(String.raw`^(?<series>${series})[ \t]+(?<value>${number})(?: +-?[\d.]+)?(?: # .*)?$`)

export function metricMistake(selector: string): string | undefined {
  const isValid =
    new RegExp(`^${series}$`).test(selector.trim()) &&
    matchersIn(selector).every(({ operator, value }) => !operator.endsWith('~') || isPattern(value))
  return isValid ? undefined : 'must be the name of a metric, with any labels in braces: up{job="db"}'
}

export function samplesIn(text: string): Sample[] {
  return text.split('\n').flatMap(line => sampleIn(line) ?? [])
}

export function selectMetric(selector: string, text: string, shown: string): Selection {
  const [wanted = ''] = selector.trim().split(/[\s{]/)
  const lines = text.split('\n').filter(line => line.trimStart().split(/[\s{]/, 1)[0] === wanted)
  const odd = lines.find(line => !sampleIn(line))
  if (odd !== undefined) return doubted(`showed ${sayText(odd)}, which is no sample of a metric`)
  const samples = samplesIn(lines.join('\n')).map(sample => ({ sample, labels: labelsOf(sample) }))
  const matchers = matchersIn(selector)
  const values = samples
    .filter(({ labels }) => matchers.every(one => matches(one, labels.get(one.label) ?? '')))
    .map(({ sample }) => metricValue(sample))
  if (values.length > 0) return { values }
  const lack = `showed no series ${selector}`
  if (samples.length === 0 && !text.includes(`# TYPE ${wanted} `)) {
    const names = samplesIn(text).map(sample => sample.name)
    const alike = names.filter(one => one.split('_')[0] === wanted.split('_')[0])
    const instead = names.length > 0 ? `only ${sayNames(alike.length > 0 ? alike : names)}` : `but ${sayText(shown)}`
    return doubted(`showed no metric ${wanted}, ${instead}`)
  }
  const others = lack + sayOthers(samples.map(({ sample }) => sample.series))
  const isMistyped = samples.length > 0 && matchers.some(({ label }) => samples.every(one => !one.labels.has(label)))
  return isMistyped ? doubted(others) : { values: [], lack: others, isEmptyList: matchers.length === 0 }
}

export function metricValue({ name: label, series: place, value, line }: Sample): Value {
  return { place, label, text: value, isNumber: true, lines: [line] }
}

function sampleIn(line: string): Sample | undefined {
  const groups = sampleLine.exec(line.trim())?.groups as Omit<Sample, 'line'> | undefined
  return groups && { ...groups, line }
}

function labelsOf(sample: Sample): Map<string, string> {
  return new Map(matchersIn(sample.series).map(({ label, value }) => [label, value]))
}

function matchersIn(written: string): Matcher[] {
  return Array.from(written.matchAll(new RegExp(matcher, 'g')), ([, label = '', operator = '', quoted = '']) => ({
    label,
    operator,
    value: quoted.slice(1, -1).replaceAll(/\\([\\"'n])/g, (_, letter: string) => (letter === 'n' ? '\n' : letter)),
  }))
}

function matches({ operator, value }: Matcher, found: string): boolean {
  const isSame = operator.endsWith('~') ? new UserPattern(`^(?:${value})$`).test(found) : found === value
  return isSame !== operator.startsWith('!')
}
