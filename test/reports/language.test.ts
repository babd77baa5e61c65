// Messages are translated by id, whatever their English says. Wrong translations fail here; missing ones do not.
import { describe, expect, test } from 'vitest'
import type { HistoryEvent } from '../../harness/history/history.ts'
import type { Message } from '../../harness/message.ts'
import { catalogueOf, languages } from '../../reports/language/language.ts'
import { oldTexts } from '../../reports/language/old-texts.ts'
import { Translator } from '../../reports/language/translator.ts'
import { catalogueProblems, messagesIn, sourceMessages, sourceProblems } from '../../scripts/source-messages.ts'
import { glossary } from './literal.ts'

const source = await sourceMessages()

test('every message is valid ICU, and every id has one English text', () => {
  expect(sourceProblems(source)).toEqual([])
})

describe.each(languages.filter(language => language !== 'en'))('the catalogue %s', language => {
  test('is valid ICU, and uses only the values of its messages', () => {
    expect(catalogueProblems(catalogueOf(language), source)).toEqual([])
  })

  test('keeps what old histories need', () => {
    const catalogue = catalogueOf(language)
    expect([...oldTexts.values()].filter(id => !catalogue.has(id))).toEqual([])
  })
})

describe('mistakes are found', () => {
  const stop = { id: 'step.stop', english: 'stop {node}' }

  test('in the source', () => {
    expect(sourceProblems([stop, stop, { ...stop, english: 'halt {node}' }, { id: 'step.go', english: '{' }])).toEqual([
      'step.stop has several English texts: "stop {node}", "halt {node}"',
      'step.go is not valid ICU: EXPECT_ARGUMENT_CLOSING_BRACE',
    ])
  })

  test.each([
    ['arrêter {node}', []],
    ['arrêter', []],
    ['arrêter {node', ['step.stop is not valid ICU: EXPECT_ARGUMENT_CLOSING_BRACE']],
    ['arrêter {noeud}', ['step.stop has no value for {noeud}']],
    ['{node, select, other {arrêter {name}}}', ['step.stop has no value for {name}']],
  ])('in the translation "%s"', (template, problems) => {
    expect(catalogueProblems(new Map([[stop.id, template]]), [stop])).toEqual(problems)
  })

  test('in a call that cannot be extracted', () => {
    expect(messagesIn(`message(\n  'step.link',\n  "{node}'s link",\n  { node })`)).toEqual([
      { id: 'step.link', english: "{node}'s link" },
    ])
    expect(() => messagesIn("message('step.stop', `stop ${node}`)")).toThrow('needs its id and its English as string')
  })
})

const step = (...messages: Message[]): HistoryEvent => ({
  t: 1,
  type: 'step',
  step: 'a#1',
  phase: 'begin',
  title: '',
  ...(messages.length > 0 && { messages }),
})

describe('a history with ids', () => {
  const catalogue = new Map([
    ['fault.power-off', 'éteindre {node}'],
    ['reason.failed', '{count, plural, one {# échec} other {# échecs}} : {why}'],
    ['reason.silent', 'pas de réponse'],
    ['scenario.any/loss', 'Perte du primaire'],
  ])
  const knowing = (...events: HistoryEvent[]): Translator => {
    const translator = new Translator('fr', glossary, catalogue)
    translator.learn('run', events)
    return translator
  }
  const failed = (why: { id?: string; text: string }): Message => ({
    id: 'reason.failed',
    text: `2 failed: ${why.text}`,
    values: { count: 2, why },
  })

  test('is translated whatever its English was, and values stay data', () => {
    const { translate } = knowing(
      step({ id: 'fault.power-off', text: "pull the plug of {a}'<b>", values: { node: "{a}'<b>" } }),
      { t: 0, type: 'scenario', scenario: 'any/loss', phase: 'begin', title: 'An older title' },
    )
    expect(translate("pull the plug of {a}'<b>")).toBe("éteindre {a}'<b>")
    expect(translate('An older title')).toBe('Perte du primaire')
  })

  test('is never matched against the old patterns', () => {
    expect(knowing(step({ id: 'step.other', text: 'other' })).translate('power off db-9')).toBe('power off db-9')
  })

  test.each([
    [{ id: 'reason.silent', text: 'nobody answered' }, '2 échecs : pas de réponse'],
    [{ text: 'ECONNRESET' }, '2 échecs : ECONNRESET'],
    [{ text: 'the disk is full' }, '2 failed: the disk is full'],
    [{ id: 'reason.untranslated', text: 'late' }, '2 failed: late'],
  ])('has a reason translated whole or not at all: %o', (why, shown) => {
    expect(knowing(step(failed(why))).translateReason(failed(why).text)).toBe(shown)
  })

  test('stays English if it lacks a value that the translation needs', () => {
    const older = { id: 'fault.power-off', text: 'switch off db-1', values: { host: 'db-1' } }
    expect(knowing(step(older)).translate(older.text)).toBe(older.text)
  })

  test("a report's phrase without a translation is English", () => {
    const t = knowing().phrases({ prefix: 'report', english: { wrote: '{who} wrote' } })
    expect(t('wrote', { who: 'Ann' })).toBe('Ann wrote')
  })
})

describe('a history without ids', () => {
  const translator = new Translator('fr', glossary)
  translator.learn('run', [step()])

  test.each([
    ['power off db-9', 'couper l’alimentation de db-9'],
    ['power off primary', 'couper l’alimentation de primary'],
    ['accounts are acknowledged by the other server', 'les comptes sont confirmés par l’autre serveur'],
    ['nobody has ever said this', 'nobody has ever said this'],
    ['constructor', 'constructor'],
  ])('has the title "%s" recognized by its old English', (text, shown) => {
    expect(translator.translate(text)).toBe(shown)
  })

  test('has a reason translated whole or not at all', () => {
    expect(translator.translateReason('all of it is there (after 12 ms)')).toMatch(/^tout .*\(après 12\sms\)$/)
    expect(translator.translateReason('some other words (after 12 ms)')).toBe('some other words (after 12 ms)')
  })
})
