// @ts-check
// The buttons and keys: seeking and playback speed, and for the presenter, continuing and stopping the run.
import { post } from './connection.js'
import { byId, element, redraw, write } from './dom.js'
import { askToStop, showHelp, writeRemark } from './dialogs.js'
import { drawQuestion, openQuestion, showQuestion } from './question.js'
import { say, sayClock } from './words.js'

/** @import { Clock } from './clock.js' */
/** @import { Tape } from './tape.js' */

const speeds = [0.25, 0.5, 1, 2, 5, 10, 30, 60]
const stepMs = 5000

/** @typedef {{ clock: Clock, tape: Tape, presents: boolean }} Page */

/** @param {Page} page */
export function listenToControls(page) {
  const { clock } = page
  const faster = (/** @type {number} */ by) => {
    clock.speed = speeds[Math.min(speeds.length - 1, Math.max(0, speeds.indexOf(clock.speed) + by))] ?? 1
  }
  const light = () => setTheme(document.documentElement.dataset.theme === 'light' ? 'dark' : 'light')
  const full = () =>
    void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen())
  const remark = () => writeRemark(clock.t)
  const goOn = () => {
    const question = openQuestion(page)
    if (question) showQuestion(question)
    else if (page.presents && !byId('go-on').hidden) void post('run/go-on')
  }
  byId('play').onclick = () => clock.toggle()
  byId('faster').onclick = () => faster(1)
  byId('slower').onclick = () => faster(-1)
  byId('live').onclick = () => clock.keepUp()
  byId('remark').onclick = remark
  byId('go-on').onclick = goOn
  byId('stop').onclick = askToStop
  byId('help').onclick = showHelp
  byId('seek').oninput = event => clock.seek(Number(/** @type {HTMLInputElement} */ (event.target).value))

  /** @type {Record<string, () => void>} */
  const keys = {
    ' ': () => clock.toggle(),
    ArrowRight: () => clock.seek(clock.t + stepMs),
    ArrowLeft: () => clock.seek(clock.t - stepMs),
    ArrowUp: () => faster(1),
    ArrowDown: () => faster(-1),
    n: () => clock.seek(moments(page.tape).find(t => t > clock.t + 1) ?? clock.nowT),
    p: () => clock.seek(moments(page.tape).findLast(t => t < clock.t - 1000) ?? 0),
    Home: () => clock.seek(0),
    End: () => clock.keepUp(),
    f: full,
    l: light,
    r: remark,
    g: goOn,
    '?': showHelp,
  }
  /** The keys that a presentation remote sends. @type {Record<string, string>} */
  const clicker = { PageDown: 'n', PageUp: 'p' }
  document.addEventListener('keydown', event => {
    const target = /** @type {HTMLElement} */ (event.target)
    const act = keys[event.key.length === 1 ? event.key.toLowerCase() : (clicker[event.key] ?? event.key)]
    if (!act || event.ctrlKey || event.metaKey || event.altKey || target.closest('dialog')) return
    if (event.key === ' ' && target instanceof HTMLButtonElement) return
    event.preventDefault()
    act()
  })
  setTheme(
    localStorage.getItem('haywire-theme') ?? (matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark'),
  )
}

/** @param {string} theme */
function setTheme(theme) {
  document.documentElement.dataset.theme = theme
  localStorage.setItem('haywire-theme', theme)
}

/** The times to jump to: the start of each scenario, fault and heal. @param {Tape} tape */
function moments({ all }) {
  return all.flatMap(change =>
    (change.of === 'scenario' && change.phase === 'begin') ||
    (change.of === 'fault' && (change.phase === 'requested' || change.phase === 'healed'))
      ? change.t
      : [],
  )
}

/** @param {Page} page */
export function drawControls(page) {
  const { clock, tape, presents } = page
  const { t, nowT, lasts, live } = clock
  const moment = tape.at(t)
  const seek = /** @type {HTMLInputElement} */ (byId('seek'))
  seek.max = String(nowT)
  seek.value = String(t)
  seek.setAttribute('aria-label', say('moment'))
  seek.setAttribute('aria-valuetext', sayClock(t))
  write(byId('play'), clock.playing || live ? say('hold') : say('play'))
  write(byId('speed'), live ? say('live') : `×${clock.speed}`)
  for (const id of ['slower', 'faster']) byId(id).hidden = live
  byId('live').hidden = !lasts || live
  write(byId('live'), say('back-to-now'))
  write(byId('remark'), say('remark'))
  write(byId('go-on'), openQuestion(page) ? say('answer') : say('go'))
  write(byId('stop'), say('stop-run'))
  byId('go-on').hidden = !presents || !lasts || !live || moment.pause === undefined
  byId('stop').hidden = !presents || !lasts
  drawQuestion(page)
  const scale = Math.round(nowT / 1000)
  redraw(byId('bands'), [tape.all.length, scale], () => bands(tape, nowT))
}

/** Marks scenarios, faults and outages under the slider. @param {Tape} tape @param {number} nowT */
function bands({ all }, nowT) {
  /** @type {HTMLElement[]} */
  const drawn = []
  const band = (/** @type {string} */ kind, /** @type {number} */ from, /** @type {number} */ to) => {
    const made = element(`i.${kind}`)
    made.style.left = `${(from / nowT) * 100}%`
    made.style.width = `${((to - from) / nowT) * 100}%`
    drawn.push(made)
  }
  /** @type {Map<string, number>} */
  const faults = new Map()
  for (const change of all) {
    if (change.of === 'scenario' && change.phase === 'begin') band('scenario', change.t, change.t)
    if (change.of === 'outage' && change.ms > 0) band('outage', change.t, change.toT ?? nowT)
    if (change.of !== 'fault') continue
    if (change.phase === 'requested') faults.set(change.id, change.t)
    if (change.phase === 'proven-healed') {
      band('fault', faults.get(change.id) ?? change.t, change.t)
      faults.delete(change.id)
    }
  }
  for (const from of faults.values()) band('fault', from, nowT)
  return drawn
}
