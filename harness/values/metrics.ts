// Selects samples from Prometheus's text format, by a series selector as PromQL writes it.
import { isPattern } from '../text/pattern-dialects.ts'
import { doubted, sayNames, sayOthers, sayText, type Selection, type Value } from './selection.ts'
import { selectorPattern } from './selector-pattern.ts'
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
const matcher = String.raw`([a-zA-Z_][\w.]*|${string})\s*(=~|!~|!=|=)\s*(${string})`
const matchers = String.raw`(?:${matcher}\s*(?:,\s*|(?=\})))*`
/** A name with other characters is quoted, and stands inside the braces. */
const series = String.raw`(?:${name}(?:\s*\{\s*${matchers}\})?|\{\s*(?:${string})\s*(?:,\s*|(?=\}))${matchers}\})`
const number = String.raw`[-+]?(?:[\d.]+(?:[eE][-+]?\d+)?|Inf|NaN)`
const sampleLine = new RegExp(String.raw`^(?<series>${series})[ \t]+(?<value>${number})(?:[ \t]+-?[\d.]+)?(?: # .*)?$`)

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
  const wanted = nameIn(selector)
  const lines = text.split('\n').filter(line => nameIn(line) === wanted)
  const odd = lines.find(line => !sampleIn(line))
  if (odd !== undefined) return doubted(`showed ${sayText(odd)}, which is no sample of a metric`)
  const samples = samplesIn(lines.join('\n')).map(sample => ({ sample, labels: labelsOf(sample) }))
  const wantedLabels = matchersIn(selector)
  const fit = (flags: string): Sample[] => {
    const tests = wantedLabels.map(one => testOf(one, flags))
    return samples.flatMap(({ sample, labels }) => (tests.every(test => test(labels)) ? sample : []))
  }
  const found = new Set(fit(''))
  const near = fit('i').find(sample => !found.has(sample))
  const gap = near && `showed ${sayText(near.series)}, which the selector writes in another letter case`
  if (found.size > 0) return { values: Array.from(found, metricValue), gap }
  if (gap !== undefined) return doubted(gap)
  const lack = `showed no series ${selector}`
  if (samples.length === 0 && !text.includes(`# TYPE ${wanted} `)) {
    const names = samplesIn(text).map(sample => sample.name)
    const alike = names.filter(one => one.split('_')[0] === wanted.split('_')[0])
    const instead = names.length > 0 ? `only ${sayNames(alike.length > 0 ? alike : names)}` : `but ${sayText(shown)}`
    return doubted(`showed no metric ${wanted}, ${instead}`)
  }
  const others = lack + sayOthers(samples.map(({ sample }) => sample.series))
  const isMistyped =
    samples.length > 0 && wantedLabels.some(({ label }) => samples.every(one => !one.labels.has(label)))
  return isMistyped ? doubted(others) : { values: [], lack: others, isEmptyList: wantedLabels.length === 0 }
}

export function metricValue({ name: label, series: place, value, line }: Sample): Value {
  return { place, label, text: value, isNumber: true, lines: [line] }
}

function sampleIn(line: string): Sample | undefined {
  const groups = sampleLine.exec(line.trim())?.groups as Pick<Sample, 'series' | 'value'> | undefined
  return groups && { ...groups, name: nameIn(line), line }
}

const leadingName = new RegExp(String.raw`^\s*(?:\{\s*(${string})|([^\s{]*))`)

function nameIn(written: string): string {
  const [, quoted, plain = ''] = leadingName.exec(written) ?? []
  return unquoted(quoted ?? plain)
}

function labelsOf(sample: Sample): Map<string, string> {
  return new Map(matchersIn(sample.series).map(({ label, value }) => [label, value]))
}

function matchersIn(written: string): Matcher[] {
  return Array.from(written.matchAll(new RegExp(matcher, 'g')), ([, label = '', operator = '', value = '']) => ({
    label: unquoted(label),
    operator,
    value: unquoted(value),
  }))
}

function unquoted(text: string): string {
  if (!/^["']/.test(text)) return text
  return text.slice(1, -1).replaceAll(/\\([\\"'n])/g, (_, letter: string) => (letter === 'n' ? '\n' : letter))
}

function testOf({ label, operator, value }: Matcher, flags: string): (labels: Map<string, string>) => boolean {
  const isPlain = !operator.endsWith('~')
  const { source, flags: own } = selectorPattern(isPlain ? RegExp.escape(value) : value, 'whole')
  const pattern = new UserPattern(source, own + flags)
  // Exporters print the same bound as 1 or as 1.0.
  const isBound = isPlain && (label === 'le' || label === 'quantile')
  return labels => {
    const found = labels.get(label) ?? ''
    const isSame = pattern.test(found) || (isBound && Number.parseFloat(found) === Number.parseFloat(value))
    return isSame !== operator.startsWith('!')
  }
}
