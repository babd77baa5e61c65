// A screenshot is kept whole, and reports get only the judged lines and their headings.
import { afterAll, describe, expect, test } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'
import { notePage, pictureOf } from '../../../../harness/access/browser/picture.ts'
import type { Evidence, Outcome } from '../../../../harness/history/history.ts'
import { EvidenceFolder } from '../../../../harness/scenario/steps/evidence-folder.ts'
import { NoteTaker } from '../../../../harness/scenario/steps/notes.ts'
import { temporaryFolder } from '../../../reports/literal.ts'

describe.skipIf(!findBrowser())('with a browser', () => {
  const browser = new KeptBrowser()
  afterAll(() => browser.close())

  /** The evidence, and the ids of the elements that lie wholly in a crop. */
  async function printed(body: string, line: string, outcome: Outcome): Promise<Evidence & { ids: string[] }> {
    await using page = await (await browser.launched()).newPage()
    await page.setContent(`<!doctype html>${body}`)
    await page.evaluate(() => scrollTo(0, 300))
    const note = { title: 'page', text: () => line, isJudged: (one: string) => one === line }
    const folder = new EvidenceFolder(temporaryFolder(), 'case')
    const [, kept] = await folder.keepNotes(1, 'step', [{ ...note, picture: () => pictureOf(page) }], outcome)
    await page.evaluate(() => scrollTo(0, 0))
    const ids: string[] = []
    for (const frame of page.frames())
      for (const element of await frame.$$('[id]')) {
        const box = await element.boundingBox()
        const isInside = kept.crops?.some(
          ({ x, y, width, height }) =>
            box && x <= box.x && box.x + box.width <= x + width && y <= box.y && box.y + box.height <= y + height,
        )
        if (isInside) ids.push(await element.evaluate(({ id }) => id))
      }
    return { ...kept, ids }
  }

  const text = (id: string): string => `<p style="margin:150px"><b id=${id}>${id}</b></p>`
  const short = `<nav>${text('menu')}</nav>${text('error')}${text('Active')}`

  test.for<[string, string, Outcome, string[]]>([
    ['only the judged line', short, 'pass', ['Active']],
    ['no more of a page that failed', short, 'fail', ['Active']],
    [
      'no neighbour',
      '<b id=Kennwort>Kennwort</b><br><b id=Active>Active</b><br><b id=below>below</b>',
      'pass',
      ['Active'],
    ],
    ['nothing if the line is gone', short.replaceAll('Active', 'Down'), 'pass', []],
    ['a line in a frame', `${text('a')}<iframe width=600 height=900 srcdoc='${short}'></iframe>`, 'pass', ['Active']],
    [
      'nothing if the line is scrolled out of its list',
      `${text('a')}<div style="height:50px;overflow:auto">${text('Active')}</div>`,
      'pass',
      [],
    ],
  ])('it prints %s', async ([, body, outcome, ids]) => {
    expect((await printed(body, 'Active', outcome)).ids).toEqual(ids)
  })

  test("it prints nothing of a product's page without a judged line", async () => {
    await using page = await (await browser.launched()).newPage()
    await page.setContent(short)
    using taker = new NoteTaker()
    await taker.during(async () => notePage(page, () => 'Active'))
    const [, kept] = await new EvidenceFolder(temporaryFolder(), 'case').keepNotes(1, 'step', taker.notes, 'pass')
    expect(kept.crops).toEqual([])
  })

  test('a row far down has its title and column headings, and its cells have no secret', async () => {
    const rows = Array.from({ length: 60 }, (_, at) => `<tr height=40><td><b id=n${at}>n${at}</b><td>Up<td>sesame`)
    const body = `<h1><b id=title>Peers</b></h1><table><tr height=40><th><b id=head>Name</b><th>State<th>Password`
    expect(await printed(body + rows.join(''), 'n50 Up …', 'pass')).toMatchObject({
      ids: ['title', 'head', 'n50'],
      judgedRows: [['n50', 'Up', '…']],
    })
  })
})
