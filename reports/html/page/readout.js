// @ts-check
// Describes in words what is under the timeline's cursor.
import { results, resultsBetween } from './client-lanes.js'
import { lowerBound, sayClock, sayMoment, sayMs } from './data.js'

/** @import { Operations, Scenario, Strip } from './data.js' */
/** @import { PackedStretch } from '../timeline-data.ts' */
/** @typedef {[name: string, text: string]} Fact */

/** @param {Element} readout @param {Scenario} scenario @param {number} cursor @param {number} spanMs */
export function drawReadout(readout, scenario, cursor, spanMs) {
  readout.replaceChildren(
    ...factsAt(scenario, cursor, spanMs).map(([name, text]) => {
      const item = document.createElement('div')
      const [term, detail] = [document.createElement('dt'), document.createElement('dd')]
      term.textContent = name
      detail.textContent = text
      item.append(term, detail)
      return item
    }),
  )
}

/** @param {Scenario} scenario @param {number} t @param {number} spanMs */
function factsAt(scenario, t, spanMs) {
  const { faults, steps, stages, findings, outages, rows, clients } = scenario
  const stage = stages.find(stage => t >= stage.from && t < stage.to)
  const step = steps.findLast(step => t >= step.from && t <= step.to) ?? steps.findLast(step => step.to <= t)
  /** @type {Fact[]} */
  const facts = [
    ['Time', `${sayMoment(t, 1)} (${sayClock(scenario, t)})`],
    ['Stage', [stage?.name, step && `${step.title}${step.to >= t ? '' : ' (done)'}`].filter(Boolean).join(': ') || '–'],
  ]
  const near = findings.filter(finding => Math.abs(finding.t - t) < spanMs / 100)
  for (const text of new Set(near.map(({ text }) => text))) facts.push(['Failed check', text])
  const outage = outages.find(outage => t >= outage.from && t <= outage.to)
  if (outage) facts.push(['Outage', outage.text])
  for (const [from, to, , text] of scenario.phases) if (t >= from && t < to) facts.push(['Failover', text])
  for (const fault of faults) {
    const phase = phasesOf(fault).findLast(({ at }) => at <= t)
    if (phase && phase.word !== 'healed') facts.push([fault.title, `${phase.word} for ${sayMs(t - phase.at)}`])
  }
  for (const { label, stretches } of scenario.phaseRows) facts.push([label, stateAt(stretches, t)])
  let above = ''
  for (const { label, thin, strip, stretches = [] } of rows) {
    if (!thin) above = label
    facts.push([thin ? `${above} ${label}` : label, strip ? saidIn(strip, t) : stateAt(stretches, t)])
  }
  for (const ops of clients) facts.push([`${ops.things} within 1 s`, sayOperations(ops, t)])
  return facts
}

/** The phases that the fault reached, in order. @param {Scenario['faults'][number]} fault */
export function phasesOf({ requested, proven, healed, provenHealed }) {
  return Object.entries({ injecting: requested, injected: proven, healing: healed, healed: provenHealed }).flatMap(
    ([word, at]) => (at === undefined ? [] : [{ word, at }]),
  )
}

const notSampled = 'no sample at this time'

/** @param {Strip} strip @param {number} moment */
function saidIn({ t, took, code, words }, moment) {
  const after = lowerBound(t, moment)
  const away = (/** @type {number} */ index) => Math.abs((t[index] ?? Infinity) - moment)
  const near = away(after - 1) <= away(after) ? after - 1 : after
  if (away(near) > 1000) return notSampled
  return code[near] ? (words[code[near]] ?? '') : `responds in ${sayMs(took[near] ?? 0)}`
}

/** @param {PackedStretch[]} stretches @param {number} t */
function stateAt(stretches, t) {
  return stretches.findLast(([from, to]) => t >= from && t <= to)?.[3] ?? notSampled
}

/** @param {Operations} ops @param {number} t */
function sayOperations(ops, t) {
  const [from, to] = [t - 500, t + 500]
  const counts = resultsBetween(ops, from, to).flatMap((count, code) =>
    count ? `${count} ${results[code]?.word}` : [],
  )
  const slowest = ops.took.subarray(lowerBound(ops.t, from), lowerBound(ops.t, to)).reduce((a, b) => Math.max(a, b), 0)
  return counts.length === 0 ? 'none completed' : `${counts.join(', ')}; slowest ${sayMs(slowest)}`
}
