// @ts-check
// The dashboard's page: draws the run as it was at the time that its clock shows.
import { Clock } from './clock.js'
import { drawCluster } from './cluster.js'
import { follow } from './connection.js'
import { drawControls, listenToControls } from './controls.js'
import { byId, write } from './dom.js'
import { drawEvidence } from './evidence.js'
import { drawMade, drawOutage } from './figures.js'
import { drawKeyResults } from './key-results.js'
import { drawNotes } from './notes.js'
import { drawResult, showAllResults } from './result.js'
import { drawStory } from './story.js'
import { Tape } from './tape.js'
import { say, sayClock, sayDate, speak } from './words.js'

/** Smooth enough to watch, and light enough for old machines, in ms. */
const drawEveryMs = 80

const clusterKinds = /** @type {const} */ ({
  simulator: 'simulator',
  twin: 'twin-in-containers',
  containers: 'in-containers',
  real: 'real-cluster',
})

const page = { clock: new Clock(), tape: new Tape(), presents: false }
let drawing = 0
let begun = false

listenToControls(page)
void follow(
  (event, data) => {
    if (event === 'hello') {
      speak(data)
      document.documentElement.lang = data.language
      page.presents = data.presents
      drawing ||= window.setInterval(draw, drawEveryMs)
    } else if (event === 'anew') {
      page.tape = new Tape()
      begun = false
    } else if (event === 'changes') page.tape.add(data)
    else if (event === 'now' && data.t !== undefined) {
      page.clock.hear(data)
      write(byId('link'), data.trouble)
      if (!begun) begin(data.lasts)
    }
  },
  (state, why) => {
    // Without a connection the current state is unknown, so stop the clock.
    if (state === 'lost' && page.clock.lasts) page.clock.hear({ t: page.clock.nowT, lasts: false })
    if (state === 'refused' && drawing === 0) {
      // Nothing else can be shown, so the reason takes the place of the headline.
      document.body.classList.add('refused')
      write(byId('sentence'), why ?? '')
      return
    }
    write(
      byId('link'),
      state === 'connected' || page.tape.at(Infinity).end ? '' : state === 'lost' ? say('no-connection') : (why ?? ''),
    )
  },
)

/** A finished run opens at the title of its first scenario. @param {boolean} lasts */
function begin(lasts) {
  begun = true
  if (lasts) page.clock.keepUp()
  else page.clock.seek((page.tape.all.find(change => change.of === 'scenario')?.t ?? 0) + 1)
}

function draw() {
  const { clock, tape } = page
  const moment = tape.at(clock.t)
  const { run, scenario } = moment
  write(byId('target'), run?.name ?? '')
  write(byId('version'), moment.version)
  write(byId('twin'), run === undefined ? '' : say(clusterKinds[run.cluster]))
  write(byId('position'), scenario?.position && !moment.end ? say('scenario-of', scenario.position) : '')
  write(byId('scenario'), moment.end?.plan?.title ?? scenario?.title ?? '')
  write(byId('date'), run ? sayDate(run.startedAt) : '')
  write(byId('clock'), sayClock(moment.nowT))
  drawStory(moment)
  drawResult(moment)
  drawKeyResults(byId('key-results'), moment, end => showAllResults(end, moment.verdicts))
  drawCluster(byId('cluster'), moment)
  drawOutage(moment)
  drawNotes(byId('notes'), moment)
  drawMade(moment)
  void drawEvidence('text', moment.evidence.text)
  void drawEvidence('picture', moment.evidence.picture)
  drawControls(page)
}
