// @ts-check
// The page's dialog: full evidence, the comment form, the keyboard shortcuts, and the confirmation to stop a run.
import { post } from './connection.js'
import { byId, element, write } from './dom.js'
import { say } from './words.js'

/** @param {string} title @param {...(Node | string | undefined)} content */
export function open(title, ...content) {
  const window = /** @type {HTMLDialogElement} */ (byId('window'))
  const close = button(say('close'), () => window.close())
  window.replaceChildren(element('h2', title), ...content.filter(one => one !== undefined), element('p.buttons', close))
  if (!window.open) window.showModal()
  return window
}

/** @param {string} text @param {() => void} act */
export function button(text, act) {
  const made = /** @type {HTMLButtonElement} */ (element('button', text))
  made.type = 'button'
  made.onclick = act
  return made
}

export function showHelp() {
  const keys = [
    [say('space'), say('play-or-hold')],
    ['← →', say('5-s-back')],
    ['↑ ↓', say('quicker-or-slower')],
    ['N  P', say('next-or-previous-fault')],
    ['End', say('to-end-or-to-now')],
    ['F', say('full-screen')],
    ['L', say('for-light-or-dark-room')],
    ['R', say('remark-for-record')],
    ['G', say('go-on-after-pause')],
  ]
  open(
    say('keys'),
    element('dl.keys', ...keys.flatMap(([key = '', what = '']) => [element('dt', key), element('dd', what)])),
  )
}

export function askToStop() {
  const wrong = complaint()
  const window = open(say('stop-run'), element('p', say('what-was-done-to-cluster-undone')), wrong)
  window.querySelector('.buttons')?.prepend(button(say('stop-run'), () => closeAfter(post('run/stop'), window, wrong)))
}

export function complaint() {
  const wrong = element('p.wrong')
  wrong.role = 'alert'
  return wrong
}

/**
 * On an error, the dialog stays open and shows it.
 * @param {Promise<void>} sent @param {HTMLDialogElement} window @param {Element} wrong
 */
function closeAfter(sent, window, wrong) {
  sent.then(
    () => window.close(),
    (/** @type {Error} */ error) => write(wrong, error.message),
  )
}

/** @param {number} t the time that the author is viewing */
export function writeRemark(t) {
  const who = nameField()
  const text = field('textarea', say('what-you-saw-or-what'), { maxLength: 1000, rows: 4 })
  const severity = /** @type {HTMLSelectElement} */ (
    element(
      'select',
      ...[
        ['', say('seen-without-reservation')],
        ['blocking', say('reservation-before-cluster-accepted')],
        ['before go-live', say('reservation-before-it-goes-live')],
        ['minor', say('reservation-some-day')],
      ].map(([value = '', words = '']) => new Option(words, value)),
    )
  )
  const wrong = complaint()
  const window = open(
    say('remark-for-record'),
    who.label,
    element('label', say('severity'), severity),
    text.label,
    wrong,
  )
  window.querySelector('.buttons')?.prepend(
    button(say('put-it-on-record'), () => {
      const remark = {
        t,
        who: who.input.value,
        // An open issue needs a description, and the server refuses an empty one.
        text: text.input.value || (severity.value === '' ? say('seen') : ''),
        severity: severity.value || undefined,
      }
      closeAfter(post('run/remarks', remark), window, wrong)
    }),
  )
  ;(who.input.value === '' ? who : text).input.focus()
}

/** It remembers the name for the next dialog. */
export function nameField() {
  const who = field('input', say('your-name'), { maxLength: 80, value: sessionStorage.getItem('haywire-name') ?? '' })
  who.input.oninput = () => sessionStorage.setItem('haywire-name', who.input.value)
  return who
}

/** @param {'input' | 'textarea'} kind @param {string} label @param {object} properties */
export function field(kind, label, properties) {
  const input = /** @type {HTMLInputElement} */ (Object.assign(element(kind), properties))
  return { input, label: element('label', label, input) }
}
