// @ts-check
// The dialog in which the presenter answers a question or reports a task as done.
import { post } from './connection.js'
import { button, complaint, field, nameField, open } from './dialogs.js'
import { byId, element, write } from './dom.js'
import { say } from './words.js'

/** @import { Pause } from './tape.js' */
/** @import { Page } from './controls.js' */

/** The longer side of a photo, in pixels. A phone's original is too large to embed in a report. */
const photoSide = 1600

/** The phrase for each answer. */
const choices = /** @type {const} */ ({
  question: { pass: 'answer-pass', fail: 'answer-fail', 'cannot tell': 'answer-cannot-tell' },
  task: { done: 'answer-done', 'cannot do': 'answer-cannot-do' },
})

/** The question whose dialog was opened last. @type {{ pause: string, form: Element } | undefined} */
let offered

/** The question that waits for this page's answer now, whatever time the page shows. @param {Page} page */
export function openQuestion({ tape, clock, presents }) {
  const last = presents && clock.lasts ? tape.all.findLast(change => change.of === 'pause') : undefined
  return last?.at === 'question' || last?.at === 'task' ? last : undefined
}

/** Opens the dialog once for each question, and closes it when the question is over. @param {Page} page */
export function drawQuestion(page) {
  // A phone loses its connection while its camera is open, and must keep what was entered.
  if (!page.clock.lasts && page.tape.all.findLast(change => change.of === 'pause')?.phase === 'begin') return
  const question = openQuestion(page)
  if (question?.pause === offered?.pause) return
  const window = /** @type {HTMLDialogElement} */ (byId('window'))
  if (offered?.form.isConnected) window.close()
  offered = undefined
  if (question && !window.open) showQuestion(question)
}

/** No answer is selected at first, so that a stray key or a double click passes nothing. @param {Pause} question */
export function showQuestion({ pause, at, title = '', expected }) {
  const save = button(say('put-it-on-record'), () => {
    save.disabled = true
    send().catch((/** @type {Error} */ error) => {
      write(wrong, error.message)
      save.disabled = false
    })
  })
  save.disabled = true
  const options = Object.entries(choices[at === 'task' ? at : 'question']).map(([value, phrase]) =>
    field('input', say(phrase), { type: 'radio', name: 'choice', value, onchange: () => (save.disabled = false) }),
  )
  const who = nameField()
  const note = field('textarea', say('answer-note'), { maxLength: 1000, rows: 2 })
  const photo = field('input', say('answer-photo'), { type: 'file', accept: 'image/png,image/jpeg' })
  const wrong = complaint()
  const send = async () => {
    const file = photo.input.files?.[0]
    await post('run/answer', {
      pause,
      choice: options.find(({ input }) => input.checked)?.input.value,
      by: who.input.value,
      note: note.input.value,
      photo: file && (await reduced(file)),
    })
  }
  const form = element(
    'div.answer',
    expected && element('p', say('answer-expected', { expected })),
    element('p.choices', ...options.map(({ label }) => label)),
    who.label,
    note.label,
    photo.label,
    wrong,
  )
  open(title, form).querySelector('.buttons')?.prepend(save)
  form.tabIndex = -1
  form.focus()
  offered = { pause, form }
}

/** The photo as a JPEG in base64: upright, and without the place where it was taken. @param {File} file */
async function reduced(file) {
  const picture = await createImageBitmap(file).catch(() => Promise.reject(new Error(say('answer-no-photo'))))
  const scale = Math.min(1, photoSide / Math.max(picture.width, picture.height))
  const [width, height] = [Math.ceil(picture.width * scale), Math.ceil(picture.height * scale)]
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'))
  context.fillStyle = 'white'
  context.fillRect(0, 0, width, height)
  context.imageSmoothingQuality = 'high'
  context.drawImage(picture, 0, 0, width, height)
  return canvas.toDataURL('image/jpeg', 0.85).split(',')[1]
}
