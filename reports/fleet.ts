// Shows the status of a fleet, as text and as an HTML page: its labs, who uses them, and the progress of its jobs.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { hashOf, html, Markup } from './html/markup.ts'
import { endingWords, icons, word, type Tone } from './html/words.ts'
import { oneLine } from './redact.ts'
import type { Ending } from './run-file.ts'
import { count } from './say.ts'
import { plainRunName, withPlainIds } from './plain-ids.ts'

export interface FleetStatus {
  at: string
  workers: string[]
  labs: FleetLab[]
  batches: FleetBatch[]
}

/** Times are ISO 8601, in UTC. */
export interface FleetLab {
  name: string
  /** the worker or person that holds it, and what runs there */
  holder?: string
  doing?: string
  since?: string
  bookedBy?: string
  bookedUntil?: string
  /** why workers skip it */
  unfit?: string
  restsUntil?: string
  /** a crashed run whose faults the next run heals first */
  leftBy?: string
}

interface FleetBatch {
  name: string
  jobs: FleetJob[]
}

export interface FleetJob {
  name: string
  state: 'waiting' | 'running' | 'ended' | 'cancelled' | 'given up'
  lab?: string
  worker?: string
  since?: string
  exitCode?: number
  /** derived from the exit code; absent if the job was not a run */
  verdict?: Ending
  run?: string
  why?: string
  /** how often it was started */
  attempts: number
}

export function fleetText({ workers, labs, batches }: FleetStatus): string {
  const width = Math.max(0, ...labs.map(({ name }) => name.length))
  return [
    `${count(workers.length, 'worker')}${workers.length > 0 ? `: ${workers.map(oneLine).join(', ')}` : ''}`,
    ...(labs.length > 0 ? ['', 'Labs'] : []),
    ...labs.map(lab => `  ${lab.name.padEnd(width)}  ${labLines(lab).join('; ')}`),
    ...batches.flatMap(({ name, jobs }) => [
      '',
      `${oneLine(name)}: ${tally(jobs)}`,
      ...jobs
        .filter(isListed)
        .map(job => `  ${jobWord(job).padEnd(12)}  ${oneLine(plainRunName(job.name))}  ${jobDetails(job)}`),
    ]),
    '',
  ].join('\n')
}

/** Jobs that passed or are waiting are only counted. */
function isListed({ state, verdict }: FleetJob): boolean {
  return state === 'running' || state === 'given up' || (state === 'ended' && verdict !== 'pass')
}

/** The most urgent fact comes first. */
function labLines({ holder, doing, since, bookedBy, bookedUntil, unfit, restsUntil, leftBy }: FleetLab): string[] {
  const lines = [
    holder !== undefined && `${oneLine(plainRunName(doing ?? 'in use'))}, by ${oneLine(holder)} since ${time(since)}`,
    bookedBy !== undefined && `reserved by ${oneLine(bookedBy)} until ${time(bookedUntil)}`,
    restsUntil !== undefined && `suspended until ${time(restsUntil)}: ${oneLine(unfit ?? '')}`,
    leftBy !== undefined && `${oneLine(leftBy)} did not finish; the next run heals its faults`,
  ].filter(line => line !== false)
  return lines.length > 0 ? lines : ['free']
}

function tally(jobs: FleetJob[]): string {
  const words = Object.entries(Object.groupBy(jobs, jobWord)).map(([word, those]) => `${those?.length} ${word}`)
  return `${count(jobs.length, 'job')}: ${words.join(', ')}`
}

function jobWord({ state, verdict, exitCode }: FleetJob): string {
  return state === 'ended' ? (verdict ?? `exit code ${exitCode}`) : state
}

function jobDetails({ state, lab, worker, since, run, why, attempts }: FleetJob): string {
  return [
    ...(lab === undefined ? [] : [`on ${lab}`]),
    ...(worker === undefined ? [] : [`by ${oneLine(worker)}`]),
    ...(state === 'running' ? [`since ${time(since)}`] : []),
    ...(attempts > 1 ? [`started ${attempts} times`] : []),
    ...(run === undefined ? [] : [oneLine(run)]),
    ...(why === undefined ? [] : [oneLine(withPlainIds(why))]),
  ].join(', ')
}

/** In local time, to the minute. */
export function time(utc: string | Date | undefined): string {
  return utc === undefined ? '' : new Date(utc).toLocaleString('sv-SE', { dateStyle: 'short', timeStyle: 'short' })
}

/** How often the browser reloads the page, in seconds. */
const readAgainAfter = 30

export function fleetPage(status: FleetStatus): string {
  const style = readFileSync(join(import.meta.dirname, 'html', 'style.css'), 'utf8')
  const { at, workers, labs, batches } = status
  return `<!doctype html>\n${String(html`<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src '${hashOf(style)}'; base-uri 'none'; form-action 'none'">
<meta http-equiv="refresh" content="${readAgainAfter}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Haywire: labs and jobs</title>
<style>${new Markup(style)}</style>
</head>
<body>
${icons}
<main>
<section class="card">
<h2>Labs</h2>
<table><thead><tr><th>Lab</th><th>Status</th></tr></thead><tbody>
${labs.map(lab => html`<tr><td>${lab.name}</td><td>${labLines(lab).join('; ')}</td></tr>`)}
</tbody></table>
<p class="muted">${count(workers.length, 'worker')}${workers.length > 0 && `: ${workers.join(', ')}`}. As of ${time(at)}.</p>
</section>
${batches.toReversed().map(batchSection)}
</main>
</body>
</html>`)}\n`
}

function batchSection({ name, jobs }: FleetBatch): Markup {
  const listed = jobs.filter(isListed)
  return html`<section class="card">
<h2>${name}</h2>
<p>${tally(jobs)}</p>
${
  listed.length > 0 &&
  html`<table><tbody>
${listed.map(job => html`<tr><td>${word(toneOf(job), job.verdict ? endingWords[job.verdict] : jobWord(job))}</td><td>${plainRunName(job.name)}</td><td>${jobDetails(job)}</td></tr>`)}
</tbody></table>`
}
</section>`
}

function toneOf({ state, verdict }: FleetJob): Tone {
  return verdict ?? (state === 'running' ? 'none' : 'unknown')
}
