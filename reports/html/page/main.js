// @ts-check
// Starts report.html: sets up each timeline when it comes into view, follows links to failures, and prepares printing.
import { loadLogs, unpackLogs, unpackTimeline } from './data.js'
import { forgetColours } from './drawing.js'
import { LogView, quoteLogs } from './log-view.js'
import { Timeline } from './timeline.js'

const figures = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('figure[data-timeline]')])
/** @type {Map<Element, Timeline>} */
const timelines = new Map()
/** @type {Set<Element>} */
const withLogs = new Set()
const loadedLogs = loadLogs(document.querySelector('.logs')?.getAttribute('data-src'))

/** @param {HTMLElement} figure */
async function logsOf(figure) {
  return (await loadedLogs)[Number(figure.dataset.timeline) - 1]
}
for (const figure of figures) logsOf(figure).then(logs => logs && quoteLogs(figure, logs), reportError)

/** Unpacking takes time, so it waits until the scenario is looked at. @param {HTMLElement} figure */
function timelineIn(figure) {
  const timeline = timelines.get(figure) ?? new Timeline(figure, unpackTimeline(figure.dataset.timeline ?? ''))
  timelines.set(figure, timeline)
  return timeline
}

/** @param {HTMLElement} figure */
async function showLogs(figure) {
  const pane = figure.querySelector('.logs')
  if (!pane || withLogs.has(figure)) return
  withLogs.add(figure)
  const timeline = timelineIn(figure)
  const packed = await logsOf(figure)
  pane.classList.toggle('is-absent', !packed)
  const entries = packed ? await unpackLogs(packed) : []
  const logs = new LogView(pane, timeline.scenario, entries, t => timeline.pin(t))
  timeline.onCursor(t => logs.follow(t))
}

const onScreen = new IntersectionObserver(
  entries => {
    for (const { target, isIntersecting } of entries) {
      const figure = /** @type {HTMLElement} */ (target)
      if (isIntersecting) showLogs(figure).catch(reportError)
      if (isIntersecting || timelines.has(figure)) timelineIn(figure).setVisible(isIntersecting)
    }
  },
  { rootMargin: '200px' },
)
for (const figure of figures) onScreen.observe(figure)

/** The timeline of the scenario that this element belongs to. @param {Element} element */
function timelineOf(element) {
  const figure = figures.find(one => element.closest('section')?.contains(one))
  return figure && timelineIn(figure)
}

/** @param {Element | null} failure */
function zoomTo(failure) {
  const index = failure?.getAttribute('data-failure')
  if (failure && index) timelineOf(failure)?.showFailure(Number(index))
}

/** Expands what a link points to. @param {string} hash */
function reveal(hash) {
  const target = document.getElementById(decodeURIComponent(hash.slice(1)))
  for (let fold = target?.closest('details'); fold; fold = fold.parentElement?.closest('details')) fold.open = true
  zoomTo(target)
  target?.scrollIntoView()
}

/** @param {Element} button */
function unfoldSteps(button) {
  const all = button.closest('section')?.querySelectorAll('details.step') ?? []
  const steps = /** @type {HTMLDetailsElement[]} */ ([...all])
  const open = steps.some(step => !step.open)
  for (const step of steps) step.open = open
  button.textContent = open ? 'Close all' : 'Open all'
}

addEventListener('click', ({ target }) => {
  const clicked = /** @type {Element} */ (target).closest('a, button, summary')
  if (!clicked) return
  // A second click on a link does not change the address.
  if (clicked.getAttribute('href') === location.hash) reveal(location.hash)
  else if (clicked.matches('details:not([open]) > summary')) zoomTo(clicked.parentElement)
  else if (clicked.matches('[data-unfold]')) unfoldSteps(clicked)
  else if (clicked.matches('[data-at]')) {
    const timeline = timelineOf(clicked)
    timeline?.pin(Number(clicked.getAttribute('data-at')))
    timeline?.canvas.scrollIntoView({ block: 'nearest' })
  }
})
addEventListener('hashchange', () => reveal(location.hash))
if (location.hash !== '') reveal(location.hash)
else if (document.body.hasAttribute('data-opens-on-failure'))
  document.querySelector('.failures')?.closest('section')?.scrollIntoView()

function recolour() {
  forgetColours()
  for (const timeline of timelines.values()) timeline.recolour()
}
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', recolour)

/** @type {HTMLDetailsElement[]} */
let folded = []
// For print: light theme, the whole scenario, high resolution, and every section expanded.
addEventListener('beforeprint', () => {
  document.documentElement.classList.add('paper')
  recolour()
  folded = /** @type {HTMLDetailsElement[]} */ ([...document.querySelectorAll('details:not([open], .step.none)')])
  for (const fold of folded) fold.open = true
  for (const figure of figures) timelineIn(figure).drawForPaper()
})
addEventListener('afterprint', () => {
  document.documentElement.classList.remove('paper')
  for (const fold of folded) fold.open = false
  recolour()
})
