// Answers on the console: only what is typed in full after a question answers it.
import { copyFileSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { expect, onTestFinished, test } from 'vitest'
import { listenToKeyboard } from '../../../app/run/keyboard.ts'
import { Presenter } from '../../../app/run/presenter.ts'
import { openScreen } from '../../../reports/terminal/screen.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const png = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='

function atKeyboard() {
  const terminal = Object.assign(new PassThrough(), { setRawMode: () => undefined })
  const presenter = new Presenter()
  const sent: unknown[] = []
  let shown = ''
  presenter.on('go on', message => sent.push(message))
  const keys = listenToKeyboard(terminal, presenter, openScreen({ write: text => (shown += text) }))
  onTestFinished(() => keys[Symbol.dispose]())
  const ask = (pause: string, task = false) => presenter.ask({ pause, text: 'The panel is green', task })
  return { sent, ask, type: (text: string) => terminal.emit('data', Buffer.from(text)), shown: () => shown }
}

test('keys that are typed ahead, Enter and single letters answer nothing', () => {
  const { sent, ask, type, shown } = atKeyboard()
  type('pass\rpa')
  ask('1')
  type('ss\r\r \rp\ry\rdone\r\r\r\r')
  expect(sent).toEqual(['terminal'])
  expect(shown()).toContain('the answer must be one of: pass, fail, cannot tell')
  expect(shown()).not.toContain('Your name')
})

test('an answer needs a name, which the next one offers', () => {
  const { sent, ask, type } = atKeyboard()
  ask('1')
  type('FAIX\x7Fl\r\r王芳\rThe LED\x1B[A is amber\r\r')
  ask('2', true)
  type('fail\rcannot\r\r\r\r')
  expect(sent).toEqual([
    { pause: '1', answer: { outcome: 'fail', by: '王芳', note: 'The LED is amber', via: 'terminal' } },
    { pause: '2', answer: { outcome: 'unknown', by: '王芳', via: 'terminal' } },
  ])
})

test('half an answer does not carry over to the next question', () => {
  const { sent, ask, type } = atKeyboard()
  ask('1')
  type('pass\rAda\rpass')
  ask('2')
  type('\rAda\r\r\r')
  expect(sent).toEqual([])
})

test('a photo is judged by its content and size, and its path may be quoted', () => {
  const { sent, ask, type, shown } = atKeyboard()
  const folder = temporaryFolder()
  writeFileSync(join(folder, 'my rack.JPG'), png, 'base64')
  writeFileSync(join(folder, 'text.png'), 'no picture')
  copyFileSync(join(folder, 'my rack.JPG'), join(folder, 'large.png'))
  truncateSync(join(folder, 'large.png'), 10_000_001)
  ask('1')
  type(`pass\rAda\r\r${folder}\r${folder}/text.png\r${folder}/large.png\r'${folder}/my rack.JPG' \r`)
  expect(shown().match(/^[a-z].*/gm)).toEqual([
    `there is no file ${folder}`,
    'a photo must be a PNG or JPEG file',
    'a photo can have at most 10 MB',
  ])
  expect(sent).toMatchObject([{ answer: { photo: { type: 'png', base64: png } } }])
})
