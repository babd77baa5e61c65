// Every valid spelling of a document reads alike, and a broken document never reads as an empty list.
import { expect, test } from 'vitest'
import {
  alarmsInXml,
  deniedInXml,
  errorInXml,
  primaryInXml,
} from '../../../../../harness/systems/expressway/parse/xml.ts'

const namespace = 'http://www.tandberg.no/XML/CUIL/1.0'
const status = (inside: string): string => `<?xml version="1.0"?>\n<Status xmlns="${namespace}">${inside}</Status>\n`

test.each([
  ['CDATA', '<Alarm><ID><![CDATA[20004]]></ID></Alarm>', ['20004']],
  ['character references', '<Alarm><ID>&#50;000&#x34;</ID></Alarm>', ['20004']],
  ['a comment inside a value', '<Alarm><ID>200<!-- x -->04</ID></Alarm>', ['20004']],
  ['an alarm inside a comment', '<Alarm><!-- <Alarm><ID>20004</ID></Alarm> --></Alarm>', []],
  ['any order and quoting of attributes', `<Alarm note="a > b" item = '20004'/>`, ['20004']],
  ['a namespace prefix', `<c:Alarm xmlns:c="${namespace}"><c:AlarmID> 20004 </c:AlarmID></c:Alarm>`, ['20004']],
  ['self-closing tags', '<Alarm item="1"><ID/></Alarm>', []],
  ['a leading zero', '<Alarm><ID>01004</ID></Alarm>', ['01004']],
])('alarms with %s', (_, inside, ids) => {
  expect(alarmsInXml(status(inside))).toEqual(ids)
})

test('a byte order mark and a style sheet are skipped', () => {
  expect(alarmsInXml('\uFEFF<?xml version="1.0"?><?xml-stylesheet href="s.xsl"?><Alarm/>')).toEqual([])
})

test.each([
  ['<ConfigurationPrimary item="1">2</ConfigurationPrimary>', 2],
  ['<ConfigurationMaster>&quot;3&quot;</ConfigurationMaster>', 3],
  ['<ConfigurationPrimary/>', undefined],
])('the primary in %s', (inside, number) => {
  expect(primaryInXml(`<Configuration>${inside}</Configuration>`)).toBe(number)
})

test('denied names are decoded once, matched whole, and returned in the order of the list', () => {
  const values = ['r&amp;d', '&amp;lt;', '<![CDATA[<a>&amp;]]>', '007', 'longer', ...Array(3000).fill('it&apos;s')]
  const xml = `<DenyList>${values.map(value => `<String>${value}</String>`).join('')}</DenyList>`
  expect(deniedInXml(xml, ["it's", '007', 'long', '<a>&amp;', '&lt;', 'r&d'])).toEqual([
    'r&d',
    '&lt;',
    '<a>&amp;',
    '007',
    "it's",
  ])
})

test('only an XPathError element is an error', () => {
  expect(errorInXml('<XPathError><Reason> No match on &lt;x&gt; </Reason></XPathError>')).toBe('No match on <x>')
  expect(errorInXml(status('<Reason>XPathError</Reason>'))).toBeUndefined()
})

test.each([
  ['nothing', '', /^expected well-formed XML \(.+\); got nothing$/],
  ['a truncated document', '<Status><Alarm>', /^expected well-formed XML \(.+\); got <Status><Alarm>$/],
  ['mismatched tags', '<Status><Alarm></Status>', /^expected well-formed XML \(Expected closing tag 'Alarm'/],
  ['plain text', 'Service Unavailable', /^expected well-formed XML/],
  ['very deep nesting', status('<a>'.repeat(20_000) + '</a>'.repeat(20_000)), /^expected well-formed XML/],
  ['a login page', '<!DOCTYPE html><html><form/></html>', /^expected XML; got a web page/],
  ['an oversized document', ' '.repeat(8_000_001), /^expected at most 8000000 characters of XML; got 8000001$/],
])('%s is refused', (_, xml, error) => {
  expect(() => alarmsInXml(xml)).toThrow(error)
})
