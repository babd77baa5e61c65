// @ts-check
// Draws the event list: each fault with its outage, a test plan's steps, other notable steps, and viewers' comments.
import { element, fillBar, redraw, unbroken } from './dom.js'
import { markOf } from './story.js'
import { say, sayAttested, sayClock, sayMs, sayNumbered } from './words.js'

/** @import { Moment } from './tape.js' */

/** @param {HTMLElement} place @param {Moment} moment */
export function drawNotes(place, moment) {
  const lines = moment.notes.map(note => {
    if (note.of === 'remark')
      return {
        t: note.t,
        kind: 'remark',
        text: `${note.who}: ${note.text}`,
        figure:
          note.severity === undefined ? '' : say(note.severity === 'before go-live' ? 'before-go-live' : note.severity),
      }
    if (note.of === 'numbered')
      return {
        t: note.t,
        kind: note.state,
        text: sayAttested(sayNumbered(note, note.title), note),
        figure: note.state === 'running' ? '…' : note.state === 'done' ? say('done') : markOf(note.state),
      }
    if (note.of === 'step')
      return {
        t: note.t,
        kind: note.outcome ?? '',
        text: sayAttested(note.title, note),
        figure: note.outcome ? markOf(note.outcome) : say('done'),
      }
    const measured = note.faults.map(({ id }) => {
      const outage = moment.outages.get(id)
      return outage?.toT !== undefined && outage.toT <= moment.nowT ? outage.ms : undefined
    })
    const longest = Math.max(...measured.map((ms = 0) => ms))
    const known = longest === 0 && measured.includes(undefined) ? undefined : longest
    return {
      t: note.t,
      kind: 'fault',
      text: [...new Set(note.faults.map(({ title }) => title))].join(', '),
      ms: known,
      limitMs: moment.outages.get(note.faults[measured.indexOf(longest)]?.id ?? '')?.limitMs,
      figure: known === undefined ? '' : known === 0 ? say('no-interruption') : sayMs(known),
    }
  })
  const changed = redraw(place, [lines, place.clientHeight], () =>
    lines.length === 0
      ? [element('li.none', say('nothing-was-broken-yet'))]
      : lines.map(({ t, kind, text, figure, ms, limitMs }) => {
          const item = element(
            `li.${kind}`,
            element('time', sayClock(t)),
            element('span', unbroken(text)),
            element('em', figure),
          )
          if (ms && limitMs !== undefined) {
            item.append(fillBar(element('div.bar', element('i'), element('b')), ms, limitMs))
            if (ms > limitMs) item.classList.add('over')
          }
          return item
        }),
  )
  if (changed) place.scrollTop = place.scrollHeight
}
