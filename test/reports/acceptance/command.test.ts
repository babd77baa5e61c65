// details.yaml is read as people save it, and a mistake in it is named with its line; the contents have their pages.
import { mkdirSync, realpathSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { readDetails, readLogo } from '../../../app/cli/acceptance-report/details-file.ts'
import { pagesOf } from '../../../app/cli/acceptance-report/print.ts'
import { runsAt } from '../../../app/cli/acceptance-report/runs-at.ts'
import { exampleDetails } from '../../../reports/acceptance/details.ts'
import { temporaryFolder } from '../literal.ts'
import { onePixel } from './picture.ts'

function saved(content: string | Buffer): string {
  const path = join(temporaryFolder(), 'details.yaml')
  writeFileSync(path, content)
  return path
}

const message = (content: string): string => {
  try {
    return JSON.stringify(readDetails(saved(content)))
  } catch (error) {
    return (error as Error).message.split('\n').slice(1, -1).join('\n')
  }
}

test('the unedited example states nothing', () => {
  expect(readDetails(saved(exampleDetails))).toEqual({})
})

test('the example, also as Windows saves it', () => {
  const filledIn = exampleDetails.replaceAll(/^# /gm, '')
  const details = readDetails(saved(filledIn))
  expect(details.people).toHaveLength(3)
  expect(readDetails(saved(Buffer.from(`\ufeff${filledIn.replaceAll('\n', '\r\n')}`, 'utf16le')))).toEqual(details)
})

test('a text keeps its own marks; what only YAML needs may be typed in other ways', () => {
  expect(readDetails(saved('customer: 示例银行，卢加诺\nproject: L’accettazione – “fase 2”\nrevision: 1.10'))).toEqual({
    customer: '示例银行，卢加诺',
    project: 'L’accettazione – “fase 2”',
    revision: '1.10',
  })
  expect(readDetails(saved('customer： Bank\npeople：\n\t- role： Witness'))).toEqual({
    customer: 'Bank',
    people: [{ role: 'Witness' }],
  })
  expect(readDetails(saved('# nothing yet\n'))).toEqual({})
})

test('a logo is found beside the details, and is a picture whatever it is called', () => {
  const details = saved('')
  writeFileSync(join(dirname(details), 'logo.JPG'), onePixel)
  writeFileSync(join(dirname(details), 'logo.png'), '<svg width="1" height="1"><script/></svg>')
  expect(readLogo(details, '.\\logo.JPG')).toEqual({ type: 'png', data: onePixel, width: 1, height: 1 })
  expect(() => readLogo(details, 'logo.png')).toThrow('is not a PNG or JPEG picture. Save it as a PNG.')
  expect(() => readLogo(details, 'gone.png')).toThrow('gone.png cannot be read')
})

test('mistakes', () => {
  expect(message('project: x\ncustomr: y')).toBe('  line 2: customr: unknown key; did you mean customer?')
  expect(message('reservations:\n  - text: x\n    severity: big')).toBe(
    '  line 3: reservations.0.severity: must be "blocking" or "before go-live" or "minor"',
  )
  expect(message('reservations:\n  - text: x')).toBe(
    '  line 2: reservations.0.severity: is missing; it must be "blocking" or "before go-live" or "minor"',
  )
  expect(message('- a')).toBe('  the file: must be keys with values')
})

test('no run of a folder is left out because it is unfinished or has lost its history', () => {
  const folder = realpathSync(temporaryFolder())
  for (const file of ['a/history.jsonl', 'a/run.json', 'b/history.jsonl', 'a-book/book.json']) {
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    writeFileSync(join(folder, file), '')
  }
  expect(runsAt(folder)).toEqual([join(folder, 'a'), join(folder, 'b')])
  renameSync(join(folder, 'b/history.jsonl'), join(folder, 'b/run.json'))
  expect(() => runsAt(folder)).toThrow(`${join(folder, 'b')} has no history.jsonl`)
})

test('the page of each anchor, from the targets of a PDF', () => {
  const pdf = `1 0 obj
<</Type /Catalog
/Pages 9 0 R
/Dests 2 0 R>>
endobj
2 0 obj
<</purpose [5 0 R /XYZ 0 1 0]
/scenario-1 [6 0 R /XYZ 0 1 0]
/scenario-10 [5 0 R /XYZ 0 1 0]>>
endobj
8 0 obj
<</Type /Pages
/Kids [5 0 R 6 0 R]>>
endobj
9 0 obj
<</Type /Pages
/Kids [4 0 R 8 0 R]>>
endobj
`
  expect([...pagesOf(Buffer.from(pdf), ['purpose', 'scenario-1', 'scenario-10', 'other'])]).toEqual([
    ['purpose', 2],
    ['scenario-1', 3],
    ['scenario-10', 2],
  ])
})
